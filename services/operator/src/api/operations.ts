import * as E from 'fp-ts/lib/Either.js'
import {
  API_OPERATIONS,
  type ApiOperations,
  type CallResult,
  checkpointIn,
  type ControlMethods,
  type EventSink,
  faultKind,
  type FaultParams,
  FOR_MILLIS_PARAM,
  type LocalError,
  type LocalHandlers,
  type Loss,
  lossesOrUnchecked,
  lossText,
  readFault,
  refusalSummary,
  revisionOf,
  type WorkDone,
  writtenArguments,
} from '@hsmlab/operator-api'
import type { EventFeed } from '../services.ts'

/** The values of a request, from its path, its query or its body. */
export type RequestValues = Readonly<Record<string, unknown>>

/** `losses`: what the request would destroy, if it needs a confirmation. */
export type ApiError = LocalError & Readonly<{ losses?: ReadonlyArray<Loss> }>

export const invalid = (message: string): E.Either<LocalError, never> => E.left({ code: 'InvalidArgument', message })

/** Validates `given`. All of `params` are optional. */
const validationError = (params: FaultParams, given: RequestValues): string | undefined => {
  for (const [key, value] of Object.entries(given)) {
    const codec = Object.hasOwn(params, key) ? params[key]?.codec : undefined
    if (codec === undefined) return `${key} is not known here. There is: ${Object.keys(params).join(', ')}.`
    if (!codec.is(value)) return `${key} must be ${codec.name}.`
  }
  return undefined
}

/** Buffers the events, because an HTTP response is sent in one piece. The work continues if the client disconnects. */
const collecting = <Event>(events: Event[] = []): EventSink<Event> => ({
  emit: async (event) => events.push(event) > 0,
  onGone: () => undefined,
})

/** Refuses an action that would destroy something, or whose forecast has failed. */
const refusalOfLosses = (action: string, forecast: Parameters<typeof lossesOrUnchecked>[0]): ApiError | undefined => {
  const losses = lossesOrUnchecked(forecast)
  if (losses.length === 0) return undefined
  const message = `${lossText(action, losses)}\nNothing was changed. Add "confirm":true to the request to do it.`
  return { code: 'NotConfirmed', message, losses }
}

const withSlot =
  (handler: LocalHandlers<ControlMethods>['checkpoint' | 'reset' | 'takeMissedFaults']) =>
  async (given: RequestValues): CallResult<unknown> => {
    const wrong = validationError(API_OPERATIONS.reset.query, given)
    return wrong === undefined
      ? handler(checkpointIn(given['slot'] as number | undefined), collecting())
      : invalid(wrong)
  }

/** Implements the operations of the HTTP API with the methods of the control socket. */
export const apiOperations = (
  handlers: LocalHandlers<ControlMethods>,
  eventFeed: EventFeed,
): Readonly<Record<keyof ApiOperations, (given: RequestValues) => Promise<E.Either<ApiError, unknown>>>> => ({
  getStatus: () => handlers.status({ diagnose: true }, collecting()),
  listFaults: () => handlers.chaosList({}, collecting()),
  injectFault: async ({ forMillis, confirm = false, ...values }) => {
    const fault = readFault(values)
    if (E.isLeft(fault)) return invalid(fault.left)
    const request = { fault: fault.right, source: 'api', written: writtenArguments(values) } as const
    if (typeof confirm !== 'boolean') return invalid('confirm must be true or false.')
    const inject = async (limit: Readonly<{ forMillis?: number }>) => {
      const refusal = confirm
        ? undefined
        : refusalOfLosses(request.written, await handlers.faultLosses({ faults: [fault.right] }, collecting()))
      return refusal === undefined ? handlers.chaosInject({ ...request, ...limit }, collecting()) : E.left(refusal)
    }
    if (forMillis === undefined) return inject({})
    const name = fault.right.fault
    if (faultKind(name).atOnce) return invalid(`${name} happens at once, so it takes no forMillis.`)
    const { codec } = FOR_MILLIS_PARAM
    if (!codec.is(forMillis)) return invalid(`forMillis must be ${codec.name}.`)
    return inject({ forMillis })
  },
  healAll: () => handlers.chaosHeal({ source: 'api' }, collecting()),
  heal: ({ what }) => handlers.chaosHeal({ what: String(what), source: 'api' }, collecting()),
  listRefusals: async () => {
    const [latest, causes] = await Promise.all([
      handlers.refusals({}, collecting()),
      handlers.refusalCauses({}, collecting()),
    ])
    if (E.isLeft(latest)) return latest
    return E.isLeft(causes)
      ? causes
      : E.right({ ...latest.right, restarts: latest.right.restarts ?? [], summary: refusalSummary(causes.right) })
  },
  getClock: () => handlers.clock({}, collecting()),
  forwardClock: async (given) => {
    const wrong = validationError(API_OPERATIONS.forwardClock.body, { millis: undefined, ...given })
    if (wrong !== undefined) return invalid(wrong)
    const millis = Number(given['millis'])
    const refusal =
      given['confirm'] === true
        ? undefined
        : refusalOfLosses('This move of the clock', await handlers.clockLosses({ millis }, collecting()))
    if (refusal !== undefined) return E.left(refusal)
    const done: WorkDone[] = []
    const moved = await handlers.clockForward(
      { millis, keepSessions: given['keepSessions'] === true },
      collecting(done),
    )
    return E.isLeft(moved) ? moved : E.right({ ...moved.right, done })
  },
  checkpoint: withSlot(handlers.checkpoint),
  reset: withSlot(handlers.reset),
  takeMissedFaults: withSlot(handlers.takeMissedFaults),
  getRevision: async () => {
    const [logs, faults] = await Promise.all([handlers.logs({}, collecting()), handlers.chaosList({}, collecting())])
    if (E.isLeft(logs)) return logs
    return E.isLeft(faults) ? faults : E.right({ revision: revisionOf(logs.right, faults.right) })
  },
  beginTest: async (given) => {
    const wrong = validationError(API_OPERATIONS.beginTest.body, { name: undefined, ...given })
    return wrong === undefined ? handlers.beginTest({ name: String(given['name']) }, collecting()) : invalid(wrong)
  },
  startRecording: () => handlers.startRecording({}, collecting()),
  stopRecording: () => handlers.stopRecording({}, collecting()),
  getKeyStory: async (given) => {
    const wrong = validationError(API_OPERATIONS.getKeyStory.query, { name: undefined, ...given })
    return wrong === undefined
      ? handlers.keyStory({ ...given, name: String(given['name']) }, collecting())
      : invalid(wrong)
  },
  listEvents: async (given) => {
    if ('after' in given && 'from' in given) return invalid('from is only for a request without a cursor.')
    const wrong = validationError(API_OPERATIONS.listEvents.query, given)
    return wrong === undefined ? eventFeed(given) : invalid(wrong)
  },
  listFindings: async (given) => {
    const wrong = validationError(API_OPERATIONS.listFindings.query, given)
    return wrong === undefined ? handlers.findings(given, collecting()) : invalid(wrong)
  },
  getRecording: async (given) => {
    const wrong = validationError(API_OPERATIONS.getRecording.query, given)
    return wrong === undefined ? handlers.recordedCalls(given, collecting()) : invalid(wrong)
  },
})
