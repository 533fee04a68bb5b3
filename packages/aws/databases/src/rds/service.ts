import { type Service, service } from '@hsmlab/aws-front'
import { choiceRows } from './choice-rows.ts'
import { copyDbSnapshot } from './copy-rows.ts'
import { createInstance } from './create-rows.ts'
import { deleteInstance } from './delete-rows.ts'
import { describeInstances } from './describe-rows.ts'
import { groupRows } from './group-rows.ts'
import { MODEL, type Operations } from './model.ts'
import { modifyInstance } from './modify-rows.ts'
import { powerRows } from './power-rows.ts'
import { restoreInstance } from './restore-rows.ts'
import type { Rds } from './rows.ts'
import { snapshotRows } from './snapshot-rows.ts'
import { tagRows } from './tag-rows.ts'
import { UNSUPPORTED } from './unsupported.ts'

/** Amazon RDS, with one row for each supported operation. */
export const rdsService = (rds: Rds): Service =>
  service<Operations>(
    MODEL,
    {
      CreateDBInstance: createInstance(rds),
      DescribeDBInstances: describeInstances(rds),
      DeleteDBInstance: deleteInstance(rds),
      ModifyDBInstance: modifyInstance(rds),
      CopyDBSnapshot: copyDbSnapshot(rds),
      RestoreDBInstanceFromDBSnapshot: restoreInstance(rds),
      ...powerRows(rds),
      ...snapshotRows(rds),
      ...groupRows(rds),
      ...tagRows(rds),
      ...choiceRows(rds),
    },
    {
      invalid: 'InvalidParameterValue',
      denied: 'AccessDenied',
      unsupported: UNSUPPORTED,
      roleMembers: ['MonitoringRoleArn', 'DomainIAMRoleName'],
      offers:
        'It has PostgreSQL instances with their snapshots and subnet groups: docs/aws/databases.md. Leave out parameter groups, option groups and replicas, and use an instance in place of an Aurora cluster.',
    },
  )
