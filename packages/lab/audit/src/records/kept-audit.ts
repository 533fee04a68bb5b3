import * as E from 'fp-ts/lib/Either.js'
import type { ControlClient, InstanceAddress } from '@hsmlab/adapter-node/local'
import type { HsmId } from '@hsmlab/domain'
import type { ChainedAuditRecord } from '@hsmlab/domain/hsm'
import type { AsyncResult, Problem } from '@hsmlab/operator-api'
import { HASHES } from '../hashes.ts'
import { serviceAway } from '../logs/out-of-reach.ts'
import type { Progress } from '../logs/progress.ts'
import { withRunningOrStopped } from '../logs/running-or-stopped.ts'
import { isAway } from '../problem.ts'
import { checkpointSizes } from './checkpoint-sizes.ts'
import { shareStrings } from './share-strings.ts'
import { type KeptAudit, storedAudit } from './stored-audit.ts'
import { type AuditVerdict, auditVerdicts } from './verdicts.ts'

/** Selects the records of one HSM or of all, from a sequence number on. */
export type AuditSelection = Readonly<{ hsmId?: HsmId; from?: number }>

/** If the operator itself responds, the unreachable service must be the audit sink. */
export const namingSink = async <A>(control: ControlClient, answer: E.Either<Problem, A>): AsyncResult<A> =>
  E.isLeft(answer) && isAway(answer.left) && E.isRight(await control.call('env', {}))
    ? E.left(serviceAway('audit-sink', 'the audit log'))
    : answer

/** Fetches the current records from the running instance. The records of each HSM are in log order. */
export const collectAudit = async (
  control: ControlClient,
  selection: AuditSelection,
  progress?: Progress,
): AsyncResult<ReadonlyArray<ChainedAuditRecord>> => {
  const records: ChainedAuditRecord[] = []
  const share = shareStrings()
  const answer = await control.call('audit', { ...selection, follow: false }, (event) => {
    records.push(...event.records.map(share))
    progress?.('audit', records.length, undefined)
  })
  return E.isLeft(answer) ? answer : E.right(records)
}

/** The heads are read first: the log only grows, so the records that are read afterwards reach every head. */
const runningAudit = async (control: ControlClient, progress?: Progress): AsyncResult<KeptAudit> => {
  const askedAtMicros = Date.now() * 1000
  const signed = await control.call('auditHeads', { fresh: true })
  if (E.isLeft(signed)) return signed
  const records = await collectAudit(control, {}, progress)
  if (E.isLeft(records)) return records
  const repairs = await control.call('auditRepairs', {})
  if (E.isLeft(repairs)) return repairs
  const { heads, forked = [] } = signed.right
  return E.right({ records: records.right, heads, forked, repairs: repairs.right.repairs, askedAtMicros })
}

/** Reads the whole audit log from the running instance, or from disk if the instance is stopped. */
export const keptAudit = (instance: InstanceAddress, progress?: Progress): AsyncResult<KeptAudit> =>
  withRunningOrStopped(
    instance,
    async (control) => namingSink(control, await runningAudit(control, progress)),
    (dataDirectory) => storedAudit(dataDirectory, progress),
  )

/** The results for the audit log. The checks of the other evidence need only these, so a caller can release the records. */
export type AuditResults = Omit<KeptAudit, 'records'> &
  Readonly<{
    verdicts: ReadonlyArray<AuditVerdict>
    /** The sequence number after the highest one of each HSM. */
    ends: ReadonlyMap<string, number>
    /** The time of the newest record, or 0. */
    lastMicros: number
    checkpoints?: ReadonlyMap<string, number>
  }>

/** The audit log, with the result for the records of each HSM. */
export type CheckedAudit = KeptAudit & AuditResults

/** Verifies all hash chains and signatures. This is costly, so a command does it once. */
export const withVerdicts = (kept: KeptAudit): CheckedAudit => {
  const ends = new Map<string, number>()
  let lastMicros = 0
  for (const { record } of kept.records) {
    ends.set(record.hsmId, Math.max(ends.get(record.hsmId) ?? 0, record.sequence + 1))
    lastMicros = Math.max(lastMicros, record.timeMicros)
  }
  return { ...kept, ends, lastMicros, verdicts: auditVerdicts(kept, HASHES.primitives) }
}

/** Like `keptAudit`, with the verdicts, and the sizes of the checkpoints that were stored before. */
export const checkedAudit = async (instance: InstanceAddress, progress?: Progress): AsyncResult<CheckedAudit> => {
  const checkpoints = await checkpointSizes(instance)
  const kept = await keptAudit(instance, progress)
  return E.isLeft(kept) ? kept : E.right({ ...withVerdicts(kept.right), checkpoints })
}
