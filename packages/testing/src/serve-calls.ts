import * as E from 'fp-ts/lib/Either.js'
import { connectControl, type ControlClient, withControl } from '@hsmlab/adapter-node/local'
import type { Call, CallResult } from '@hsmlab/instance'
import type { CONTROL_METHODS, LocalError, WorkDone } from '@hsmlab/operator-api'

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

/** Passes each call of the test process to the operator, or to the typed clients. `connected` leads to the instance of `dataDirectory`. */
export const serveCalls = (connected: ControlClient, dataDirectory: string, serveClients: Serve): Serve => {
  let control: Promise<E.Either<LocalError, ControlClient>> = Promise.resolve(E.right(connected))
  /** The calls in progress that a fault may hold up. */
  let openCalls = 0
  const reconnect = async (earlier: typeof control): typeof control => {
    const client = await earlier
    if (E.isRight(client)) client.right.close()
    return connectControl(dataDirectory)
  }
  const callOperator = async ({ method, args }: Call): Promise<CallResult> => {
    const client = await control
    if (E.isLeft(client)) return client
    if (method === 'clockForward') return forwardClock(client.right, args[0] as { millis: number })
    return client.right.call(method as keyof typeof CONTROL_METHODS, args[0] as never)
  }
  return (call) => {
    const { target, method } = call
    if (target !== 'operator' || method === 'openClient') return serveClients(call)
    // A connection serves one call at a time, and the end of a test must not queue behind the calls that the test has left.
    if (method === 'takeMissedFaults' && openCalls > 0)
      return withControl(dataDirectory, (own) => own.call(method, call.args[0] as never))
    if (method === 'reset' && openCalls > 0) control = reconnect(control)
    if (method === 'reset' || method === 'checkpoint') return callOperator(call)
    openCalls += 1
    return callOperator(call).finally(() => (openCalls -= 1))
  }
}
