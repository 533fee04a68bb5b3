import { awsCommand, isoTime } from '@hsmlab/base'
import type { ControllerRefusal } from '@hsmlab/controller'
import type { HsmReference, Subnet } from '@hsmlab/domain/cluster'
import { type AwsError, awsError, explained } from '@hsmlab/aws-front'

const invalid = (message: string): AwsError => awsError('CloudHsmInvalidRequestException', message)

const INTERNAL =
  'The service could not record the request (for the cause: hsmlab status). Whether it took effect is ' +
  'not known; describe the cluster.'

const known = (subnets: ReadonlyArray<Subnet>): string =>
  subnets.length === 0
    ? `Create a subnet, and use its id: ${awsCommand('ec2 create-subnet --vpc-id VPC --cidr-block CIDR')}`
    : `Use one of: ${subnets.map((s) => `${s.subnetId} (${s.availabilityZone})`).join(', ')}.`

const named = ({ by, value }: HsmReference): string => {
  if (by === 'HsmId') return value
  return by === 'EniId' ? `with network interface ${value}` : `with IP address ${value}`
}

/** ISO 8601. */
const date = (micros: number): string => isoTime(micros).slice(0, 10)

/**
 * Converts a refusal of the controller to an AWS error. The messages for an unknown subnet and for a second CreateHsm before
 * activation are AWS's own. The rest are ours, with the exception types of the API Reference.
 */
