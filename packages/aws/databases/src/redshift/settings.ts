import { type Outcome, refuse } from '@hsmlab/aws-front'
import { allValid, ifGiven, invalidValue, VALID } from '../refusals.ts'
import { checkPresent } from '../resources/settings.ts'
import type { Instance } from '../state/state.ts'
import { checkKeptDays } from './checks.ts'
import { NO_HSM } from './hsm-rows.ts'
import type { Input } from './rows.ts'

/** Settings that are only echoed in descriptions, with AWS's defaults. They have no effect on a single machine. */
export const ECHOED_DEFAULTS = {
  AllowVersionUpgrade: true,
  AvailabilityZone: undefined as string | undefined,
  AvailabilityZoneRelocation: false,
  DefaultIamRoleArn: undefined as string | undefined,
  EnhancedVpcRouting: false,
  IamRoles: [] as ReadonlyArray<string>,
  IpAddressType: 'ipv4',
  MaintenanceTrackName: 'current',
  ManualSnapshotRetentionPeriod: -1,
  MultiAZ: false,
  NumberOfNodes: 1,
  PreferredMaintenanceWindow: 'sun:04:00-sun:04:30',
  PubliclyAccessible: false,
  VpcSecurityGroupIds: [] as ReadonlyArray<string>,
}

/** The settings of a cluster or a snapshot. */
export const settingsOf = ({
  shown,
  region,
}: Pick<Instance, 'region' | 'shown'>): Readonly<typeof ECHOED_DEFAULTS> => ({
  ...ECHOED_DEFAULTS,
  AvailabilityZone: `${region}a`,
  ...shown,
})

export const CLUSTER_VERSION = '1.0'
export const PARAMETER_GROUP = 'default.redshift-2.0'

/** AWS features that hsmlab lacks. They are refused, because accepting them would mislead the caller. */
const ABSENT: Readonly<Record<string, string>> = {
  ClusterSecurityGroups: 'security groups of EC2-Classic: give VpcSecurityGroupIds',
  ElasticIp: 'Elastic IP addresses',
  LoadSampleData: 'sample data',
  ManageMasterPassword: 'passwords in Secrets Manager: give MasterUserPassword',
  RedshiftIdcApplicationArn: 'IAM Identity Center',
  SnapshotScheduleIdentifier: 'snapshot schedules',
}

/** Validates the parameters that CreateCluster, ModifyCluster and RestoreFromClusterSnapshot have in common. */
export const checkOffered = (input: Input<'ModifyCluster'>): Outcome<void> =>
  allValid(
    ifGiven(input.HsmClientCertificateIdentifier ?? input.HsmConfigurationIdentifier, () => NO_HSM),
    checkPresent(ABSENT, input),
    checkKeptDays(input.ManualSnapshotRetentionPeriod),
    ifGiven(input.ClusterVersion, (version) =>
      version === CLUSTER_VERSION
        ? VALID
        : invalidValue(`Invalid cluster version: ${version}. Valid choices: ${CLUSTER_VERSION}.`),
    ),
    ifGiven(input.ClusterParameterGroupName, (name) =>
      /^default\.redshift-[12]\.0$/.test(name)
        ? VALID
        : refuse(
            'ClusterParameterGroupNotFound',
            `ClusterParameterGroup not found: ${name}. hsmlab has ${PARAMETER_GROUP}.`,
            404,
          ),
    ),
  )
