/**
 * Makes the read of an HSM's log fail if that log is missing, outdated or rewritten.
 *
 * An HSM's folder has its log, its head file and its MAC key. An older or forged folder is therefore valid in itself, and a removed one leaves
 * no trace in the directory. Two other logs are its witnesses: the controller has recorded each HSM, and the audit sink has the length and
 * the chain hash that each HSM has signed. The comparison is part of `read`, so no reader can forget it, and it costs one hash for each log.
 *
 * A witness may lag, so a longer log is valid. For the same reason, the caller must get the sink's positions before it cuts the logs.
 */

import * as E from 'fp-ts/lib/Either.js'
import { countText, toBase64 } from '@hsmlab/base'
import { AvailabilityZoneCodec, HsmIdCodec } from '@hsmlab/domain'
import { hashRecord, type HasSha256 } from '@hsmlab/event-store'
import type { Problem, SinkPosition } from '@hsmlab/operator-api'
import { SINK_LOG } from './log-identity.ts'
import type { Logs, LogSource, VisitPayload } from './log-source.ts'
import { recordedHsms } from './recorded-hsms.ts'

const missingLog = (log: string, witness: string, zone = 'ZONE'): LogSource => {
  const message = `The log of ${log} is missing: ${witness} has recorded this HSM, but there is no folder hsm/${zone}/${log}.`
  return { log, read: async () => E.left({ code: 'LogMissing', message }), live: undefined }
}

/** An HSM whose provisioning was interrupted can have any part of its files. It has served nobody, so no record is missing. */
const unfinishedLog = (source: LogSource): LogSource => ({
  ...source,
  isUnfinished: true,
  read: (...args) => source.read(...args).then(() => E.right(undefined)),
})

const comparedLog = (
  env: HasSha256,
  source: LogSource,
  taken: SinkPosition | undefined,
  backedUpLength = 0,
): LogSource => {
  const { log, length: cut } = source
  const needed = Math.max(taken?.length ?? 0, backedUpLength)
  const read: LogSource['read'] = async (length, visit, from, pace) => {
    let [count, isWanted, goesOn] = [0, true, true]
    let isRewritten: boolean | undefined
    // The hash also covers the earlier records, so the read continues when the visitor has enough.
    const compare: VisitPayload = (position, payload, mac, record) => {
      count = position + 1
      if (count === taken?.length)
        isRewritten = record === undefined || toBase64(hashRecord(env, record)) !== taken.hash
      isWanted &&= position < (length ?? Infinity) && visit(position, payload, mac, record)
      return isWanted || count < needed
    }
    const end = length === undefined ? undefined : Math.max(length, Math.min(needed, cut ?? Infinity))
    const result = await source.read(end, compare, from, pace && (async () => (goesOn = await pace())))
    if (E.isLeft(result)) return result
    // A read of a part fetches the witnessed records by themselves.
    if ((!goesOn || (from ?? 0) > 0) && (count < needed || (taken !== undefined && isRewritten === undefined))) {
      isWanted = false
      const rest = await source.read(
        Math.min(needed, cut ?? Infinity),
        compare,
        Math.max(1, Math.min(taken?.length ?? needed, cut ?? needed)) - 1,
      )
      if (E.isLeft(rest)) return rest
      // Only a whole read finds the length of a stored log that is too short.
      if (count < needed && cut === undefined) return read(length, () => false)
    }
    if (isRewritten === true) {
      const message = `The log of ${log} was rewritten or rolled back: its first ${taken?.length} records are not those that the audit sink has seen.`
      return E.left({ code: 'LogDamaged', message })
    }
    const found = Math.max(count, cut ?? 0)
    if (found >= needed) return result
    const witness = needed === taken?.length ? 'the audit sink' : 'the controller'
    const message = `The log of ${log} is an older copy: it has ${countText(found, 'record')}, and ${witness} has seen ${needed}.`
    return E.left({ code: 'LogRolledBack', message })
  }
  return { ...source, read, witnessedLength: needed }
}

/** Adds a failing source for each missing HSM log, and makes the others compare themselves with their witnesses. */
export const witnessedLogs = async (
  env: HasSha256,
  logs: Logs,
  positions: E.Either<Problem, ReadonlyArray<SinkPosition>>,
): Promise<Logs> => {
  const { hsms, isComplete, problem } = await recordedHsms(logs)
  const taken = new Map(E.isRight(positions) ? positions.right.map((each) => [each.hsmId, each]) : [])
  const provisioned = [...hsms].flatMap(([hsmId, { identityKey }]) => (identityKey === undefined ? [] : hsmId))
  const expected = new Set([...provisioned, ...taken.keys()])
  const present = new Set(logs.sources.map(({ log }) => log))
  const zonesAway = [...present].filter(AvailabilityZoneCodec.is)

  const witnessed = (source: LogSource): LogSource => {
    const { log } = source
    if (expected.has(log)) return comparedLog(env, source, taken.get(log), hsms.get(log)?.backedUpLength)
    // In a running instance, the creation may have started after the cut of the controller's log.
    const isNew = hsms.has(log) || (logs.isRunning && source.length === undefined)
    return HsmIdCodec.is(log) && isComplete && isNew ? unfinishedLog(source) : source
  }
  const missing = [...expected].flatMap((hsmId) => {
    const zone = hsms.get(hsmId)?.zone
    const mayBeAway = zonesAway.some((each) => each === (zone ?? each))
    return present.has(hsmId) || mayBeAway
      ? []
      : missingLog(hsmId, hsms.has(hsmId) ? 'the controller' : 'the audit sink', zone)
  })

  // The sink also lists the HSMs, so an unreachable controller leaves no doubt.
  const isControllerAway = logs.sources.some(({ log, absent }) => log === 'controller' && absent !== undefined)
  const unreadWitnesses = problem === undefined || isControllerAway ? [] : [{ log: 'controller', ...problem }]
  if (E.isLeft(positions) && (expected.size > 0 || !isComplete)) {
    const { code, message } = positions.left
    unreadWitnesses.push({
      log: SINK_LOG,
      code,
      message: `An older copy of an HSM's log would go unnoticed. ${message}`,
    })
  }
  return {
    ...logs,
    sources: [...logs.sources.map(witnessed), ...missing],
    unreadWitnesses,
    sinkRebuiltAtMicros: [...taken.values()][0]?.rebuiltAtMicros,
  }
}
