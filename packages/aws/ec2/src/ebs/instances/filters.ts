import { isoTime } from '@hsmlab/base'
import type { FilterValues } from '../../network/filters.ts'
import type { Ebs } from '../ebs.ts'
import { interfaceIdOf } from '../state/indexes.ts'
import type { Instance } from '../state/state.ts'
import { volumesOf } from './find-instance.ts'
import { instanceView, stateView } from './views.ts'

/** "DescribeInstances", Amazon EC2 API Reference: the filters that have a meaning without a machine. */
export const instanceFilters = ({ log }: Pick<Ebs, 'log'>): FilterValues<Instance> => {
  const view = (instance: Instance) => instanceView(log.state(), instance)
  const disks = ({ instanceId }: Instance) => volumesOf(log.state(), instanceId)
  return {
    architecture: (instance) => view(instance).Architecture ?? '',
    'availability-zone': ({ zone }) => zone,
    'block-device-mapping.attach-time': (instance) => disks(instance).map(({ attachment }) => isoTime(attachment.at)),
    'block-device-mapping.device-name': (instance) => disks(instance).map(({ attachment }) => attachment.device),
    'block-device-mapping.status': (instance) => disks(instance).map(() => 'attached'),
    'block-device-mapping.volume-id': (instance) => disks(instance).map(({ volume }) => volume.volumeId),
    'client-token': ({ token = '' }) => token,
    hypervisor: () => 'xen',
    'iam-instance-profile.arn': (instance) => view(instance).IamInstanceProfile?.Arn ?? [],
    'image-id': ({ imageId }) => imageId,
    'instance-id': ({ instanceId }) => instanceId,
    'instance-lifecycle': () => [],
    'instance-state-code': ({ state }) => String(stateView(state).Code),
    'instance-state-name': ({ state }) => state,
    'instance-type': ({ kind }) => kind,
    'instance.group-id': ({ groups }) => groups.map(({ id }) => id),
    'instance.group-name': ({ groups }) => groups.map(({ name }) => name),
    'ip-address': (instance) => view(instance).PublicIpAddress ?? [],
    'key-name': ({ settings }) => settings['KeyName'] ?? [],
    'launch-time': ({ at }) => isoTime(at),
    'monitoring-state': (instance) => view(instance).Monitoring?.State ?? '',
    'network-interface.network-interface-id': interfaceIdOf,
    'owner-id': ({ account }) => account,
    'private-dns-name': (instance) => view(instance).PrivateDnsName ?? '',
    'private-ip-address': ({ address }) => address,
    'reservation-id': ({ reservationId }) => reservationId,
    'root-device-name': (instance) => view(instance).RootDeviceName ?? '',
    'root-device-type': () => 'ebs',
    'state-reason-code': ({ reason }) => reason?.code ?? [],
    'subnet-id': ({ subnetId }) => subnetId,
    tenancy: (instance) => view(instance).Placement?.Tenancy ?? '',
    'virtualization-type': () => 'hvm',
    'vpc-id': ({ vpcId }) => vpcId,
  }
}
