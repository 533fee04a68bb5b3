import * as E from 'fp-ts/lib/Either.js'
import type { Rejection } from '@hsmlab/pkcs11'

export type CallResult<A> = E.Either<Rejection, A>
/** A result that needs no HSM is returned synchronously, which saves a turn of the event loop. */
export type Reply<A> = CallResult<A> | Promise<CallResult<A>>

export const DONE: CallResult<void> = E.right(undefined)

/** Like `Promise.then`, but runs synchronously if the result is already available. */
export const whenDone = <A, B>(reply: Reply<A>, use: (answer: CallResult<A>) => Reply<B>): Reply<B> =>
  reply instanceof Promise ? reply.then(use) : use(reply)
