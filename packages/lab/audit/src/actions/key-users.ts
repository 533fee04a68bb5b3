import { isKeyService } from '@hsmlab/domain/hsm'
import type { HsmAccounts } from '../keys/hsm-accounts.ts'
import type { HsmKey } from '../keys/hsm-key.ts'
import type { WatchHsms } from '../keys/hsm-keys.ts'
import type { Action } from './action.ts'
import { hsmUserActions } from './hsm-user-actions.ts'
import { restoredUsers } from './restored-users.ts'

const UNRECORDED =
  'Some quorum approvals were recorded without their key and their approvers. They are listed only by: hsmlab audit user'

/** Collects what the history of a key needs to know about users, while the key index reads the HSM logs. */
export interface KeyUsers {
  readonly watch: WatchHsms
  readonly accounts: HsmAccounts
  /** The quorum approvals for keys, and the changes to accounts. */
  readonly actions: () => ReadonlyArray<Action>
  /** Has a note if older approvals may concern one of `keys`. */
  readonly blindSpots: (keys: ReadonlyArray<HsmKey>) => ReadonlyArray<string>
}

export const keyUsers = (): KeyUsers => {
  const users = hsmUserActions(({ key, targetUser }) => key !== '' || targetUser !== undefined)
  const restored = restoredUsers()
  let unrecordedMicros = 0
  return {
    accounts: users.accounts,
    actions: () => [...users.actions(), ...restored.actions()],
    watch: (hsmId, fact, ref) => {
      const { event } = fact
      if (event.type === 'QuorumTokenApproved' && isKeyService(event.service) && event.key === undefined)
        unrecordedMicros = Math.max(unrecordedMicros, ref.atMicros)
      users.watch(hsmId, fact, ref)
      restored.watch(hsmId, fact, ref)
    },
    blindSpots: (keys) =>
      keys.some(({ record, made }) => record?.fixed.quorum !== undefined && (made?.atMicros ?? 0) < unrecordedMicros)
        ? [UNRECORDED]
        : [],
  }
}
