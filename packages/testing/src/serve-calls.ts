import * as E from 'fp-ts/lib/Either.js'
import type { ControlClient } from '@hsmlab/adapter-node/local'
import type { Call, CallResult } from '@hsmlab/product'
import type { CONTROL_METHODS, WorkDone } from '@hsmlab/protocol/local'

type Serve = (call: Call) => Promise<CallResult>

const forwardClock = async (control: ControlClient, params: { millis: number }): Promise<CallResult> => {
  const work: WorkDone[] = []
  const moved = await control.call('clockForward', params, (done) => void work.push(done))
  if (E.isLeft(moved) || moved.right.isComplete) return E.map(() => work)(moved)
  return E.left({
    code: 'TooMuchWork',
    message: 'There is too much work for one call. Move the time in shorter steps.',
  })
}

/** Passes each call of the test process to the operator, or to the typed clients. */
export const serveCalls =
  (control: ControlClient, serveClients: Serve): Serve =>
  (call) => {
    const { target, method, args } = call
    if (target !== 'operator' || method === 'openClient') return serveClients(call)
    if (method === 'clockForward') return forwardClock(control, args[0] as { millis: number })
    return control.call(method as keyof typeof CONTROL_METHODS, args[0] as never)
  }
