import * as E from 'fp-ts/lib/Either.js'
import type { Problem } from '@hsmlab/protocol/local'
import type { Call, CallReply, CallRequest, CallResult } from './messages.ts'

/** The result of a call whose instance has stopped. */
export const INSTANCE_ENDED = E.left({ code: 'InstanceEnded', message: 'the cluster has ended' }) as E.Left<Problem>

/** Matches the calls to another process with their replies. */
export interface PendingCalls {
  readonly call: (call: Call) => Promise<CallResult>
  readonly receive: (reply: CallReply) => void
  /** Fails the pending calls and all later ones. */
  readonly end: () => void
}

export const pendingCalls = (send: (request: CallRequest) => void): PendingCalls => {
  const pending = new Map<number, (result: CallResult) => void>()
  let lastId = 0
  let hasEnded = false
  return {
    call: (call) =>
      new Promise((resolve) => {
        if (hasEnded) return resolve(INSTANCE_ENDED)
        send({ type: 'call', id: (lastId += 1), call })
        pending.set(lastId, resolve)
      }),
    receive: ({ id, result }) => {
      pending.get(id)?.(result)
      pending.delete(id)
    },
    end: () => {
      hasEnded = true
      for (const resolve of pending.values()) resolve(INSTANCE_ENDED)
      pending.clear()
    },
  }
}
