import * as E from 'fp-ts/lib/Either.js'
import { type Call, type Outcome, refuse } from '@hsmlab/aws-front'
import { askAbout } from '../asks.ts'
import { change, decided, type Ebs, type Rows } from '../ebs.ts'
import { findInstance, volumesOf } from '../instances/find-instance.ts'
import { filesFailed, incorrectState, invalid } from '../refusals.ts'
import type { EbsEventOf, HostKey } from '../state/events.ts'
import type { Attachment, EbsState, Instance, Volume } from '../state/state.ts'
import { checkDevice, findVolume } from './find-volume.ts'
import { attachmentView } from './views.ts'

/** "Instance volume limits": current instance types allow 28 attachments, and the network interface uses one. */
const ATTACHMENTS_MAX = 27
/** "You can attach the volume to up to 16 instances". */
const SHARED_MAX = 16

/** Checks that a volume can be attached to an instance as this device. */
const checkPlaces = (state: EbsState, volume: Volume, instance: Instance, device: string): Outcome<void> => {
  const { volumeId, zone, attachments, isShared = false } = volume
  const { instanceId } = instance
  if (instance.state === 'terminated') return incorrectState(`Instance '${instanceId}' is not 'running'.`)
  if (zone !== instance.zone) {
    return refuse(
      'InvalidVolume.ZoneMismatch',
      `The volume '${volumeId}' is not in the same availability zone as instance '${instanceId}'`,
    )
  }
  const isAttached = attachments.some((one) => one.instanceId === instanceId)
  if (isAttached || (attachments.length > 0 && !isShared)) {
    return refuse('VolumeInUse', `${volumeId} is already attached to an instance`)
  }
  if (attachments.length >= SHARED_MAX) {
    return refuse('AttachmentLimitExceeded', `A volume is attached to at most ${SHARED_MAX} instances.`)
  }
  const others = volumesOf(state, instanceId)
  if (others.length >= ATTACHMENTS_MAX) {
    return refuse(
      'AttachmentLimitExceeded',
      `Volume attachment limit exceeded: an instance has at most ${ATTACHMENTS_MAX} volumes.`,
    )
  }
  return others.some(({ attachment }) => attachment.device === device)
    ? invalid(`Invalid value '${device}' for unixDevice. Attachment point ${device} is already in use`)
    : E.right(undefined)
}

/** Gives the data key of a volume to the host of an instance. If KMS refuses, the error includes its message. */
export const lendKey = async (ebs: Ebs, volume: Volume, instanceId: string, call: Call): Promise<Outcome<HostKey>> => {
  if (volume.seal === undefined) return E.right({})
  const lent = await ebs.kms.lend(volume.seal, instanceId, call)
  if (E.isLeft(lent)) return lent
  const { dataKey, grantId } = lent.right
  const kept = await ebs.hosts.keep(volume.volumeId, dataKey)
  if (E.isRight(kept)) return E.right({ hostKey: kept.right, grantId })
  await ebs.kms.retire(volume.seal.keyArn, grantId, call.caller.accountRegion, call.requestId)
  return filesFailed(kept.left)
}

/** Discards a host's data key, and retires its grant. */
export const takeKeyBack = async (
  ebs: Ebs,
  { seal }: Volume,
  { hostKey, grantId }: HostKey,
  call: Call,
): Promise<void> => {
  if (seal === undefined || hostKey === undefined) return
  ebs.hosts.forget([hostKey])
  await ebs.sweep([hostKey])
  if (grantId !== undefined) await ebs.kms.retire(seal.keyArn, grantId, call.caller.accountRegion, call.requestId)
}

type AttachRequest = Omit<EbsEventOf<'VolumeAttached'>, 'type' | 'hostKey' | 'grantId'>

