import * as E from 'fp-ts/lib/Either.js'
import { type HsmId, HsmIdCodec } from '@hsmlab/domain'
import { auditOf, chainAuditRecord, decodeHsmFact, emptyAuditHead, firstAuditCursor } from '@hsmlab/domain/hsm'
import type { Problem } from '@hsmlab/protocol/local'
import { HASHES } from '../hashes.ts'
import { serviceOf } from '../logs/log-names.ts'
import type { Logs, LogSource } from '../logs/log-source.ts'
import { type RecordedHsms, recordedHsms } from '../logs/recorded-hsms.ts'
import { readDecoded } from '../logs/scan-log.ts'
import { isDamage } from '../problem.ts'
import { departuresIn } from '../replay/departures.ts'
import { unreadableRecord } from '../replay/fold.ts'
import type { CheckedAudit } from './kept-audit.ts'

/** The result for an HSM's own log, from which replay and the histories are read. */
export type HsmLogVerdict = Readonly<{
  hsmId: HsmId
  records: number
  /** The number of audit records in this log that the audit sink has not collected. */
  uncollected: number
  damage?: string
  /** Why the log cannot be read at the moment. */
  unread?: string
  /** The HSM has left its cluster. */
  hasLeft?: true
  /** hsmlab has recorded the cause of the damage: the HSM was replaced after a failure of its storage, or a host has lost data. */
  isLossRecorded?: true
}>

const damaged = (message: string): Problem => ({ code: 'LogDamaged', message })

/** Derives the audit records from the log again, as the audit sink did, and compares them with the heads that the HSM has signed. */
const compareWithSink = async (
  hsmId: HsmId,
  source: LogSource,
  audit: CheckedAudit,
): Promise<Pick<HsmLogVerdict, 'records' | 'uncollected'> & Readonly<{ problem: Problem | undefined }>> => {
  const { records: collected = 0, signedUpTo = 0 } = audit.verdicts.find((each) => each.hsmId === hsmId) ?? {}
  const signed = audit.heads.find(({ head }) => head.hsmId === hsmId && head.length === signedUpTo)?.head
  let [records, cursor, head] = [0, firstAuditCursor, emptyAuditHead(hsmId)]
  let problem: Problem | undefined
  const read = await readDecoded(source, decodeHsmFact, (position, fact) => {
    if (E.isLeft(fact)) {
      problem = unreadableRecord(hsmId, position)
      return false
    }
    const audited = auditOf(cursor, fact.right)
    for (const record of audited.records)
      if (head.length < signedUpTo) head = chainAuditRecord(head, record, HASHES.primitives.sha256).head
    cursor = audited.cursor
    records += 1
    return true
  })
  if (E.isLeft(read)) problem = read.left
  if (signed !== undefined && signed.hash !== head.hash)
    problem ??= damaged(`The log of ${hsmId} does not have the ${signedUpTo} audit records that this HSM has signed.`)
  return { records, uncollected: Math.max(0, cursor.sequence - collected), problem }
}

/** A head carries the key that verifies it, so that key must be the one in the controller's log. */
const identityProblem = (
  hsmId: HsmId,
  { hsms, isComplete }: RecordedHsms,
  { heads }: CheckedAudit,
): Problem | undefined => {
  if (isComplete && !hsms.has(hsmId))
    return damaged(
      `The controller has no record of ${hsmId}: the controller's log is outdated, or this HSM is of another instance.`,
    )
  const recorded = hsms.get(hsmId)?.identityKey
  return heads.some(({ head, identityKey }) => head.hsmId === hsmId && identityKey !== (recorded ?? identityKey))
    ? damaged(`The audit records of ${hsmId} are signed with another key than the controller has recorded.`)
    : undefined
}

/** Verifies the log of each HSM that is within reach. `audit` must have been read before the cut of `logs`. */
export const verifyHsmLogs = async (logs: Logs, audit: CheckedAudit): Promise<ReadonlyArray<HsmLogVerdict>> => {
  // The HSMs' logs are cut after the controller's, so they may include a newer HSM.
  const [recorded, departures] = [await recordedHsms(logs, Infinity), await departuresIn(logs, Infinity)]
  const { hostLosses = E.right([]) } = logs
  const hasLostData = (service: string): boolean =>
    E.isRight(hostLosses) && hostLosses.right.some((loss) => loss.service === service)
  const verdicts: HsmLogVerdict[] = []
  for (const source of logs.sources) {
    const hsmId = source.log
    if (!HsmIdCodec.is(hsmId)) continue
    const { problem = identityProblem(hsmId, recorded, audit), ...counts } = await compareWithSink(hsmId, source, audit)
    const { zone, hasFailed = false } = recorded.hsms.get(hsmId) ?? {}
    const hasLeft = departures.has(hsmId)
    const isLossRecorded = (hasLeft && hasFailed) || hasLostData(zone === undefined ? 'controller' : serviceOf(zone))
    const result =
      problem &&
      (isDamage(problem)
        ? { damage: problem.message, ...(isLossRecorded && { isLossRecorded }) }
        : { unread: problem.message })
    verdicts.push({ hsmId, ...counts, ...result, ...(hasLeft && { hasLeft }) })
  }
  return verdicts.sort((a, b) => a.hsmId.localeCompare(b.hsmId))
}
