import type { Action } from './action.ts'
import { LOCKED } from './hsm-user-actions.ts'
import { namesOfPerson } from './person.ts'

export type UserFilter = Readonly<{
  name: string
  /** The name in lower case. */
  wanted: string
  isMatch: (by: string) => boolean
  /** Whether the person did this, or it happened to the person's account or shares. */
  isWanted: (action: Action) => boolean
  /** All people that the filter has seen. */
  everybody: () => ReadonlyArray<string>
}>

/** Selects the actions of one person by an exact name. See `namesOfPerson` for `name`. */
export const userFilter = (name: string): UserFilter => {
  const wanted = name.trim().toLowerCase()
  const matches = new Map<string, boolean>([['', false]])
  const isMatch = (by: string): boolean =>
    matches.getOrInsertComputed(by, () => namesOfPerson(by).some((each) => each.toLowerCase() === wanted))
  return {
    name,
    wanted,
    isMatch,
    isWanted: ({ by, credentials, what, targetUser = '', targetUsers = [] }) => {
      // A person whose credentials only hsmlab has used is known, and has done nothing.
      if (credentials !== undefined) isMatch(credentials)
      const isTarget =
        ((by !== '' || what === LOCKED || what.startsWith('restored')) && isMatch(targetUser)) ||
        targetUsers.some(isMatch)
      return isMatch(by) || isTarget
    },
    everybody: () => [...matches.keys()].filter((by) => by !== ''),
  }
}
