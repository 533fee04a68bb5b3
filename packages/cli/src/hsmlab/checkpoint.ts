import * as E from 'fp-ts/lib/Either.js'
import { type InstanceAddress, withControl } from '@hsmlab/adapter-node/local'
import { commandResult, type Outcome } from './outcome.ts'

const TEXTS = {
  checkpoint: 'Created a checkpoint. Return to it with: hsmlab reset --to-checkpoint',
  reset: 'Returned to the checkpoint.',
}

/** Implements `hsmlab checkpoint` and `hsmlab reset --to-checkpoint`. */
export const callCheckpoint = (instance: InstanceAddress, method: keyof typeof TEXTS): Promise<Outcome> =>
  withControl(instance, async ({ call }): Promise<Outcome> => {
    const done = await call(method, {})
    return E.isLeft(done) ? done : E.right(commandResult(done.right, TEXTS[method]))
  })
