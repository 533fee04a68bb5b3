import type { Either } from 'fp-ts/lib/Either.js'
import type { Problem } from '@hsmlab/protocol/local'

/** Why the history cannot be read. `code` is for programs, `message` for people. */
export type AsyncResult<A> = Promise<Either<Problem, A>>

/** Whether a log cannot be read because it is damaged. Other problems may pass: a disk that is full, a service that is starting. */
export const isDamage = ({ code }: Problem): boolean =>
  /Damaged$|^Log(RolledBack|Missing|Foreign)$|^StoreMissing$/.test(code)

/** Whether a service, or the operator itself, does not answer. */
export const isAway = ({ code }: Problem): boolean => /^(?:ServiceAway|ConnectionClosed|ConnectionLost)$/.test(code)

/** Whether the owner of a log has stopped or cannot write, so that it has no live state. Its log may be intact. */
export const hasStopped = ({ code }: Problem): boolean => /^(?:SwitchedOff|LogUnavailable)$/.test(code)
