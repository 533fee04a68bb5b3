import { toAwsTags } from '@hsmlab/aws-kit'
import type * as aws from '../../model.ts'
import { zoneIdOf } from '../../network/zones.ts'
import type { Seal } from '../state/events.ts'
import type { Attachment, Volume } from '../state/state.ts'

/** Volumes as the EC2 API describes them. */

export const sealView = (seal: Seal | undefined) =>
  seal === undefined
    ? ({ Encrypted: false } as const)
    : ({ Encrypted: true, KmsKeyId: seal.keyArn, SseType: 'sse-kms' } as const)

export const attachmentView = (
  volumeId: string,
  { instanceId, device, at, endsWithInstance }: Attachment,
  state: 'attaching' | 'attached' | 'detaching' = 'attached',
): aws.VolumeAttachment => ({
  VolumeId: volumeId,
  InstanceId: instanceId,
  Device: device,
  State: state,
  AttachTime: at,
  DeleteOnTermination: endsWithInstance === true,
})

export const statusOf = ({ attachments }: Volume): 'in-use' | 'available' =>
  attachments.length > 0 ? 'in-use' : 'available'

type VolumeSettings = Omit<Volume, 'blocks' | 'attachments' | 'at'>

/** A volume as CreateVolume returns it. */
export const createdView = (volume: VolumeSettings, at: number): aws.Volume => ({
  VolumeId: volume.volumeId,
  Size: volume.size,
  SnapshotId: volume.snapshotId ?? '',
  AvailabilityZone: volume.zone,
  AvailabilityZoneId: zoneIdOf(volume.zone),
  State: 'creating',
  CreateTime: at,
  Attachments: [],
  VolumeType: volume.kind as aws.Volume['VolumeType'],
  Iops: volume.iops,
  Throughput: volume.throughput,
  MultiAttachEnabled: volume.isShared === true,
  Tags: toAwsTags(volume.tags),
  ...sealView(volume.seal),
})

export const volumeView = (volume: Volume): aws.Volume => ({
  ...createdView(volume, volume.at),
  State: statusOf(volume),
  Attachments: volume.attachments.map((attachment) => attachmentView(volume.volumeId, attachment)),
})

/** Modifications complete immediately. */
export const modificationView = ({
  volumeId,
  size,
  kind,
  iops,
  throughput,
  isShared,
  modification,
}: Volume): aws.VolumeModification => ({
  VolumeId: volumeId,
  ModificationState: 'completed',
  Progress: 100,
  TargetSize: size,
  TargetVolumeType: kind as aws.Volume['VolumeType'],
  TargetIops: iops,
  TargetThroughput: throughput,
  TargetMultiAttachEnabled: isShared === true,
  OriginalSize: modification?.before.size,
  OriginalVolumeType: modification?.before.kind as aws.Volume['VolumeType'],
  OriginalIops: modification?.before.iops,
  OriginalThroughput: modification?.before.throughput,
  OriginalMultiAttachEnabled: modification?.before.isShared === true,
  StartTime: modification?.at,
  EndTime: modification?.at,
})
