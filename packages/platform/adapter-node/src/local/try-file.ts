import * as E from 'fp-ts/lib/Either.js'
import { isSystemError, systemReason } from './system-reason.ts'

/** Returns the result of `run`. On failure, returns a message for users that consists of `what` and the system's reason. */
export const tryFile = async <A>(what: string, run: () => Promise<A>): Promise<E.Either<string, A>> => {
  try {
    return E.right(await run())
  } catch (error) {
    return E.left(`${what}: ${isSystemError(error) ? systemReason(error) : 'it is not a regular file'}`)
  }
}
