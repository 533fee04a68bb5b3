import type { UnsupportedMembers } from '@hsmlab/aws-front'
import type { Operations } from './model.ts'

const TAGS = { TagSpecifications: 'this form of tags; Tags and AddTagsToResource work' }
const INSTANCE = { ...TAGS, AdditionalStorageVolumes: 'additional storage volumes' }
const IAM_LOGIN = { 'MasterUserAuthenticationType=iam-db-auth': 'IAM database authentication' }

/** The request members of RDS that hsmlab refuses by name. */
export const UNSUPPORTED: UnsupportedMembers<keyof Operations> = {
  code: 'InvalidParameterCombination',
  members: {
    CopyDBSnapshot: TAGS,
    CreateDBInstance: { ...INSTANCE, ...IAM_LOGIN },
    DescribeDBEngineVersions: { Filters: 'filters for this list; Engine and EngineVersion select versions' },
    ModifyDBInstance: { ...INSTANCE, ...IAM_LOGIN, 'RotateMasterUserPassword=true': 'passwords in Secrets Manager' },
    RestoreDBInstanceFromDBSnapshot: {
      ...INSTANCE,
      DBClusterSnapshotIdentifier: 'DB clusters',
      KmsKeyId: 'a change of the key in a restore; CopyDBSnapshot can change it',
    },
  },
}
