import { toAwsTags } from '@hsmlab/aws-kit'
import { type Cluster, type Hsm, hsmsOf, rollbackExpiration, stateOf, typeOfHsm } from '@hsmlab/domain/cluster'
import type { Certificates, Cluster as AwsCluster, Hsm as AwsHsm } from './model.ts'

export const INITIALIZING = 'Cluster is initializing. State will change to INITIALIZED upon completion.'
const DELETING = 'The cluster is being deleted.'

const messageOf = ({ phase, source, stateMessage }: Cluster): string | undefined => {
  if (phase === 'INITIALIZE_IN_PROGRESS' && source === undefined) return INITIALIZING
  return phase === 'DELETE_IN_PROGRESS' ? DELETING : stateMessage
}

/**
 * Before initialization, a cluster shows the certificates of its first HSM once that HSM is up, so that its identity can be verified. After
 * initialization it shows the cluster certificate. A cluster restored from a backup shows that certificate from the start.
 */
const certificatesOf = ({ phase, source, identity, certificate, hsms }: Cluster): Certificates => {
  if (phase === 'INITIALIZED' || phase === 'ACTIVE' || source !== undefined) {
    return certificate === undefined ? {} : { ClusterCertificate: certificate }
  }
  const first = identity && hsms[identity.hsmId]
  if (identity === undefined || first?.state === 'CREATE_IN_PROGRESS' || first?.creationFailed === true) return {}
  const { clusterCsr, hsmCertificate, awsHardwareCertificate, manufacturerHardwareCertificate } = identity.certificates
  return {
    ClusterCsr: clusterCsr,
    HsmCertificate: hsmCertificate,
    AwsHardwareCertificate: awsHardwareCertificate,
    ManufacturerHardwareCertificate: manufacturerHardwareCertificate,
  }
}

/** API Reference: Hsm. */
export const describeHsm = (cluster: Cluster, hsm: Hsm): AwsHsm => ({
  AvailabilityZone: hsm.place.availabilityZone,
  ClusterId: cluster.clusterId,
  SubnetId: hsm.place.subnetId,
  EniId: hsm.place.eniId,
  EniIp: hsm.place.eniIp,
  EniIpV6: hsm.place.eniIpV6,
  HsmId: hsm.hsmId,
  HsmType: typeOfHsm(cluster, hsm),
  State: hsm.state,
  StateMessage: hsm.stateMessage,
})

/** API Reference: Cluster. */
export const describeCluster = (cluster: Cluster, showsTransitions: boolean): AwsCluster => ({
  BackupPolicy: 'DEFAULT',
  BackupRetentionPolicy: { Type: 'DAYS', Value: String(cluster.backupRetentionDays) },
  Certificates: certificatesOf(cluster),
  ClusterId: cluster.clusterId,
  CreateTimestamp: cluster.createdAt,
  HsmType: cluster.hsmType,
  HsmTypeRollbackExpiration: cluster.typeChange === undefined ? undefined : rollbackExpiration(cluster.typeChange),
  Hsms: hsmsOf(cluster).map((hsm) => describeHsm(cluster, hsm)),
  Mode: cluster.mode,
  NetworkType: cluster.networkType,
  SecurityGroup: cluster.securityGroup,
  SourceBackupId: cluster.source?.backupId,
  State: stateOf(cluster, showsTransitions),
  StateMessage: messageOf(cluster),
  SubnetMapping: Object.fromEntries(cluster.subnets.map((subnet) => [subnet.availabilityZone, subnet.subnetId])),
  TagList: toAwsTags(cluster.tags),
  VpcId: cluster.vpcId,
})

/** The response of most cluster operations. */
export const withCluster =
  ({ showsTransitions }: Readonly<{ showsTransitions: boolean }>) =>
  (cluster: Cluster): Readonly<{ Cluster: AwsCluster }> => ({ Cluster: describeCluster(cluster, showsTransitions) })
