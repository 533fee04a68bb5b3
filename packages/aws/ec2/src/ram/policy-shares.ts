import { requestId } from '@hsmlab/aws-front'
import { utf8Bytes } from '@hsmlab/base'
import type { BackupId } from '@hsmlab/domain'
import { allBackups, backupArn, type ControlPlane, policyPrincipals, type ResourceShare } from '@hsmlab/domain/cluster'
import { arnOf } from '@hsmlab/policy'

/** A resource share. `ofPolicy` is set if the share stands for the resource policy of a backup. */
export type Share = ResourceShare & Readonly<{ ofPolicy?: Readonly<{ backupId: BackupId; isPromoted: boolean }> }>

/** The id depends only on the backup, so that the share needs no stored state. */
const shareIdOf = (backupId: BackupId): string =>
  requestId({ bytes: (length) => utf8Bytes(backupId.padStart(length).slice(-length)) })

/** AWS RAM creates a share for each backup that has a resource policy ("Working with shared backups"). */
export const policyShares = (plane: ControlPlane): ReadonlyArray<Share> =>
  allBackups(plane)
    .filter(({ state, policy }) => state === 'READY' && policy !== undefined)
    .map((backup) => {
      const { account, region, backupId, since, isPolicyPromoted = false } = backup
      return {
        account,
        region,
        shareArn: arnOf('ram', backup, `resource-share/${shareIdOf(backupId)}`),
        name: `Resource Share From Policy ${backupId}`,
        resourceArns: [backupArn(backup)],
        principals: policyPrincipals(backup),
        createdAt: since,
        changedAt: since,
        isDeleted: false,
        tags: [],
        ofPolicy: { backupId, isPromoted: isPolicyPromoted },
      }
    })
