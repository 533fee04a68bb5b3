import * as E from 'fp-ts/lib/Either.js'
import type { AwsError, Call, Outcome } from '@hsmlab/aws-front'
import { change, decided, type Ebs } from '../ebs.ts'
import type { EbsEvent } from '../state/events.ts'
import type { Instance } from '../state/state.ts'
import { takeKeyBack } from '../volumes/attach-rows.ts'
import { volumesOf } from './find-instance.ts'

type Reason = NonNullable<Instance['reason']>

/** EC2's state reason for an instance whose volumes have no usable key. */
export const KEY_REFUSED: Reason = {
  code: 'Client.InvalidKMSKey.InvalidState',
  message: 'Client.InvalidKMSKey.InvalidState: The KMS key provided is in an incorrect state',
}

/** The error codes with which volume operations report that KMS refused the key. */
const OF_KEYS = ['CustomerKeyHasBeenRevoked', 'InvalidVolume.NotFound']

/** The state reason for an instance that failed right after its launch or start. */
export const reasonFor = ({ code, message }: AwsError): Reason =>
  OF_KEYS.includes(code)
    ? { ...KEY_REFUSED, message: `${KEY_REFUSED.message}. ${message}` }
    : { code: 'Server.InternalError', message: `Server.InternalError: ${message}` }

/** Terminates an instance. Volumes marked for deletion on termination are deleted, and the others are detached. */
export const endInstance = async (ebs: Ebs, instanceId: string, reason: Reason, call: Call): Promise<Outcome<void>> => {
  let volumes: ReturnType<typeof volumesOf> = []
  const done = await change(ebs, (state) => {
    volumes = volumesOf(state, instanceId)
    const freed = volumes.flatMap(({ volume: { volumeId, attachments }, attachment }): ReadonlyArray<EbsEvent> => [
      { type: 'VolumeDetached', volumeId, instanceId },
      ...(attachment.endsWithInstance && attachments.length === 1
        ? [{ type: 'VolumeDeleted', volumeId } as const]
        : []),
    ])
    return decided([{ type: 'InstanceTerminated', instanceId, reason }, ...freed], undefined)
  })
  if (E.isLeft(done)) return done
  for (const { volume, attachment } of volumes) await takeKeyBack(ebs, volume, attachment, call)
  await ebs.sweep(volumes.flatMap(({ volume }) => [...volume.blocks.values()].map(({ file }) => file)))
  return done
}

/** The host of a stopped instance discards the data keys of its volumes. */
export const stopInstance = async (
  ebs: Ebs,
  instanceId: string,
  reason: Reason,
  call: Call,
): Promise<Outcome<void>> => {
  let volumes: ReturnType<typeof volumesOf> = []
  const done = await change(ebs, (state) => {
    volumes = volumesOf(state, instanceId).filter(({ attachment }) => attachment.hostKey !== undefined)
    return decided(
      [
        { type: 'InstanceStopped', instanceId, reason },
        ...volumes.map(({ volume: { volumeId } }) => ({ type: 'HostKeyChanged', volumeId, instanceId }) as const),
      ],
      undefined,
    )
  })
  if (E.isLeft(done)) return done
  for (const { volume, attachment } of volumes) await takeKeyBack(ebs, volume, attachment, call)
  return done
}
