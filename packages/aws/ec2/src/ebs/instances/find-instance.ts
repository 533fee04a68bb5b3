import * as E from 'fp-ts/lib/Either.js'
import { type Outcome, refuse } from '@hsmlab/aws-front'
import { itemsIn } from '@hsmlab/aws-kit'
import { type AccountRegion, isOf } from '@hsmlab/domain/cluster'
import { noSuchInstance } from '../refusals.ts'
import type { EbsState, Instance, Volume } from '../state/state.ts'

export const findInstance = (state: EbsState, accountRegion: AccountRegion, instanceId: string): Outcome<Instance> => {
  if (!/^i-[\da-f]{8,17}$/.test(instanceId)) {
    return refuse('InvalidInstanceID.Malformed', `Invalid id: "${instanceId}" (expecting "i-...")`)
  }
  const instance = state.instances.get(instanceId)
  return instance !== undefined && isOf(accountRegion)(instance) ? E.right(instance) : noSuchInstance(instanceId)
}

/** The volumes of an instance, sorted by device name. */
export const volumesOf = (
  { volumes, indexes }: EbsState,
  instanceId: string,
): ReadonlyArray<Readonly<{ volume: Volume; attachment: Volume['attachments'][number] }>> =>
  itemsIn(indexes.attached, instanceId, volumes)
    .flatMap((volume) =>
      volume.attachments.flatMap((attachment) =>
        attachment.instanceId === instanceId ? [{ volume, attachment }] : [],
      ),
    )
    .sort((a, b) => (a.attachment.device < b.attachment.device ? -1 : 1))
