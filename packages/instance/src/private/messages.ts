import type * as E from 'fp-ts/lib/Either.js'
import type { Problem } from '@hsmlab/operator-api'

/** A method call of `hsmlab/testing`. `target` is the operator, or the number of a client. */
export type Call = Readonly<{ target: 'operator' | number; method: string; args: ReadonlyArray<unknown> }>
export type CallResult = E.Either<Problem, unknown>
export type CallRequest = Readonly<{ type: 'call'; id: number; call: Call }>
export type CallReply = Readonly<{ type: 'result'; id: number; result: CallResult }>

/** Messages to a host process. `pid` is as for kill(2): negative for a process group. */
export type HostRequest<Options> =
  /** Removes the running instance, if any, and starts another one. */
  | Readonly<{ type: 'start'; options: Options }>
  /** Stops the running instance, if any. The host replies when it has stopped. */
  | Readonly<{ type: 'stop' }>
  /** The host kills these processes when its parent exits. */
  | Readonly<{ type: 'guard'; pid: number }>
  | Readonly<{ type: 'release'; pid: number }>
  | CallRequest

/** The host's reply to `start`. */
export type StartReply<Ready> =
  Readonly<{ type: 'ready'; ready: Ready }> | Readonly<{ type: 'failed'; problem: Problem }>

export type HostReply<Ready> = StartReply<Ready> | Readonly<{ type: 'stopped' }> | CallReply
