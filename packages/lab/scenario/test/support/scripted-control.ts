import * as E from 'fp-ts/lib/Either.js'
import type { ControlClient } from '@hsmlab/adapter-node/local'

export const UNREACHABLE = { code: 'Unreachable', message: 'The client proxy does not answer.' }

/** A control client that appends each method to `steps`. The method `failing` fails, and all others succeed. */
export const scriptedControl = (steps: string[], failing?: string): Pick<ControlClient, 'call'> => ({
  call: async (method: string) => {
    // Yields first, so that a caller that forgets to await the call shows up in the order of `steps`.
    await Promise.resolve()
    steps.push(method)
    if (method === failing) return E.left(UNREACHABLE)
    return E.right(method === 'recordedCalls' ? { calls: [], dropped: 3 } : {})
  },
})
