import type { CountMiss, KeyUser } from '@hsmlab/client'
import type { Clock } from '@hsmlab/ports'
import type { Miss } from './events.ts'

/**
 * The maximum number of different misses per user between two writes. Further ones are not recorded: most misses are harmless, such as the
 * search for a label before a key is created.
 */
export const MISSES_PER_USER_MAX = 64
/** No key has a longer label or id. In characters of Base64. */
const NAME_LENGTH_MAX = 400

/** The misses that have not been written to the log yet. */
export interface OpenMisses {
  readonly of: (who: KeyUser) => CountMiss
  /** Returns the misses and resets them. */
  readonly take: () => ReadonlyArray<Miss>
}

/** Returns the members of a filter that name a key, or `undefined` if it names none. */
const soughtIn = ({ handle, attributes = {} }: Parameters<CountMiss>[1]) => {
  const { CKA_LABEL: label, CKA_ID: id, CKA_CLASS: keyClass } = attributes
  const names = [label ?? '', id ?? '']
  if (keyClass === 'CKO_CERTIFICATE' || keyClass === 'CKO_PUBLIC_KEY') return undefined // These are hidden from nobody.
  if (names.some(({ length }) => length > NAME_LENGTH_MAX) || (handle === undefined && names.join('') === ''))
    return undefined
  return {
    ...(handle !== undefined && { handle }),
    ...(label !== undefined && { label }),
    ...(id !== undefined && { id }),
    ...(keyClass !== undefined && { keyClass }),
  }
}

/** Counts misses in memory, and calls `onCounted` for each. */
export const openMisses = (clock: Clock, onCounted: () => void): OpenMisses => {
  const byUser = new Map<string, Map<string, Miss>>()
  return {
    of: (who) => (operation, filter) => {
      const sought = soughtIn(filter)
      if (sought === undefined) return
      const [user, name] = [
        `${who.clusterId} ${who.user}`,
        JSON.stringify([who.program, who.script, operation, sought]),
      ]
      const misses = byUser.get(user) ?? new Map<string, Miss>()
      if (!misses.has(name) && misses.size >= MISSES_PER_USER_MAX) return
      const lastMicros = clock.wallMicros()
      const { firstMicros = lastMicros, count = 0 } = misses.get(name) ?? {}
      byUser.set(user, misses.set(name, { ...who, ...sought, operation, firstMicros, lastMicros, count: count + 1 }))
      onCounted()
    },
    take: () => {
      const taken = [...byUser.values()].flatMap((misses) => [...misses.values()])
      byUser.clear()
      return taken
    },
  }
}
