import * as E from 'fp-ts/lib/Either.js'
import type { Rejection } from '@hsmlab/pkcs11'

export type Answer<A> = E.Either<Rejection, A>
/** An answer without work on an HSM comes at once. This saves the caller a turn of the event loop. */
export type Reply<A> = Answer<A> | Promise<Answer<A>>

export const DONE: Answer<void> = E.right(undefined)

/** `then` for answers that may be available already. */
export const whenAnswered = <A, B>(reply: Reply<A>, use: (answer: Answer<A>) => Reply<B>): Reply<B> =>
  reply instanceof Promise ? reply.then(use) : use(reply)
