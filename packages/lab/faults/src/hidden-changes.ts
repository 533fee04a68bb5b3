import type { Clock, StaleAccess } from '@hsmlab/ports'

/** At most this many changes are hidden at a time. A further change makes the oldest one visible. */
const HIDDEN_MAX = 100

/** How long a fault hides each change. `text`: the arguments of that fault. */
export type Staleness = Readonly<{ text: string; millis: number; reads: number; isHealed: () => boolean }>

type HiddenChange = {
  readonly change: unknown
  readonly text: string
  readonly untilMillis: number
  readonly isHealed: () => boolean
  readsLeft: number
}

/** Returns the access of one call, or `undefined` if the call neither hides a change nor can see one. */
type AccessOf = (staleness: Staleness | undefined, onSeen: (faultText: string) => void) => StaleAccess | undefined

/** Keeps the changes that `hsmlab chaos aws --stale` hides, until their time or their reads are used up. */
export const hiddenChanges = (clock: Clock): AccessOf => {
  let all: ReadonlyArray<HiddenChange> = []
  const isHidden = ({ readsLeft, isHealed, untilMillis }: HiddenChange): boolean =>
    readsLeft > 0 && !isHealed() && clock.monotonicMillis() < untilMillis

  const hider =
    ({ text, millis, reads, isHealed }: Staleness) =>
    (change: unknown): void => {
      const added = { change, text, untilMillis: clock.monotonicMillis() + millis, isHealed, readsLeft: reads }
      all = [added, ...all].slice(0, HIDDEN_MAX)
    }

  return (staleness, onSeen) => {
    if (all.length > 0) all = all.filter(isHidden)
    if (staleness === undefined && all.length === 0) return undefined
    return {
      hide: staleness && hider(staleness),
      hidden: all.map((each) => ({
        change: each.change,
        see: () => {
          if (!isHidden(each)) return false
          each.readsLeft -= 1
          onSeen(each.text)
          return true
        },
      })),
    }
  }
}
