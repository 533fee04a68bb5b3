import * as E from 'fp-ts/lib/Either.js'
import { type Outcome, refuse } from '@hsmlab/aws-front'
import { invalidCombination, VALID } from '../refusals.ts'
import { checkPresent } from '../resources/settings.ts'

/** Settings that are only echoed in descriptions, with AWS's defaults. They have no effect on a single machine. */
export const ECHOED_DEFAULTS = {
  AutoMinorVersionUpgrade: true,
  AvailabilityZone: undefined,
  CACertificateIdentifier: 'rds-ca-rsa2048-g1',
  CopyTagsToSnapshot: false,
  DedicatedLogVolume: false,
  DeletionProtection: false,
  EnableCloudwatchLogsExports: undefined,
  EnablePerformanceInsights: undefined,
  EngineLifecycleSupport: 'open-source-rds-extended-support',
  Iops: undefined,
  LicenseModel: 'postgresql-license',
  MaxAllocatedStorage: undefined,
  MonitoringInterval: 0,
  MultiAZ: false,
  NetworkType: 'IPV4',
  PreferredBackupWindow: '03:00-03:30',
  PreferredMaintenanceWindow: 'sun:04:00-sun:04:30',
  PubliclyAccessible: false,
  StorageThroughput: undefined,
  StorageType: 'gp2',
  VpcSecurityGroupIds: undefined,
} as const

/** AWS features that hsmlab lacks. They are refused, because accepting them would mislead the caller. */
const ABSENT: Readonly<Record<string, string>> = {
  CustomIamInstanceProfile: 'RDS Custom',
  DBClusterIdentifier: 'DB clusters',
  Domain: 'Kerberos authentication',
  DomainFqdn: 'Kerberos authentication',
  EnableIAMDatabaseAuthentication: 'IAM database authentication',
  ManageMasterUserPassword: 'passwords in Secrets Manager: give MasterUserPassword',
}

/** Refuses a request for a feature that hsmlab lacks. `major` is the instance's major version, if known. */
export const checkOffered = (input: Readonly<Record<string, unknown>>, major: string | undefined): Outcome<void> => {
  if (input['TdeCredentialArn'] !== undefined || input['TdeCredentialPassword'] !== undefined) {
    return invalidCombination(
      'TDE credentials were for Oracle with CloudHSM Classic, which AWS has ended. Encrypt the storage: StorageEncrypted and KmsKeyId, with a key in a CloudHSM key store.',
    )
  }
  const present = checkPresent(ABSENT, input)
  if (E.isLeft(present)) return present
  const { DBParameterGroupName: parameters, OptionGroupName: options } = input as Readonly<Record<string, string>>
  const isDefault = (name: string | undefined, separator: string): boolean =>
    name === undefined || (major === undefined ? name.startsWith('default') : name === `default${separator}${major}`)
  if (!isDefault(parameters, '.postgres')) {
    return refuse('DBParameterGroupNotFound', `DBParameterGroup not found: ${parameters}`, 404)
  }
  return isDefault(options, ':postgres-')
    ? VALID
    : refuse('OptionGroupNotFoundFault', `Specified OptionGroupName: ${options} not found.`, 404)
}
