import * as E from 'fp-ts/lib/Either.js'
import { connectForValues, type Environment } from '@hsmlab/adapter-node/local'
import type { Problem } from '@hsmlab/operator-api'
import type { Warn } from '../variables/remote-variables.ts'
import { type LentInstance, RUN_VARIABLE, type ToBorrower, type ToLender } from './loan-messages.ts'
import type { Call, CallResult } from './messages.ts'
import type { OwnOptions } from './own-options.ts'
import { pendingCalls } from './pending-calls.ts'

/** An instance that a test suite has to itself. */
export interface Loan extends LentInstance {
  /** Calls a typed client of the instance. */
  readonly call: (call: Call) => Promise<CallResult>
  /** Resolves when the instance is gone, or has been returned. The result is the reason if it has crashed. */
  readonly ended: Promise<Problem | undefined>
  /** Returns the instance, and resolves when it has been reset or removed. */
  readonly end: () => Promise<unknown>
}

/** Asks the run for an instance. Left: the instance did not start, or the run cannot provide one with these options. */
export type Borrow = (options: OwnOptions, warn: Warn) => Promise<E.Either<Problem, Loan>>

const RUN_ENDED: Problem = { code: 'StartFailed', message: 'The surrounding hsmlab command has ended.' }
const WAITING =
  'Another process of the suite has the instance. This one waits, because chaos explore uses one instance.'

/** Connects to the `hsmlab run` or `hsmlab chaos explore` around this process. `undefined`: there is none, or it has ended. */
export const surroundingRun = async (environment: Environment): Promise<Borrow | undefined> => {
  const path = environment[RUN_VARIABLE]
  const lender = path ? await connectForValues<ToBorrower, ToLender>(path) : undefined
  if (lender === undefined) return undefined
  const calls = pendingCalls(lender.send)
  let crash: Problem | undefined
  const ended = lender.closed.then(() => crash)
  void ended.then(calls.end)
  const end = (): Promise<unknown> => {
    lender.send({ type: 'return' })
    return ended
  }
  return (options, warn) =>
    new Promise((resolve) => {
      lender.onValue((message) => {
        if (message.type === 'result') calls.receive(message)
        else if (message.type === 'crashed') crash = message.crash
        else if (message.type === 'waiting') warn(WAITING)
        else if (message.type === 'failed') resolve(E.left(message.problem))
        else resolve(E.right({ ...message.instance, call: calls.call, ended, end }))
      })
      void ended.then(() => resolve(E.left(RUN_ENDED)))
      lender.send({ type: 'borrow', options, suite: process.ppid })
    })
}
