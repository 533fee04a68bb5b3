import * as E from 'fp-ts/lib/Either.js'
import type { LocalClient } from './local-client.ts'
import type { LocalError } from './messages.ts'
import type { EventSink, LocalHandler, LocalMethod, LocalMethods, ParamsOf, ResultOf } from './method.ts'

/** One method as a function. It has only the arguments that the method needs: its parameters, and a sink for its events. */
type ServiceCall<Method extends LocalMethod> = 'event' extends keyof Method
  ? LocalHandler<Method>
  : [keyof ParamsOf<Method>] extends [never]
    ? () => Promise<E.Either<LocalError, ResultOf<Method>>>
    : (params: ParamsOf<Method>) => Promise<E.Either<LocalError, ResultOf<Method>>>

/**
 * The interface of a method table. A service implements it once. The same object is called directly within a process, and is passed
 * to `serveLocal` as the handlers for other processes. Every call can fail, because the service may be unreachable.
 */
export type ServiceApi<Methods extends LocalMethods> = Readonly<{ [Name in keyof Methods]: ServiceCall<Methods[Name]> }>

type AnyCall = (params?: object, events?: EventSink<unknown>) => Promise<E.Either<LocalError, unknown>>

/** The compiler cannot check an object that is built from the names of a table, so this is the one place with a cast. */
const apiOf = <Methods extends LocalMethods>(
  methods: Methods,
  callOf: (name: keyof Methods & string) => unknown,
): ServiceApi<Methods> =>
  Object.fromEntries(Object.keys(methods).map((name) => [name, callOf(name)])) as ServiceApi<Methods>

/** Passes the events of a call on in order. The connection is closed when the receiver of the events disconnects. */
const relayEvents = async (
  client: LocalClient<LocalMethods>,
  name: string,
  params: object,
  { emit, onGone }: EventSink<unknown>,
): Promise<E.Either<LocalError, unknown>> => {
  onGone(client.close)
  let emitting = Promise.resolve(true)
  const result = await client.call(name, params, (event) => {
    emitting = emitting.then((isWanted) => isWanted && emit(event))
  })
  await emitting
  return result
}

/** The API of a service in another process. `connect` returns a new client for each call, which is closed afterwards. */
export const remoteApi = <Methods extends LocalMethods>(
  methods: Methods,
  connect: (name: keyof Methods & string) => LocalClient<LocalMethods>,
): ServiceApi<Methods> =>
  apiOf(methods, (name): AnyCall => async (params = {}, events) => {
    const client = connect(name)
    const hasEvents = events !== undefined && methods[name]?.event !== undefined
    const result = await (hasEvents ? relayEvents(client, name, params, events) : client.call(name, params))
    client.close()
    return result
  })

/** The calls of `api` that `methods` lists. */
export const pickApi = <Methods extends LocalMethods>(
  methods: Methods,
  api: ServiceApi<NoInfer<Methods>>,
): ServiceApi<Methods> => apiOf(methods, (name) => api[name])

/** An API whose calls all fail with `error`. */
export const failingApi = <Methods extends LocalMethods>(methods: Methods, error: LocalError): ServiceApi<Methods> =>
  apiOf(methods, (): AnyCall => async () => E.left(error))