/** Attaches a volume. The host of a stopped instance gets the data key only when the instance starts. */
export const attach = async (ebs: Ebs, request: AttachRequest, call: Call): Promise<Outcome<void>> => {
  const { volumeId, instanceId, device } = request
  const { accountRegion } = call.caller
  const find = (state: EbsState): Outcome<Readonly<{ volume: Volume; instance: Instance }>> => {
    const volume = findVolume(ebs, state, accountRegion, volumeId)
    if (E.isLeft(volume)) return volume
    const instance = findInstance(state, accountRegion, instanceId)
    if (E.isLeft(instance)) return instance
    const checked = checkPlaces(state, volume.right, instance.right, device)
    return E.isLeft(checked) ? checked : E.right({ volume: volume.right, instance: instance.right })
  }
  const found = find(ebs.log.state())
  if (E.isLeft(found)) return found
  const { volume, instance } = found.right
  const key = instance.state === 'running' ? await lendKey(ebs, volume, instanceId, call) : E.right({})
  if (E.isLeft(key)) {
    const why = `Volume ${volumeId} cannot be attached. The encrypted volume was unable to access the KMS master key.`
    return refuse('CustomerKeyHasBeenRevoked', `${why} ${key.left.message}`)
  }
  const done = await change(ebs, (state) => {
    const still = find(state)
    if (E.isLeft(still)) return still
    if (still.right.instance.state !== instance.state) {
      return incorrectState(`Instance '${instanceId}' has changed its state meanwhile.`)
    }
    return decided([{ type: 'VolumeAttached', ...request, ...key.right }], undefined)
  })
  if (E.isLeft(done)) await takeKeyBack(ebs, volume, key.right, call)
  return done
}

/** The attachment that a request refers to. The instance id is required only if the volume has several attachments. */
const meant = (
  { volumeId, attachments }: Volume,
  {
    InstanceId: instanceId,
    Device: device,
  }: Readonly<{ InstanceId?: string | undefined; Device?: string | undefined }>,
): Outcome<Attachment> => {
  const [first, second] = attachments
  if (first === undefined) return incorrectState(`Volume '${volumeId}' is in the 'available' state.`)
  if (second !== undefined && instanceId === undefined) {
    return refuse('MissingParameter', 'The request must contain the parameter instanceId for a Multi-Attach volume')
  }
  const found = attachments.find(
    (one) => one.instanceId === (instanceId ?? one.instanceId) && one.device === (device ?? one.device),
  )
  return found === undefined
    ? refuse(
        'InvalidAttachment.NotFound',
        `Unable to find attachment of ${volumeId} to instance ${instanceId ?? first.instanceId}${device === undefined ? '' : ` at device ${device}`}`,
      )
    : E.right(found)
}

export const attachRows = (ebs: Ebs): Rows<'AttachVolume' | 'DetachVolume'> => ({
  AttachVolume: {
    asks: ({ VolumeId, InstanceId }, call) =>
      [VolumeId, InstanceId].map((id) => askAbout(ebs, call, 'AttachVolume', id)),
    run: async ({ VolumeId: volumeId, InstanceId: instanceId, Device: asked }, call) => {
      const device = checkDevice(asked)
      if (E.isLeft(device)) return device
      const wanted = { volumeId, instanceId, device: device.right }
      const done = await attach(ebs, wanted, call)
      return E.isLeft(done) ? done : E.right(attachmentView(volumeId, { ...wanted, at: ebs.now() }, 'attaching'))
    },
  },
  DetachVolume: {
    asks: ({ VolumeId, InstanceId }, call) => {
      const attached = ebs.log.state().volumes.get(VolumeId)?.attachments ?? []
      const instances = InstanceId === undefined ? attached.map(({ instanceId }) => instanceId) : [InstanceId]
      return [VolumeId, ...instances].map((id) => askAbout(ebs, call, 'DetachVolume', id))
    },
    run: async (input, call) => {
      const volumeId = input.VolumeId
      const done = await change(ebs, (state) => {
        const found = findVolume(ebs, state, call.caller.accountRegion, volumeId)
        if (E.isLeft(found)) return found
        const attachment = meant(found.right, input)
        if (E.isLeft(attachment)) return attachment
        const { instanceId, device } = attachment.right
        const instance = state.instances.get(instanceId)
        if (instance?.state === 'running' && instance.settings['RootDeviceName'] === device) {
          return incorrectState(
            `Unable to detach root volume '${volumeId}' from instance '${instanceId}'. Stop it first.`,
          )
        }
        return decided([{ type: 'VolumeDetached', volumeId, instanceId }], {
          volume: found.right,
          attachment: attachment.right,
        })
      })
      if (E.isLeft(done)) return done
      const { volume, attachment } = done.right
      await takeKeyBack(ebs, volume, attachment, call)
      return E.right(attachmentView(volumeId, attachment, 'detaching'))
    },
  },
})
