import * as E from 'fp-ts/lib/Either.js'
import { invariant } from '@hsmlab/base'
import type { World } from './world.ts'

/** Time between two checks of a condition, in milliseconds. Checking all HSMs is expensive. */
const LOOK_MILLIS = 50
/** The limit of virtual time: ten minutes. A cluster is normally ready within seconds. */
const WAIT_MILLIS_MAX = 600_000

/** Advances the virtual clock until `done` is true. Returns false if that takes longer than `millisMax`. */
export const pass = async ({ clock }: World, millisMax: number, done: () => boolean): Promise<boolean> => {
  const deadline = clock.monotonicMillis() + millisMax
  while (!done()) {
    if (clock.monotonicMillis() >= deadline) return false
    await clock.advance(LOOK_MILLIS)
  }
  return true
}

/** Advances the virtual clock until `promise` resolves. Throws if that takes too long. */
export const drive = async <A>(world: World, promise: Promise<A>): Promise<A> => {
  let result: E.Either<unknown, A> | undefined
  promise.then(
    (value) => (result = E.right(value)),
    (cause: unknown) => (result = E.left(cause)),
  )
  await pass(world, WAIT_MILLIS_MAX, () => result !== undefined)
  invariant(result !== undefined, 'what a history waits for comes within ten minutes')
  if (E.isLeft(result)) throw result.left
  return result.right
}
