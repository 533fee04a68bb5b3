import * as t from 'io-ts'
import { ClusterIdCodec } from '@hsmlab/domain'

const Nothing = t.strict({})
const OneCluster = t.strict({ clusterId: ClusterIdCodec })

/** The methods of the controller that the operator offers unchanged, for `hsmlab backup`. */
export const BACKUP_METHODS = {
  /** Takes a backup that begins after this call. */
  backUp: { params: OneCluster, result: t.strict({ backupId: t.string }) },
  /** The quotas of an account in a Region, and the length of a day for backups. */
  backupSettings: {
    params: Nothing,
    result: t.strict({ clustersMax: t.number, hsmsMax: t.number, dayMillis: t.number }),
  },
  /** Removes the minimum time from the transitions of a cluster that have already begun. */
  hurry: { params: OneCluster, result: Nothing },
} as const

const Addressed = t.strict({ clusterId: ClusterIdCodec, addresses: t.readonlyArray(t.string) })

/** The cluster `to` replaces `from`. `isDefault`: settings that name no cluster must get its id too. */
export const ClusterSuccession = t.strict({ from: Addressed, to: Addressed, isDefault: t.boolean })
export type ClusterSuccession = t.TypeOf<typeof ClusterSuccession>

export const RESTORE_METHODS = {
  /** Fails while another connection has the lock. The lock ends with its connection. */
  lockRestore: { lastsWhileConnected: true, params: Nothing, result: Nothing },
  /** Changes the client settings in the data folder, and returns the tools whose files have changed. */
  followCluster: { params: ClusterSuccession, result: t.strict({ tools: t.readonlyArray(t.string) }) },
} as const
