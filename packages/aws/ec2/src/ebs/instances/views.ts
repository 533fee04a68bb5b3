import { toAwsTags } from '@hsmlab/aws-kit'
import type * as aws from '../../model.ts'
import { macAddressOf } from '../../network/network-interfaces.ts'
import { zoneIdOf } from '../../network/zones.ts'
import { interfaceIdOf } from '../state/indexes.ts'
import type { EbsState, Instance } from '../state/state.ts'
import { volumesOf } from './find-instance.ts'
import { optionsOf } from './options.ts'
import { profileOf } from './profile.ts'

/** "InstanceState", Amazon EC2 API Reference. */
const CODES = { pending: 0, running: 16, 'shutting-down': 32, terminated: 48, stopping: 64, stopped: 80 } as const
export const stateView = (name: keyof typeof CODES): aws.InstanceState => ({ Code: CODES[name], Name: name })

/** Instances of older releases have no root volume. */
export const rootDeviceOf = ({ settings }: Instance): string => settings['RootDeviceName'] ?? '/dev/xvda'

const dashed = (address: string): string => address.replaceAll('.', '-')

/** The private DNS name, such as `ip-172-31-0-5.ec2.internal`. */
const hostOf = ({ address, region }: Instance): string =>
  `ip-${dashed(address)}.${region === 'us-east-1' ? 'ec2' : `${region}.compute`}.internal`

/** A stopped instance keeps its Elastic IP address. Other public addresses are in TEST-NET-2 (RFC 5737), which is not routed. */
const associationOf = ({
  state,
  settings,
  address,
  account,
  region,
}: Instance): aws.InstanceNetworkInterfaceAssociation | undefined => {
  const elastic = state === 'terminated' ? undefined : settings['ElasticIp']
  if (!elastic && !(state === 'running' && settings['AssociatePublicIpAddress'] === 'true')) return undefined
  const PublicIp = elastic || `198.51.100.${address.split('.')[3]}`
  const domain = region === 'us-east-1' ? 'compute-1' : `${region}.compute`
  return {
    PublicIp,
    PublicDnsName: `ec2-${dashed(PublicIp)}.${domain}.amazonaws.com`,
    IpOwnerId: elastic ? account : 'amazon',
  }
}

export const attachmentIdOf = ({ instanceId }: Instance): string => instanceId.replace('i-', 'eni-attach-')

/** The one network interface of an instance. */
export const interfaceView = (instance: Instance): aws.InstanceNetworkInterface => {
  const { settings, groups } = instance
  const address = {
    PrivateIpAddress: instance.address,
    PrivateDnsName: hostOf(instance),
    Association: associationOf(instance),
  }
  return {
    ...address,
    NetworkInterfaceId: interfaceIdOf(instance),
    Attachment: {
      AttachmentId: attachmentIdOf(instance),
      AttachTime: instance.at,
      DeleteOnTermination: !('NetworkInterfaceId' in settings),
      DeviceIndex: 0,
      NetworkCardIndex: 0,
      Status: 'attached',
    },
    Description: '',
    Groups: groups.map(({ id, name }) => ({ GroupId: id, GroupName: name })),
    InterfaceType: 'interface',
    Ipv6Addresses: [],
    MacAddress: macAddressOf(interfaceIdOf(instance)),
    OwnerId: instance.account,
    PrivateIpAddresses: [{ ...address, Primary: true }],
    SourceDestCheck: settings['SourceDestCheck'] !== 'false',
    Status: 'in-use',
    SubnetId: instance.subnetId,
    VpcId: instance.vpcId,
  }
}

export const isArm = (kind: string): boolean => /^(a1|t4g|[a-z]+\d+g[a-z]*)\./.test(kind)

/** Members that have no meaning in hsmlab are omitted. There is no machine, so the addresses are not reachable. */
export const instanceView = (state: EbsState, instance: Instance): aws.Instance => {
  const { instanceId, settings, groups, reason } = instance
  const isGone = instance.state === 'terminated'
  const [options, association] = [optionsOf(settings), associationOf(instance)]
  return {
    ...options,
    InstanceId: instanceId,
    ImageId: instance.imageId,
    InstanceType: instance.kind,
    State: stateView(instance.state),
    StateTransitionReason: reason === undefined ? '' : reason.message,
    StateReason: reason && { Code: reason.code, Message: reason.message },
    AmiLaunchIndex: instance.index,
    Architecture: isArm(instance.kind) ? 'arm64' : 'x86_64',
    BlockDeviceMappings: volumesOf(state, instanceId).map(({ volume, attachment }) => ({
      DeviceName: attachment.device,
      Ebs: {
        VolumeId: volume.volumeId,
        Status: 'attached',
        AttachTime: attachment.at,
        DeleteOnTermination: attachment.endsWithInstance === true,
      },
    })),
    ClientToken: instance.token ?? '',
    EbsOptimized: settings['EbsOptimized'] === 'true',
    EnaSupport: true,
    Hypervisor: 'xen',
    IamInstanceProfile: isGone ? undefined : profileOf(settings),
    KeyName: settings['KeyName'],
    LaunchTime: instance.at,
    Monitoring: { State: settings['Monitoring'] === 'true' ? 'enabled' : 'disabled' },
    NetworkInterfaces: isGone ? [] : [interfaceView(instance)],
    Platform: settings['Platform'] as aws.Instance['Platform'],
    Placement: {
      ...options.Placement,
      AvailabilityZone: instance.zone,
      AvailabilityZoneId: zoneIdOf(instance.zone),
    },
    PrivateDnsName: isGone ? '' : hostOf(instance),
    PrivateIpAddress: isGone ? undefined : instance.address,
    ProductCodes: [],
    PublicDnsName: association?.PublicDnsName ?? '',
    PublicIpAddress: association?.PublicIp,
    RootDeviceName: rootDeviceOf(instance),
    RootDeviceType: 'ebs',
    SecurityGroups: isGone ? [] : groups.map(({ id, name }) => ({ GroupId: id, GroupName: name })),
    SourceDestCheck: settings['SourceDestCheck'] !== 'false',
    SubnetId: isGone ? undefined : instance.subnetId,
    Tags: toAwsTags(instance.tags),
    VirtualizationType: 'hvm',
    VpcId: isGone ? undefined : instance.vpcId,
  }
}
