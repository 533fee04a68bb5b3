import type { Stamp } from '../identifiers.ts'
import type { MutableAttributeName, MutableAttributes } from '../key/attributes.ts'
import { FINAL } from '../key/change-rules.ts'
import type { KeyRecord } from '../key/key-record.ts'
import { joinSeen, knew } from './seen.ts'

/**
 * A change that lost to a concurrent change. `what` is an attribute name, or `share` and a username. `value` and `stamp` describe the
 * losing change, and `by` is the stamp of the winning one.
 */
export type SupersededChange = Readonly<{ what: string; value: string; stamp: Stamp; by: Stamp }>

/** One line for the log: the members of `SupersededChange` in their order. */
export const supersededText = ({ what, value, stamp, by }: SupersededChange): string =>
  `${what} ${value} of ${stamp} by ${by}`

/** The stamp of a key's initial values. It sorts before every other stamp. */
const NEVER = '' as Stamp

/** A value and the stamp of its change. In a merge, the greater register in the order (final, stamp, value) wins. */
type Register<A extends string | boolean> = Readonly<{ value: A; stamp: Stamp }>

const isGreater = <A extends string | boolean>(a: Register<A>, b: Register<A>, final: A | undefined): boolean => {
  if (a.value !== b.value && (a.value === final || b.value === final)) return a.value === final
  if (a.stamp !== b.stamp) return a.stamp > b.stamp
  return a.value > b.value
}

/**
 * Joins two replicas of a key, without the MAC. It takes the greater register of each attribute and share, and merges the version vectors.
 * Each step is the maximum of a total order, so the join is commutative, associative and idempotent.
 */
export const joinRecords = (
  mine: KeyRecord,
  theirs: KeyRecord,
): Readonly<{ record: Omit<KeyRecord, 'mac'>; superseded: ReadonlyArray<SupersededChange> }> => {
  const superseded: SupersededChange[] = []
  const joinRegister = <A extends string | boolean>(
    what: string,
    own: Register<A> | undefined,
    other: Register<A> | undefined,
    final?: A,
  ): Register<A> | undefined => {
    if (own === undefined || other === undefined) return own ?? other
    const ownStands = !isGreater(other, own, final)
    const [winner, loser, winnersSeen] = ownStands ? [own, other, mine.seen] : [other, own, theirs.seen]
    if (loser.stamp !== NEVER && loser.value !== winner.value && !knew(winnersSeen, loser.stamp)) {
      superseded.push({ what, value: String(loser.value), stamp: loser.stamp, by: winner.stamp })
    }
    return winner
  }

  const mutable: Record<string, string | boolean> = { ...mine.mutable }
  const stamps: Record<string, Stamp> = {}
  for (const name of Object.keys({ ...mine.mutable, ...theirs.mutable }) as ReadonlyArray<MutableAttributeName>) {
    const joined = joinRegister<string | boolean>(name, attribute(mine, name), attribute(theirs, name), FINAL[name])
    if (joined === undefined) continue
    mutable[name] = joined.value
    if (joined.stamp !== NEVER) stamps[name] = joined.stamp
  }

  // Assignment would not work, because `__proto__` is a valid username.
  const shares = Object.fromEntries(
    Object.keys({ ...mine.shares, ...theirs.shares }).flatMap((username) => {
      const joined = joinRegister(`share ${username}`, share(mine, username), share(theirs, username))
      return joined === undefined ? [] : [[username, { shared: joined.value, stamp: joined.stamp }]]
    }),
  )

  const { mac: _mac, ...unchanging } = mine
  const seen = joinSeen(mine.seen, theirs.seen)
  return { record: { ...unchanging, mutable: mutable as MutableAttributes, stamps, shares, seen }, superseded }
}

const attribute = (record: KeyRecord, name: MutableAttributeName): Register<string | boolean> | undefined => {
  const value = record.mutable[name]
  return value === undefined ? undefined : { value, stamp: record.stamps[name] ?? NEVER }
}

const share = (record: KeyRecord, username: string): Register<boolean> | undefined => {
  const entry = Object.hasOwn(record.shares, username) ? record.shares[username] : undefined
  return entry === undefined ? undefined : { value: entry.shared, stamp: entry.stamp }
}