export const describeRefusal = (refusal: ControllerRefusal): AwsError => {
  switch (refusal._tag) {
    case 'ControllerUnavailable':
      return awsError('CloudHsmInternalFailureException', INTERNAL)
    case 'IdTaken':
    case 'LaneTaken':
      return awsError('CloudHsmInternalFailureException', 'The service could not draw an unused identifier. Try again.')

    case 'ZoneWithoutHsmNode': {
      const { availabilityZone: zone, why } = refusal
      if (why !== undefined)
        return awsError('CloudHsmInternalFailureException', `The HSM node of ${zone} did not start. ${why}`)
      const option = `hsmlab up --nats URL --region HOME_REGION --region ${zone.slice(0, -1)}`
      return invalid(
        `No HSM node runs in ${zone}. Where services are processes, name the Region at the start: ${option}. Docker compose has only three zones of its home Region, which HSMLAB_REGION sets. A plain hsmlab up has all zones.`,
      )
    }

    case 'BackupNotFound':
      return awsError('CloudHsmResourceNotFoundException', `Backup ${refusal.backupId} was not found.`)
    case 'BackupAccessDenied':
      return awsError('CloudHsmAccessDeniedException', `You are not authorized to use backup ${refusal.backupId}.`)
    case 'BackupDamaged':
      return awsError('CloudHsmServiceException', `Backup ${refusal.backupId} is damaged and cannot be restored.`)
    case 'DestinationIsSource':
      return invalid(`The backup is in ${refusal.region} already. Choose another destination Region.`)
    case 'PartitionsDiffer':
      return invalid(`A backup in ${refusal.region} cannot be copied to ${refusal.destinationRegion}.`)
    case 'TagLimitExceeded':
      return awsError('CloudHsmResourceLimitExceededException', `A resource can have at most ${refusal.limit} tags.`)
    case 'ResourcePolicyInvalid':
      return invalid(`The resource policy is not valid. ${refusal.why}`)
    case 'ResourcePolicyNotFound':
      return awsError('CloudHsmResourceNotFoundException', `Backup ${refusal.backupId} has no resource policy.`)
    case 'BackupStateForbids':
      return invalid(
        `Backup ${refusal.backupId} is in state ${refusal.state}, in which ${refusal.operation} is not possible.`,
      )
    case 'BackupIncompatible': {
      const { backupId, from, to } = refusal
      return invalid(
        `Backup ${backupId} of an ${from.hsmType} cluster in ${from.mode} mode cannot be restored to an ${to.hsmType} cluster in ${to.mode} mode.`,
      )
    }

    case 'ClusterNotFound':
      return awsError('CloudHsmResourceNotFoundException', `Cluster ${refusal.clusterId} was not found.`)
    case 'HsmNotFound': {
      const { which, clusterId } = refusal
      return awsError('CloudHsmResourceNotFoundException', `HSM ${named(which)} was not found in cluster ${clusterId}.`)
    }

    case 'ClusterLimitExceeded':
      return invalid(`The limit of ${refusal.limit} clusters in this Region and account is reached.`)
    case 'HsmLimitExceeded':
      return invalid(`The limit of ${refusal.limit} HSMs in this Region and account is reached.`)
    case 'ClusterHsmLimitExceeded':
      return invalid(`The limit of ${refusal.limit} HSMs in cluster ${refusal.clusterId} is reached.`)

    case 'HsmTypeUnknown':
      return invalid(`The HSM type ${refusal.hsmType} does not exist. HSM types: ${refusal.known.join(', ')}.`)
    case 'HsmTypeRetired':
      return invalid(`New clusters of HSM type ${refusal.hsmType} can no longer be created.`)
    case 'ModeRequired':
      return invalid(`Mode is required for HSM type ${refusal.hsmType}: FIPS or NON_FIPS.`)
    case 'ModeUnsupported':
      return invalid(`HSM type ${refusal.hsmType} does not support mode ${refusal.mode}.`)
    case 'NetworkTypeUnsupported':
      return invalid(`HSM type ${refusal.hsmType} does not support network type ${refusal.networkType}.`)
    case 'SubnetNotFound':
      return explained(
        awsError('CloudHsmResourceNotFoundException', `The subnet ID '${refusal.subnetId}' does not exist`),
        `The subnet ${refusal.subnetId} does not exist.`,
        known(refusal.known),
      )
    case 'SubnetOfOtherVpc':
      return invalid(`The subnets of a cluster have to be in one VPC; ${refusal.subnetId} is not in ${refusal.vpcId}.`)
    case 'SubnetsShareZone':
      return invalid(
        `A cluster can have one subnet in an Availability Zone; ${refusal.availabilityZone} is named twice.`,
      )

    case 'ClusterNotActivated':
      return invalid(`Cluster '${refusal.clusterId}' already contains an HSM but has not yet been fully activated`)
    case 'ClusterStateForbids':
      return invalid(
        `Cluster ${refusal.clusterId} is in state ${refusal.state}, in which ${refusal.operation} is not possible.`,
      )
    case 'ZoneNotInCluster':
      return invalid(`Cluster ${refusal.clusterId} has no subnet in Availability Zone ${refusal.availabilityZone}.`)
    case 'AddressOutsideSubnet':
      return invalid(
        `The IP address ${refusal.ipAddress} is not one that subnet ${refusal.subnetId} (${refusal.cidr}) can give.`,
      )
    case 'AddressInUse':
      return invalid(`The IP address ${refusal.ipAddress} is in use in subnet ${refusal.subnetId}.`)
    case 'SubnetFull':
      return invalid(`There are no free IP addresses in subnet ${refusal.subnetId}.`)
    case 'BackupMissing':
      return invalid(`Cluster ${refusal.clusterId} has no HSM and no backup from which a new HSM could be restored.`)
    case 'ClusterHasNoHsm':
      return invalid(`Cluster ${refusal.clusterId} has no active HSM. Create one before you initialize the cluster.`)
    case 'ClusterHasHsms':
      return invalid(`Cluster ${refusal.clusterId} contains ${refusal.count} HSM(s). Delete them before the cluster.`)
    case 'HsmTypeChangeUnsupported':
      return invalid(`The HSM type of a cluster cannot be changed from ${refusal.from} to ${refusal.to}.`)
    case 'HsmTypeRollbackExpired':
      return invalid(
        `Cluster ${refusal.clusterId} can no longer be rolled back to ${refusal.hsmType}: more than 24 hours have passed.`,
      )
    case 'HsmTypeRollbackImpossible': {
      const { clusterId, hsmType, backupId } = refusal
      const which = backupId === undefined ? 'There is no backup' : `The backup ${backupId} is not available`
      return invalid(
        `Cluster ${clusterId} cannot be rolled back to ${hsmType}. ${which} of its HSMs from before the change.`,
      )
    }
    case 'HsmCountForbids':
      return invalid(
        `Cluster ${refusal.clusterId} contains ${refusal.count} HSMs. Its HSM type can be changed with at most ${refusal.limit}.`,
      )
    case 'ClusterUnused':
      return invalid(
        `No client has connected to cluster ${refusal.clusterId} in the past ${refusal.days} days. Connect one before you change its HSM type.`,
      )
    case 'HsmStateForbids':
      return invalid(`HSM ${refusal.hsmId} is in state ${refusal.state}.`)

    case 'CertificateMalformed':
      return invalid(
        `${refusal.role} is not a PEM encoded X.509 certificate${refusal.found === undefined ? '' : `: it is ${refusal.found}`}.`,
      )
    case 'CertificateTooLarge':
      return invalid(`${refusal.role} is larger than ${refusal.limit} bytes.`)
    case 'CertificateCount':
      return invalid(`${refusal.role} contains ${refusal.count} certificates; at most ${refusal.limit} are allowed.`)
    case 'CertificateKeyMismatch':
      return invalid('SignedCert was not issued for the cluster CSR: its public key is another.')
    case 'CertificateNotIssuedByNext':
      return invalid(`The certificate "${refusal.subject}" was not issued by the next certificate of TrustAnchor.`)
    case 'TrustAnchorNotSelfSigned':
      return invalid(`TrustAnchor must end with a self-signed certificate; "${refusal.subject}" is not.`)
    case 'IntermediateSelfSigned':
      return invalid(`Only the last certificate of TrustAnchor can be self-signed; "${refusal.subject}" is too.`)
    case 'CertificateExpired':
      return invalid(`The certificate "${refusal.subject}" expired on ${date(refusal.notAfterMicros)}.`)
    case 'CertificateNotYetValid':
      return invalid(`The certificate "${refusal.subject}" is not valid before ${date(refusal.notBeforeMicros)}.`)
    case 'CertificateKeyUnsupported':
      return invalid(
        `The key of "${refusal.subject}" (${refusal.key}) is not supported. Supported: RSA 2048, 3072, 4096; ECDSA prime256v1, secp384r1, secp521r1.`,
      )
    case 'CertificateSignatureUnsupported':
      return invalid(
        `The signature algorithm of "${refusal.subject}" (${refusal.algorithm}) is not supported. Supported: RSA PKCS#1 v1.5, RSA-PSS and ECDSA with SHA-224, SHA-256, SHA-384 or SHA-512.`,
      )
    case 'BasicConstraintsMissing':
      return invalid(`The certificate "${refusal.subject}" has extensions, but not Basic Constraints.`)
    case 'NotACertificationAuthority':
      return invalid(`The certificate "${refusal.subject}" is not that of a certification authority.`)
    case 'PathTooLong':
      return invalid(`The path length constraint of "${refusal.subject}" does not allow this chain.`)
    case 'ExtensionConflict':
      return invalid(`The extension ${refusal.extension} of "${refusal.subject}" does not allow its use here.`)
  }
}
