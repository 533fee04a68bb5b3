import * as E from 'fp-ts/lib/Either.js'
import { SILENT } from '@hsmlab/controller'
import { type HsmId, HsmIdCodec } from '@hsmlab/domain'
import { decodeHsmFact } from '@hsmlab/domain/hsm'
import type { Problem } from '@hsmlab/operator-api'
import { serviceOf } from '../logs/log-names.ts'
import type { Logs } from '../logs/log-source.ts'
import { type RecordedHsms, recordedHsms } from '../logs/recorded-hsms.ts'
import { readDecoded } from '../logs/scan-log.ts'
import { isDamage } from '../problem.ts'
import { type BrokenLog, departuresIn } from '../replay/departures.ts'
import { unreadableRecord } from '../replay/fold.ts'
import { removedClonesIn } from '../replay/restore-clones.ts'
import { type DerivedAudit, derivedAudit } from './derived-audit.ts'
import type { AuditResults } from './kept-audit.ts'

/** The result for an HSM's own log, from which replay and the histories are read. */
export type HsmLogVerdict = Readonly<{
  hsmId: HsmId
  records: number
  /** The number of times that this HSM has exported a wrapped key. */
  wraps: number
  /** The number of audit records in this log that the audit sink has not collected. */
  uncollected: number
  /** Set if the sink will not get those records, because the HSM has served clients and was then deleted, or replaced after a failure. */
  uncollectedSince?: 'deletion' | 'replacement'
  isOfRemovedClone?: true
  damage?: string
  /** Why the log cannot be read at the moment. */
  unread?: string
  /** The HSM has left its cluster. */
  hasLeft?: true
  /** hsmlab has recorded the cause of the damage: the HSM was replaced after a failure of its storage, or a host has lost data. */
  isLossRecorded?: true
}>

const damaged = (message: string): Problem => ({ code: 'LogDamaged', message })

/** The result of one pass over the logs of all HSMs. */
export type HsmPass = Readonly<{ derived: DerivedAudit; broken: ReadonlyArray<BrokenLog> }>

const readHsmLogs = async ({ sources }: Logs, audit: AuditResults): Promise<HsmPass> => {
  const derived = derivedAudit(audit)
  const broken: BrokenLog[] = []
  for (const source of sources.filter(({ log }) => HsmIdCodec.is(log))) {
    const { log } = source
    const read = await readDecoded(source, decodeHsmFact, (position, fact) => {
      if (E.isLeft(fact)) broken.push({ log, ...unreadableRecord(log, position) })
      else derived.watch(log, fact.right)
      return E.isRight(fact)
    })
    if (E.isLeft(read)) broken.push({ log, ...read.left })
  }
  return { derived, broken }
}

/**
 * Whether an HSM was degraded because it had lost its storage. The reason has no code, but only failures of the storage name the HSM. The
 * HSM of a lost host is silent, and `hsmlab forget` gives it an empty folder.
 */
const explainsLoss = (hsmId: HsmId, degradation: string | undefined, { code }: Problem): boolean =>
  degradation?.includes(hsmId) === true || (degradation === SILENT && code === 'MacKeyMissing')

/** A head carries the key that verifies it, so that key must be the one in the controller's log. */
const identityProblem = (
  hsmId: HsmId,
  { hsms, isComplete }: RecordedHsms,
  { heads }: AuditResults,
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
export const verifyHsmLogs = async (
  logs: Logs,
  audit: AuditResults,
  pass?: HsmPass,
): Promise<ReadonlyArray<HsmLogVerdict>> => {
  const { derived, broken } = pass ?? (await readHsmLogs(logs, audit))
  // The HSMs' logs are cut after the controller's, so they may include a newer HSM.
  const [recorded, departures] = [await recordedHsms(logs, Infinity), await departuresIn(logs, Infinity)]
  const { hostLosses = E.right([]) } = logs
  const hasLostData = (service: string): boolean =>
    E.isRight(hostLosses) && hostLosses.right.some((loss) => loss.service === service)
  // The log of an HSM that left after the cut lacks its last facts.
  const leftBeforeCut = departures.size === 0 ? departures : await departuresIn(logs)
  const clones = departures.size === 0 ? undefined : await removedClonesIn(logs)
  const verdicts: HsmLogVerdict[] = []
  for (const hsmId of logs.sources.map(({ log }) => log).filter(HsmIdCodec.is)) {
    const { problem: mismatch, isOverdue, ...counts } = derived.resultOf(hsmId)
    const problem = broken.findLast(({ log }) => log === hsmId) ?? mismatch ?? identityProblem(hsmId, recorded, audit)
    const { zone, degradation, wasActive = false, isUninitialized = false } = recorded.hsms.get(hsmId) ?? {}
    const hasLeft = departures.has(hsmId)
    const isReplacedForIt = hasLeft && problem !== undefined && explainsLoss(hsmId, degradation, problem)
    const isLossRecorded = isReplacedForIt || hasLostData(zone === undefined ? 'controller' : serviceOf(zone))
    const result =
      problem &&
      (isDamage(problem) || (isLossRecorded && problem.code === 'MacKeyMissing')
        ? { damage: problem.message, ...(isLossRecorded && { isLossRecorded }) }
        : { unread: problem.message })
    const couldServe = wasActive && !isUninitialized
    // Release 0.9.0 could delete a restore's clone before the sink knew its HSM. That fails the check only if a key was exported there.
    const isLoss =
      leftBeforeCut.has(hsmId) && couldServe && isOverdue && (clones?.has(hsmId) !== true || counts.wraps > 0)
    const uncollectedSince = departures.get(hsmId)?.replacedBy === undefined ? 'deletion' : 'replacement'
    verdicts.push({
      hsmId,
      ...counts,
      ...result,
      ...(hasLeft && { hasLeft }),
      ...(isLoss && { uncollectedSince }),
      ...(clones?.has(hsmId) && { isOfRemovedClone: true }),
    })
  }
  return verdicts.sort((a, b) => a.hsmId.localeCompare(b.hsmId))
}
