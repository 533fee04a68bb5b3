import type { HsmEvent } from '@hsmlab/domain/hsm'
import type { WatchHsms } from '../keys/hsm-keys.ts'
import type { Action } from './action.ts'

/** By username: the client's time of the account's last change, or `deleted`. */
type Accounts = Map<string, number | 'deleted'>

type HsmLineage = Readonly<{ clusterId: string; maskingKeyId: string }>

/** A command that changed one account, or the restore of all accounts in `backupId`. */
type AccountChange = HsmLineage &
  Pick<Action, 'atMicros' | 'reference' | 'through'> &
  Readonly<{ accounts: Accounts; backupId?: string }>

const changedBy = (event: HsmEvent): Accounts | undefined => {
  if (event.type === 'UserDeleted') return new Map([[event.username, 'deleted']])
  if (event.type === 'UserReplicated') return new Map([[event.user.username, event.user.changedAt ?? 0]])
  if (event.type !== 'UserCreated' && event.type !== 'PasswordChanged') return undefined
  return new Map([[event.username, event.changedAt ?? 0]])
}

/** Compares a restore with the accounts that were last recorded. A new HSM normally gets just these, which is no action. */
const undoneBy = (
  { accounts, backupId, maskingKeyId: _id, ...place }: AccountChange,
  known: Accounts,
): ReadonlyArray<Action> =>
  [...known].flatMap(([username, before]) => {
    const restored = accounts.get(username) ?? 'deleted'
    // A newer account in the backup means that the record of its change cannot be read.
    const isNewer = restored !== 'deleted' && before !== 'deleted' && restored > before
    if (restored === before || isNewer) return []
    const password = before === 'deleted' ? '' : ', with the password in that backup'
    const description =
      restored === 'deleted'
        ? { what: 'restored a backup', detail: `${backupId}, which lacks the user ${username}` }
        : { what: 'restored a user', detail: `${username}, from ${backupId}${password}` }
    return { ...place, kind: 'change', key: '', by: '', ...description, targetUser: username, count: 1 }
  })

const actionsOf = (changes: ReadonlyArray<AccountChange>): ReadonlyArray<Action> => {
  const byCluster = new Map<string, Accounts>()
  /** The accounts of the first cluster with each masking key. A clone's first HSM is compared with them. */
  const originals = new Map<string, Accounts>()
  return changes
    .toSorted((a, b) => a.atMicros - b.atMicros)
    .flatMap((change) => {
      const { clusterId, maskingKeyId, accounts, backupId } = change
      const known = byCluster.getOrInsertComputed(clusterId, () => new Map(originals.get(maskingKeyId)))
      originals.getOrInsert(maskingKeyId, known)
      const actions = backupId === undefined ? [] : undoneBy(change, known)
      if (backupId !== undefined) for (const username of known.keys()) known.set(username, 'deleted')
      for (const [username, account] of accounts) known.set(username, account)
      return actions
    })
}

/** Collects the restores that undid the creation, the deletion or the password change of a user. */
export const restoredUsers = (): Readonly<{ watch: WatchHsms; actions: () => ReadonlyArray<Action> }> => {
  const hsms = new Map<string, { clusterId: string; maskingKeyId: string; accounts: Accounts }>()
  const changes: AccountChange[] = []
  return {
    watch: (through, { event }, { atMicros, reference }) => {
      if (event.type === 'HsmProvisioned')
        hsms.set(through, { clusterId: event.clusterId, maskingKeyId: '', accounts: new Map() })
      const hsm = hsms.get(through)
      if (hsm === undefined) return
      if (event.type === 'HsmInitialized' || event.type === 'BackupRestoreStarted')
        hsm.maskingKeyId = event.maskingKeyId
      if (event.type === 'UserRestored') hsm.accounts.set(event.username, event.changedAt ?? 0)
      if (reference === undefined) return
      if (event.type === 'BackupRestoreFinished')
        changes.push({ ...hsm, atMicros, reference, through, backupId: event.backupId })
      const accounts = changedBy(event)
      if (accounts !== undefined) changes.push({ ...hsm, atMicros, reference, through, accounts })
    },
    actions: () => actionsOf(changes),
  }
}
