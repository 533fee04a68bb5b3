import * as E from 'fp-ts/lib/Either.js'
import { type Call, type Outcome, refuse } from '@hsmlab/aws-front'
import type { DecisionResult } from '@hsmlab/aws-kit'
import { change, type Ebs } from '../ebs.ts'
import type { EbsEvent } from '../state/events.ts'
import type { EbsState, Instance } from '../state/state.ts'
import { findInstance } from './find-instance.ts'

/** The caller's instance, unless it is terminated. */
export const findLiving = (state: EbsState, { caller }: Call, instanceId: string): Outcome<Instance> => {
  const found = findInstance(state, caller.accountRegion, instanceId)
  return E.isRight(found) && found.right.state === 'terminated'
    ? refuse('IncorrectInstanceState', `The instance '${instanceId}' is terminated.`)
    : found
}

export const changeInstance = <Reply>(
  ebs: Ebs,
  call: Call,
  instanceId: string,
  decide: (instance: Instance, state: EbsState) => DecisionResult<EbsEvent, Reply>,
): Promise<Outcome<Reply>> =>
  change(ebs, (state) => {
    const found = findLiving(state, call, instanceId)
    return E.isLeft(found) ? found : decide(found.right, state)
  })

export const settingsEvent = ({ instanceId }: Instance, settings: Instance['settings']): EbsEvent => ({
  type: 'InstanceSet',
  instanceId,
  settings,
})
