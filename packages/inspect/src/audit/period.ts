import * as E from 'fp-ts/lib/Either.js'
import type { ProductAddress } from '@hsmlab/adapter-node/local'
import { keyIndexIn } from '../keys/key-index.ts'
import { labelOf } from '../keys/hsm-key.ts'
import { type Progress, withProgress } from '../logs/progress.ts'
import { withAllLogs } from '../logs/with-logs.ts'
import type { AsyncResult } from '../problem.ts'
import { type Checkpoints, checkpointLogs } from '../provable/signer.ts'
import { momentAtMachineTime } from '../replay/moment.ts'
import { isWithin, type Period, spanOf } from '../replay/when.ts'
import { type AllUses, allUsesIn } from '../key-history/all-uses.ts'
import { type AuditAct, auditActs } from './acts.ts'
import { keptAudit } from './kept-audit.ts'

/** The audit records and key uses of a period. The bounds are in microseconds of the Region's time. */
export type AuditPeriod = Readonly<{
  fromMicros: number
  /** Exclusive. */
  toMicros: number
  acts: ReadonlyArray<AuditAct>
  uses: AllUses
  /** Looks up the last label of a key by HSM and handle. Audit records contain no labels. */
  labels: (hsmId: string, handle: number) => string | undefined
  /** The completeness of each HSM's whole log, and its newest checkpoint. */
  logs: Checkpoints['logs']
  /** The folder of these logs on the instance's host. */
  folder: string
}>

/** Reads a period, by default from the first record until now. Also signs a checkpoint of each HSM's log. */
export const auditPeriod = async (
  product: ProductAddress,
  period: Period,
  progress?: Progress,
): AsyncResult<AuditPeriod> => {
  const cutMicros = Date.now() * 1000
  const kept = await keptAudit(product)
  if (E.isLeft(kept)) return kept
  return withAllLogs(product, async (all) => {
    const logs = withProgress(all, progress)
    const index = await keyIndexIn(logs)
    const span = spanOf(period, index.moves)
    if (E.isLeft(span)) return span
    const { records, heads } = kept.right
    const hsmIds = new Set([...records.map(({ record }) => record.hsmId), ...heads.map(({ head }) => head.hsmId)])
    const signed = await checkpointLogs(product, [...hsmIds])
    if (E.isLeft(signed)) return signed
    const timeOf = ({ record }: AuditAct): number => momentAtMachineTime(index.moves, record.timeMicros).regionMicros
    const acts = auditActs(records).filter((act) => isWithin(span.right, timeOf(act)))
    const uses = await allUsesIn(logs, index, span.right)
    // Records that were written while the logs were read are not in the report, so its period must not include them.
    const afterLastAct = acts.reduce((end, act) => Math.max(end, timeOf(act) + 1), 0)
    const cutInRegion = momentAtMachineTime(index.moves, cutMicros).regionMicros
    const { toMicros = Math.max(cutInRegion, afterLastAct, (uses.lines.at(-1)?.atMicros ?? 0) + 1) } = span.right
    const first = Math.min(acts[0] === undefined ? toMicros : timeOf(acts[0]), uses.lines[0]?.atMicros ?? toMicros)
    const labels: AuditPeriod['labels'] = (hsmId, handle) => {
      const key = index.hsmKey(index.clusterOf.get(hsmId) ?? '', handle)
      return key?.record === undefined ? undefined : labelOf(key)
    }
    return E.right({ fromMicros: span.right.fromMicros ?? first, toMicros, acts, uses, labels, ...signed.right })
  })
}
