import * as E from 'fp-ts/lib/Either.js'
import type { Call, Outcome } from '@hsmlab/aws-front'
import { change, decided, type Ebs } from '../ebs.ts'
import type { EbsEvent, HostKey } from '../state/events.ts'
import type { Volume } from '../state/state.ts'
import { lendKey, takeKeyBack } from '../volumes/attach-rows.ts'
import { KEY_REFUSED } from './end-instance.ts'
import { volumesOf } from './find-instance.ts'

/** Gives the instance's host the data keys of its volumes. If KMS refuses a key, the instance stops immediately with a state reason. */
export const startInstance = async (ebs: Ebs, instanceId: string, call: Call): Promise<Outcome<void>> => {
  const lent: Array<Readonly<{ volume: Volume; key: HostKey }>> = []
  let refusal: string | undefined
  for (const { volume } of volumesOf(ebs.log.state(), instanceId)) {
    const key = await lendKey(ebs, volume, instanceId, call)
    if (E.isLeft(key)) {
      refusal = key.left.message
      break
    }
    if (key.right.hostKey !== undefined) lent.push({ volume, key: key.right })
  }
  const takeBack = async (): Promise<void> => {
    for (const { volume, key } of lent) await takeKeyBack(ebs, volume, key, call)
  }
  if (refusal !== undefined) {
    await takeBack()
    ebs.env.logger.log('error', 'ebs: an instance did not start', { instanceId, why: refusal })
    const reason = { ...KEY_REFUSED, message: `${KEY_REFUSED.message}. ${refusal}` }
    return change(ebs, () => decided([{ type: 'InstanceStopped', instanceId, reason }], undefined))
  }
  const keys = lent.map(({ volume: { volumeId }, key }): EbsEvent => ({
    type: 'HostKeyChanged',
    volumeId,
    instanceId,
    ...key,
  }))
  const done = await change(ebs, ({ instances }) => {
    // A concurrent start may have won, and then the host already has the keys from that start.
    const isLate = instances.get(instanceId)?.state !== 'stopped'
    return decided(isLate ? [] : [{ type: 'InstanceStarted', instanceId }, ...keys], isLate)
  })
  if (E.isLeft(done) || done.right) await takeBack()
  return E.map(() => undefined)(done)
}
