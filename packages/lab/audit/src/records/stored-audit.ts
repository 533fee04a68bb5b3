import { existsSync } from 'node:fs'
import * as E from 'fp-ts/lib/Either.js'
import { headCopyPath } from '@hsmlab/adapter-leveldb'
import { instancePaths } from '@hsmlab/adapter-node/local'
import { AUDIT_LOG_IDENTITY, decodeAuditSinkEvent, findAuditDamage } from '@hsmlab/audit-sink'
import type { HsmId } from '@hsmlab/domain'
import type { ChainedAuditRecord } from '@hsmlab/domain/hsm'
import { describeOpenFailure, inspectLog, mayPass, payloadOf } from '@hsmlab/event-store'
import type { AsyncResult, Problem } from '@hsmlab/operator-api'
import { auditDamageText, type AuditRepair, type SignedAuditHead } from '@hsmlab/protocol'
import { noHistory } from '../logs/no-history.ts'
import { unlessBackup } from '../logs/original-paths.ts'
import type { Progress } from '../logs/progress.ts'
import { storedSink } from '../logs/stored-sink.ts'
import { shareStrings } from './share-strings.ts'

/** The audit records of all HSMs in the order in which they arrived, the heads that HSMs signed, and past repairs. */
export type KeptAudit = Readonly<{
  records: ReadonlyArray<ChainedAuditRecord>
  heads: ReadonlyArray<SignedAuditHead>
  /** HSMs whose log does not continue the history that they signed before. */
  forked: ReadonlyArray<HsmId>
  repairs: ReadonlyArray<AuditRepair>
  /** The machine's time at which a running sink was asked. It may have collected later records since. */
  askedAtMicros?: number
}>

const HINT =
  'Start hsmlab with: hsmlab up (or docker compose up). It keeps the intact records, and gets the others from the HSMs again.'

const problem = (code: string, message: string): E.Either<Problem, never> => E.left({ code, message })

/** Adds the records that follow a gap, unless the audit log has since received a longer section of the HSM's log. */
const withKept = (
  records: ReadonlyArray<ChainedAuditRecord>,
  kept: ReadonlyArray<ChainedAuditRecord>,
): ReadonlyArray<ChainedAuditRecord> => {
  const next = new Map<HsmId, number>()
  for (const { record } of records) next.set(record.hsmId, record.sequence + 1)
  const behindGaps = kept.filter(({ record }) => record.sequence >= (next.get(record.hsmId) ?? 0))
  return [...records, ...behindGaps.sort((a, b) => a.record.sequence - b.record.sequence)]
}

/** Reads the audit log of a data folder from disk, without modifying it. */
export const storedAudit = async (dataDirectory: string, progress?: Progress): AsyncResult<KeptAudit> => {
  const paths = instancePaths(dataDirectory)
  const sink = await storedSink(dataDirectory)
  if (E.isLeft(sink) && sink.left.code === 'KeptElsewhere') return sink
  if (![paths.audit, headCopyPath(paths.audit), paths.hsms].some((path) => existsSync(path)))
    return E.left(await noHistory(dataDirectory))
  if (E.isLeft(sink)) return sink
  const records: ChainedAuditRecord[] = []
  const kept: ChainedAuditRecord[] = []
  const heads: SignedAuditHead[] = []
  const forked: HsmId[] = []
  const repairs: AuditRepair[] = []
  const share = shareStrings()
  let unreadable: number | undefined
  const { log, owner } = sink.right
  const inspected = await inspectLog(log, {
    ...owner,
    replay: {
      fromSnapshot: () => false,
      record: (position, record) => {
        const event = decodeAuditSinkEvent(payloadOf(record))
        if (E.isLeft(event)) unreadable ??= position
        else if (event.right.type === 'LogTaken') records.push(...event.right.audit.map(share))
        else if (event.right.type === 'AuditHeadSigned') heads.push(event.right)
        else if (event.right.type === 'RecordsKept') kept.push(...event.right.audit)
        else if (event.right.type === 'LogForked') forked.push(event.right.hsmId)
        else if (event.right.type === 'LogRepaired') repairs.push(event.right)
        progress?.('audit', records.length, undefined)
      },
    },
  })
  if (E.isLeft(inspected)) {
    const what = describeOpenFailure(inspected.left, AUDIT_LOG_IDENTITY)
    if (mayPass(inspected.left)) return problem(inspected.left._tag, what)
    const damage = await findAuditDamage(log, owner)
    const stood = damage === undefined ? '' : ` Damaged: ${auditDamageText(damage)}.`
    return problem(inspected.left._tag, `${what}${stood} ${unlessBackup(HINT)}`)
  }
  if (unreadable === undefined) return E.right({ records: withKept(records, kept), heads, forked, repairs })
  return problem(
    'FactUnreadable',
    `Record ${unreadable} of the audit log cannot be read. A newer version of hsmlab may have written it.`,
  )
}
