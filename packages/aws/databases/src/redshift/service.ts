import { type Service, service } from '@hsmlab/aws-front'
import { clusterRows } from './cluster-rows.ts'
import { createCluster } from './create-rows.ts'
import { groupRows } from './group-rows.ts'
import { HSM_ROWS } from './hsm-rows.ts'
import { MODEL, type Operations } from './model.ts'
import { modifyCluster } from './modify-rows.ts'
import { restoreCluster } from './restore-rows.ts'
import type { Redshift } from './rows.ts'
import { snapshotRows } from './snapshot-rows.ts'
import { tagRows } from './tag-rows.ts'

/** Amazon Redshift, with one row for each supported operation. */
export const redshiftService = (redshift: Redshift): Service =>
  service<Operations>(
    MODEL,
    {
      CreateCluster: createCluster(redshift),
      ModifyCluster: modifyCluster(redshift),
      RestoreFromClusterSnapshot: restoreCluster(redshift),
      ...clusterRows(redshift),
      ...snapshotRows(redshift),
      ...groupRows(redshift),
      ...tagRows(redshift),
      ...HSM_ROWS,
    },
    {
      invalid: 'InvalidParameterValue',
      denied: 'AccessDenied',
      roleMembers: ['IamRoles', 'DefaultIamRoleArn'],
      offers:
        'It has clusters with their snapshots and subnet groups: docs/aws/databases.md. Leave out parameter groups, schedules and logging.',
    },
  )
