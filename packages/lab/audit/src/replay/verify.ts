import { createHash } from 'node:crypto'
import * as E from 'fp-ts/lib/Either.js'
import { utf8Bytes } from '@hsmlab/base'
import type { AsyncResult, HistoryMethods, ResultOf } from '@hsmlab/operator-api'
import type { Logs, LogSource } from '../logs/log-source.ts'
import { hasStopped } from '../problem.ts'
import { type BrokenLog, isCurrent, withDepartures } from './departures.ts'
import { foldLog, kindOf } from './fold.ts'
import { removedClonesIn } from './restore-clones.ts'

/** The state that the replay of one log gave: its length in bytes, and its SHA-256 in hex. */
export type ReplayedState = Readonly<{ log: string; records: number; stateBytes: number; digest: string }>

/**
 * The result for one log.
 * - `same`: the replayed state equals the live state. `different`: they differ from byte `differsAt` on.
 * - `unchecked`: the log is intact, but its owner is not running, so there is no live state.
 * - `broken`: the log cannot be replayed. `gone`: like `broken`, but the HSM has left the cluster.
 */
export type ReplayVerdict =
  | (ReplayedState & Readonly<{ state: 'same' | 'unchecked'; isOfRemovedClone?: true }>)
  | (ReplayedState & Readonly<{ state: 'different'; differsAt: number }>)
  | (BrokenLog & Readonly<{ state: 'broken' | 'gone' }>)

/** `same`: no log is broken, and no state differs. `compared`: the instance is running, so there were live states to compare with. */
export type ReplayReport = Readonly<{ same: boolean; compared: boolean; logs: ReadonlyArray<ReplayVerdict> }> &
  Pick<Logs, 'readFromFolder'> &
  Readonly<{ evidence?: ResultOf<HistoryMethods['evidence']> }>

const sha256 = (bytes: Uint8Array): string => createHash('sha256').update(bytes).digest('hex')

/** The index of the first byte that differs. `undefined`: the two are equal. */
const firstDifference = (a: Uint8Array, b: Uint8Array): number | undefined => {
  if (Buffer.compare(a, b) === 0) return undefined
  const shorter = Math.min(a.length, b.length)
  for (let at = 0; at < shorter; at += 1) if (a[at] !== b[at]) return at
  return shorter
}

/** Fetches the live state first. The log only grows, so it then contains all records of that state. */
const verifyLog = async (source: LogSource): Promise<ReplayVerdict> => {
  const { log } = source
  const asked = await source.live?.()
  const live = asked !== undefined && E.isLeft(asked) && hasStopped(asked.left) ? undefined : asked
  if (live !== undefined && E.isLeft(live)) return { state: 'broken', log, ...live.left }
  const kind = kindOf(log)
  const folded = await foldLog(kind, source, live === undefined ? {} : { length: live.right.length })
  if (E.isLeft(folded)) return { state: 'broken', log, ...folded.left }
  const bytes = utf8Bytes(kind.canonical(folded.right.state))
  const replayed = { log, records: folded.right.length, stateBytes: bytes.length, digest: sha256(bytes) }
  if (live === undefined) return { ...replayed, state: 'unchecked' }
  const differsAt = firstDifference(bytes, live.right.bytes)
  return differsAt === undefined ? { ...replayed, state: 'same' } : { ...replayed, state: 'different', differsAt }
}

/** A broken HSM log is an error only while the HSM is still in its cluster. */
const withGone = async (logs: Logs, checked: ReadonlyArray<ReplayVerdict>): Promise<ReadonlyArray<ReplayVerdict>> => {
  const broken = await withDepartures(
    logs,
    checked.flatMap((verdict) => (verdict.state === 'broken' ? [verdict] : [])),
  )
  const clones = await removedClonesIn(logs)
  return checked.map((verdict) => {
    if (verdict.state === 'unchecked' && clones.has(verdict.log)) return { ...verdict, isOfRemovedClone: true }
    const known = broken.find(({ log }) => log === verdict.log)
    return known === undefined || isCurrent(known) ? verdict : { ...known, state: 'gone' }
  })
}

/** Replays all logs in this process, and compares each state with the live one, byte for byte. */
export const verifyLogs = async (logs: Logs): AsyncResult<ReplayReport> => {
  const checked: ReplayVerdict[] = []
  for (const source of logs.sources) checked.push(await verifyLog(source))
  const verdicts = await withGone(logs, checked)
  const same = verdicts.every(({ state }) => state !== 'different' && state !== 'broken')
  const { isRunning: compared, readFromFolder } = logs
  return E.right({ same, compared, logs: verdicts, ...(readFromFolder !== undefined && { readFromFolder }) })
}
