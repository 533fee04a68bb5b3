import * as E from 'fp-ts/lib/Either.js'
import { fromBase64, joinBytes, mutex, utf8Text } from '@hsmlab/base'
import type { HsmId } from '@hsmlab/domain'
import { decodeHsmFact, type HsmFact, readHsmSnapshot } from '@hsmlab/domain/hsm'
import { emptyLog, type HasSha256, payloadOf, recordVerifier } from '@hsmlab/event-store'
import type { ControlMethods, LocalClient } from '@hsmlab/operator-api'
import { type FoldedHsm, type HsmTimeline, hsmTimeline, type PlacedFact } from './hsm-timeline.ts'
import type { ShareRecord } from './shared-records.ts'

export type HsmLogOptions = Readonly<{
  env: HasSha256
  call: LocalClient<ControlMethods>['call']
  share: ShareRecord
  /** Receives each fact once. For a long log, the newest facts arrive first. */
  see: (log: HsmId, fact: HsmFact) => void
  sizes?: ReadingSizes | undefined
}>

/** Reads the log of one HSM from the running instance. For a long log, it loads the current state first and older records incrementally. */
export interface HsmLogReader {
  /** Reads the new records up to `length`. Returns false if earlier records have changed; the log then needs a new reader. */
  readonly readNew: (length: number) => Promise<boolean>
  /** Reads a batch of older records. Returns false if earlier records have changed. */
  readonly readPast: () => Promise<boolean>
  /** The number of records read from the start of the log, and the total. */
  readonly progress: () => Readonly<{ read: number; total: number }>
  /** The state at a moment. Use it immediately, because the next call may mutate it. `undefined` if those records are not loaded yet. */
  readonly at: (atMicros?: number) => FoldedHsm | undefined
  readonly keyFacts: () => ReadonlyArray<PlacedFact>
}

export type ReadingSizes = Readonly<{
  /** A log with fewer records is read in full, which is faster than having the HSM serialize its state. */
  long: number
  /** The number of recent facts that are loaded with the current state of a long log. */
  recent: number
  /** Records in one request. */
  page: number
}>

const SIZES: ReadingSizes = { long: 20_000, recent: 2000, page: 4000 }

type Ahead = Readonly<{ timeline: HsmTimeline; reportedFrom: number }>

export const hsmLogReader = ({ env, call, share, see, sizes = SIZES }: HsmLogOptions, log: HsmId): HsmLogReader => {
  const past = hsmTimeline(share)
  const verifier = recordVerifier(env, undefined, emptyLog(env, log))
  /** The newest records and the state before them. Dropped once the older records have been read up to this point. */
  let ahead: Ahead | undefined
  let isAheadTried = false
  let isPresentKnown = false
  let reported = { from: Infinity, to: Infinity }
  /** Set if a newer version wrote the next record. The earlier records can still be shown. */
  let isUnreadable = false
  let total = 0

  /** Visits records until `visit` returns false. */
  const stream = async (from: number, to: number, visit: (record: Uint8Array) => boolean): Promise<boolean> => {
    let isWanted = true
    // After a failed call, the next read resumes at the last record received.
    void (await call('streamLog', { log, from, to }, ({ records }) => {
      for (const text of records) isWanted = isWanted && visit(fromBase64(text))
    }))
    return isWanted
  }

  const streamFacts = (from: number, to: number, visit: (fact: HsmFact) => void): Promise<boolean> =>
    stream(from, to, (record) => {
      const fact = decodeHsmFact(payloadOf(record))
      if (E.isRight(fact)) visit(fact.right)
      return E.isRight(fact)
    })

  const lookAhead = async (): Promise<Ahead | undefined> => {
    const parts: Uint8Array[] = []
    const live = await call('liveState', { log }, ({ bytes }) => parts.push(fromBase64(bytes)))
    if (E.isLeft(live)) return undefined
    const state = readHsmSnapshot(utf8Text(joinBytes(parts)) ?? '')
    if (state === undefined) return undefined
    for (const [handle, record] of state.keys) state.keys.set(handle, share(record))
    const { length } = live.right
    const reportedFrom = Math.max(0, length - sizes.recent)
    let atMicros = 0
    const isRead = await streamFacts(reportedFrom, length, (fact) => {
      atMicros = Math.max(atMicros, fact.at)
      see(log, fact)
    })
    return isRead ? { timeline: hsmTimeline(share, { records: length, state, atMicros }), reportedFrom } : undefined
  }

  /** Returns false if the record does not continue the log. */
  const addToPast = (record: Uint8Array): boolean => {
    if (isUnreadable) return true
    const position = past.length()
    if (verifier.check(record) !== undefined) return false
    const fact = decodeHsmFact(payloadOf(record))
    isUnreadable = E.isLeft(fact)
    if (E.isLeft(fact)) return true
    past.add(fact.right)
    if (position < reported.from || position >= reported.to) see(log, fact.right)
    return true
  }

  /** Reads one page of older records. */
  const readPage = async (): Promise<boolean> => {
    const before = past.length()
    if (before >= total || isUnreadable) return true
    const isIntact = await stream(before, Math.min(total, before + sizes.page), addToPast)
    if (ahead !== undefined && past.length() >= ahead.timeline.length()) {
      reported = { from: ahead.reportedFrom, to: ahead.timeline.length() }
      ahead = undefined
    }
    return isIntact
  }

  const readNew = async (length: number): Promise<boolean> => {
    if (length < past.length()) return false
    if (!isAheadTried && length > sizes.long) {
      ahead = await lookAhead()
      if (ahead !== undefined) reported = { from: ahead.reportedFrom, to: Infinity }
    }
    isAheadTried = true
    total = length
    const timeline = ahead?.timeline
    if (timeline !== undefined) {
      if (timeline.length() >= length) return true
      return streamFacts(timeline.length(), length, (fact) => {
        timeline.add(fact)
        see(log, fact)
      })
    }
    for (let read = -1; read < past.length() && past.length() < length;) {
      read = past.length()
      if (!(await readPage())) return false
    }
    return true
  }

  const inTurn = mutex()

  return {
    readNew: (length) =>
      inTurn(async () => {
        const isIntact = await readNew(length)
        isPresentKnown = true
        return isIntact
      }),
    readPast: () => inTurn(readPage),
    progress: () => ({ read: isUnreadable ? total : past.length(), total }),
    at: (atMicros) => {
      if (!isPresentKnown) return undefined
      const newest = ahead?.timeline.at(atMicros)
      if (newest !== undefined) return newest
      const folded = past.at(atMicros)
      return ahead === undefined || (folded !== undefined && folded.records < past.length()) ? folded : undefined
    },
    keyFacts: () => {
      const newest = ahead?.timeline.keyFacts().filter(({ position }) => position >= past.length()) ?? []
      return [...past.keyFacts(), ...newest]
    },
  }
}
