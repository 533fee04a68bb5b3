import * as E from 'fp-ts/lib/Either.js'
import type { Problem } from '@hsmlab/operator-api'
import type { Call, CallReply, CallRequest, CallResult } from './messages.ts'

/** The result of a call whose instance has stopped. */
export const INSTANCE_ENDED = E.left({ code: 'InstanceEnded', message: 'the cluster has ended' }) as E.Left<Problem>

/** Matches the calls to another process with their replies. */
export interface PendingCalls {
  readonly call: (call: Call) => Promise<CallResult>
  readonly receive: (reply: CallReply) => void
  /** Fails the pending calls and all later ones, with the crash that has ended the instance, if any. */
  readonly end: (crash?: Problem) => void
}

export const pendingCalls = (send: (request: CallRequest) => void): PendingCalls => {
  const pending = new Map<number, (result: CallResult) => void>()
  let lastId = 0
  let failure: CallResult | undefined
  return {
    call: (call) =>
      new Promise((resolve) => {
        if (failure !== undefined) return resolve(failure)
        send({ type: 'call', id: (lastId += 1), call })
        pending.set(lastId, resolve)
      }),
    receive: ({ id, result }) => {
      pending.get(id)?.(result)
      pending.delete(id)
    },
    end: (crash) => {
      failure = crash === undefined ? INSTANCE_ENDED : E.left(crash)
      for (const resolve of pending.values()) resolve(failure)
      pending.clear()
    },
  }
}
