import { blankHsm, copyHsmState, evolveHsm, type HsmFact, type HsmState, isForAuditOnly } from '@hsmlab/domain/hsm'
import { risingNumbers } from './rising-numbers.ts'
import { type ShareRecord, withSharedRecords } from './shared-records.ts'

/** A fact, and its position in the log. */
export type PlacedFact = Readonly<{ position: number; fact: HsmFact }>

/** The state after the first `records` records of a log. */
export type FoldedHsm = Readonly<{ records: number; state: HsmState }>

/** The initial state of a timeline that starts in the middle of a log. `atMicros` is the time of the last record before it. */
export type TimelineBase = FoldedHsm & Readonly<{ atMicros: number }>

/** The log of one HSM, folded once. The state at any moment can then be computed without folding the whole log again. */
export interface HsmTimeline {
  /** Appends the next record of the log. */
  readonly add: (fact: HsmFact) => void
  /** Number of records up to now, those before the base included. */
  readonly length: () => number
  /**
   * The state at a moment in microseconds of Unix time, by default now. Use it immediately, because the next call may mutate it.
   * `undefined` if the moment is before the base.
   */
  readonly at: (atMicros?: number) => FoldedHsm | undefined
  /** The facts about keys, in log order. The oldest facts that did not change the state are discarded. */
  readonly keyFacts: () => ReadonlyArray<PlacedFact>
}

/** The number of changes between two copies of the state. It is higher with many keys, because copies cost memory. */
const CHANGES_BETWEEN_COPIES = 1000
const KEYS_PER_CHANGE = 4
/** The minimum number of key uses to retain. Up to twice as many are retained. */
const USES_KEPT = 20_000

const OF_KEYS = /^(?:Key|SessionKey|Certificate)/

/** Applies the fact. Returns false if the state did not change. */
const apply = (state: HsmState, fact: HsmFact): boolean => {
  const { event } = fact
  if (isForAuditOnly(event)) return false
  if (event.type !== 'LoginSucceeded' && event.type !== 'LoginRefused') {
    evolveHsm(state, fact)
    return true
  }
  // There are many logins, and most change nothing.
  const user = () => state.users.get(event.username as never)
  const before = user()
  evolveHsm(state, fact)
  return user() !== before
}

/** `share` deduplicates the copies of a key across HSMs. */
export const hsmTimeline = (
  share: ShareRecord,
  base?: TimelineBase,
  betweenCopies = CHANGES_BETWEEN_COPIES,
): HsmTimeline => {
  const first = base?.records ?? 0
  const times = risingNumbers()
  const newest = base === undefined ? blankHsm() : copyHsmState(base.state)
  const changes: PlacedFact[] = []
  let uses: PlacedFact[] = []
  /** Each copy is the state before the change at index `next`. */
  const copies = [{ next: 0, state: copyHsmState(newest) }]
  /** The last requested state. The next request is often for a slightly later moment. */
  let cursor: { next: number; state: HsmState } | undefined

  const copyNow = (): void => {
    const last = copies.at(-1)?.next ?? 0
    if (changes.length - last < Math.max(betweenCopies, newest.keys.size / KEYS_PER_CHANGE)) return
    // Past states never receive commands, so they need no table of repeated commands.
    copies.push({ next: changes.length, state: { ...copyHsmState(newest), commands: new Map() } })
  }

  /** The number of changes before a log position. */
  const changesBefore = (position: number): number => {
    let [low, high] = [0, changes.length]
    while (low < high) {
      const middle = (low + high) >>> 1
      if ((changes[middle]?.position ?? Infinity) < position) low = middle + 1
      else high = middle
    }
    return low
  }

  const stateBefore = (next: number): HsmState => {
    if (next === changes.length) return newest
    const copy = copies.findLast((each) => each.next <= next)
    const isNear = cursor !== undefined && cursor.next <= next && cursor.next >= (copy?.next ?? 0)
    const from =
      isNear && cursor !== undefined
        ? cursor
        : { next: copy?.next ?? 0, state: copyHsmState(copy?.state ?? blankHsm()) }
    for (const { fact } of changes.slice(from.next, next)) evolveHsm(from.state, fact)
    cursor = { next, state: from.state }
    return from.state
  }

  return {
    add: ({ at, event }) => {
      const position = first + times.length()
      const fact = { at, event: withSharedRecords(event, share) }
      times.push(at)
      if (apply(newest, fact)) {
        changes.push({ position, fact })
        copyNow()
      } else if (OF_KEYS.test(event.type)) {
        uses.push({ position, fact })
        if (uses.length > 2 * USES_KEPT) uses = uses.slice(-USES_KEPT)
      }
    },
    length: () => first + times.length(),
    at: (atMicros = Infinity) => {
      if (base !== undefined && atMicros < base.atMicros) return undefined
      const records = first + times.countUpTo(atMicros)
      return { records, state: stateBefore(changesBefore(records)) }
    },
    keyFacts: () =>
      [
        ...changes.filter(({ fact }) => OF_KEYS.test(fact.event.type) || fact.event.type === 'HsmZeroized'),
        ...uses,
      ].sort((a, b) => a.position - b.position),
  }
}
