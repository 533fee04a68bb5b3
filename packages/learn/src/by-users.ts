import type { Action, Kind, What } from './action.ts'

/** What an AWS call brings about, at once or some time later. */
const RESULTS: Readonly<Record<string, ReadonlyArray<Kind>>> = {
  CreateCluster: ['ClusterStarted'],
  CreateHsm: ['BackupTaken', 'HsmCreated'],
  InitializeCluster: ['ClusterInitialized'],
  ModifyCluster: ['TypeChangeStarted', 'TypeChanged'],
  ConnectCustomKeyStore: ['StoreConnected'],
  DisconnectCustomKeyStore: ['StoreDisconnected'],
}
const NEEDS_CALL: ReadonlySet<Kind> = new Set(Object.values(RESULTS).flat())

const idOf = (what: What): string | undefined => {
  if ('hsmId' in what) return what.hsmId
  if ('storeId' in what) return what.storeId
  return 'clusterId' in what ? what.clusterId : undefined
}

/**
 * Leaves out the changes of clusters and key stores that no user asked for: those of scenarios, and what hsmlab does by itself, such
 * as daily backups and the replacement of an HSM. `actions` are in the order of time.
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
