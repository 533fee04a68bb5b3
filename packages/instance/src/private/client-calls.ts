import * as E from 'fp-ts/lib/Either.js'
import type { Application } from '@hsmlab/client'
import { serviceAway } from '@hsmlab/operator-api'
import { strictnessOf } from '@hsmlab/ports'
import type { UpOptions } from '../launch/start-here.ts'
import type { EmbeddedInstance, EmbeddedHere } from '../start-embedded.ts'
import { readStrictMode } from '../strict-mode.ts'
import type { Call, CallResult } from './messages.ts'

type Methods = Record<string, (...args: ReadonlyArray<unknown>) => Promise<unknown>>
type ClientFailure = Readonly<{ _tag: string; message: string; cure?: string; rule?: string }>

const ENDED = E.left({
  code: 'CKR_SESSION_HANDLE_INVALID',
  message: 'This client ended with a reset, or with a kill of the client proxy. Call cluster.login() again.',
})

/** Serves the typed clients of `hsmlab/testing`. The method `openClient` returns the number of a new client, or `proxy` over NATS. */
export const clientCalls = (
  instance: EmbeddedInstance | EmbeddedHere,
  {
    switches,
    strict,
    allowedRules,
    environment,
  }: Pick<UpOptions, 'switches' | 'strict' | 'allowedRules' | 'environment'>,
): ((call: Call) => Promise<CallResult>) => {
  // The start has refused invalid variables.
  const mode = readStrictMode(environment, { strict, allowedRules })
  const settings = {
    keyAvailabilityCheck: switches?.keyAvailabilityCheck !== false,
    strictness: strictnessOf(E.isRight(mode) ? mode.right : {}),
  }
  const applications = new Map<Call['target'], Application>()
  let lastId = 0
  if ('onClientsEnded' in instance) instance.onClientsEnded(() => applications.clear())

  const openClient = async (): Promise<CallResult> => {
    if (!('clients' in instance)) return E.right('proxy')
    const clients = await instance.clients()
    if (clients === undefined) return E.left(serviceAway('client-proxy'))
    const [cluster] = clients
    if (cluster === undefined) return E.left({ code: 'NoCluster', message: 'There is no cluster.' })
    applications.set((lastId += 1), cluster.openApplication('tests', settings))
    return E.right(lastId)
  }

  const run = async ({ target, method, args }: Call): Promise<CallResult> => {
    if (method === 'openClient') return openClient()
    const application = applications.get(target) as unknown as Methods | undefined
    if (application === undefined) return method === 'close' ? E.right(undefined) : ENDED
    const serve = application[method]
    if (typeof serve !== 'function')
      return E.left({ code: 'NoSuchMethod', message: `The client has no method ${method}.` })
    const answer = (await serve(...args)) as E.Either<ClientFailure, unknown> | undefined
    if (answer === undefined) return E.right(undefined)
    return E.mapLeft(({ _tag: code, message, cure, rule }: ClientFailure) => ({
      code,
      message: rule === undefined ? message : `${message} ${cure}`,
    }))(answer)
  }
  return 'runClientCall' in instance ? (call) => instance.runClientCall(call.method, () => run(call)) : run
}
