import { sharedWith } from '@hsmlab/domain/hsm'
import { keyAt } from '../keys/hsm-key.ts'
import type { KeyIndex } from '../keys/key-index.ts'
import type { Action } from './action.ts'
import { keyText } from './hsm-key-actions.ts'

const LISTED_MAX = 20

/** A share names a user, and outlasts the account. Returns a function that adds these keys to the creation of a crypto user. */
export const withInheritedShares = (index: KeyIndex): ((creation: Action) => Action) => {
  const shares = index.hsmKeys.flatMap((key) =>
    [...new Set(key.versions.flatMap(({ record }) => (record === undefined ? [] : sharedWith(record))))].map(
      (username) => ({ key, username }),
    ),
  )
  const byUser = Map.groupBy(shares, ({ key, username }) => `${key.clusterId} ${username}`)
  return (creation) => {
    const { clusterId, targetUser, atMicros, detail } = creation
    const keys = (byUser.get(`${clusterId} ${targetUser}`) ?? [])
      .filter(({ key, username }) => sharedWith(keyAt(key, atMicros) ?? { shares: {} }).includes(username))
      .map(({ key }) => keyText(index, key.clusterId, key.handle))
    if (keys.length === 0) return creation
    const more = keys.length > LISTED_MAX ? ` and ${keys.length - LISTED_MAX} more` : ''
    return {
      ...creation,
      detail: `${detail}, inherits the shares of this name: ${keys.slice(0, LISTED_MAX).join(', ')}${more}`,
    }
  }
}
