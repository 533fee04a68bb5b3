import type { Action, Kind, ActionDetail } from './action.ts'

/** The actions that each AWS call causes, immediately or later. */
const RESULTS: Readonly<Record<string, ReadonlyArray<Kind>>> = {
  CreateCluster: ['ClusterStarted'],
  CreateHsm: ['BackupTaken', 'HsmCreated'],
  InitializeCluster: ['ClusterInitialized'],
  ModifyCluster: ['TypeChangeStarted', 'TypeChanged'],
  ConnectCustomKeyStore: ['StoreConnected'],
  DisconnectCustomKeyStore: ['StoreDisconnected'],
}
const NEEDS_CALL: ReadonlySet<Kind> = new Set(Object.values(RESULTS).flat())

const idOf = (what: ActionDetail): string | undefined => {
  if ('hsmId' in what) return what.hsmId
  if ('storeId' in what) return what.storeId
  return 'clusterId' in what ? what.clusterId : undefined
}

/**
 * Removes the cluster and key store changes that no user requested: changes by scenarios, and automatic changes such as daily backups and
 * HSM replacements. `actions` must be in chronological order.
 */
export const byUsers = (actions: ReadonlyArray<Action>): ReadonlyArray<Action> => {
  const awaited = new Set<string>()
  return actions.filter(({ what }) => {
    if (what._tag !== 'Asked') return !NEEDS_CALL.has(what._tag) || awaited.delete(`${what._tag} ${idOf(what)}`)
    for (const result of (RESULTS[what.operation] ?? []).flatMap((kind) => what.ids.map((id) => `${kind} ${id}`))) {
      if (what.isOwn) awaited.delete(result)
      else awaited.add(result)
    }
    return false
  })
}
