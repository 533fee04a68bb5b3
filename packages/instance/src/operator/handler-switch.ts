import * as E from 'fp-ts/lib/Either.js'
import {
  type EventSink,
  LOCAL_ERROR,
  type LocalError,
  type LocalHandlers,
  type LocalMethods,
} from '@hsmlab/operator-api'

type Result = E.Either<LocalError, unknown>
type AnyHandler = (params: unknown, events?: EventSink<unknown>) => Promise<Result>

/** Handlers whose implementation can be replaced while their clients stay connected. */
export interface HandlerSwitch<Methods extends LocalMethods> {
  readonly handlers: LocalHandlers<Methods>
  /** Ends the calls in progress as if their connections were lost. New calls wait for `attach`. */
  readonly detach: () => void
  readonly attach: (next: LocalHandlers<Methods>) => void
}

const RESET: LocalError = { code: LOCAL_ERROR.connectionClosed, message: 'hsmlab was reset during this call.' }

/** `onCall` gets each call when it begins to run. `ended` is the error of the calls that `detach` ends. */
export const handlerSwitch = <Methods extends LocalMethods>(
  first: LocalHandlers<Methods>,
  onCall?: (method: string, params: unknown) => void,
  ended = RESET,
): HandlerSwitch<Methods> => {
  let current: LocalHandlers<Methods> | undefined = first
  const waiting: Array<() => void> = []
  const cancels = new Set<() => void>()

  const run = (handler: AnyHandler, params: unknown, events?: EventSink<unknown>): Promise<Result> =>
    new Promise((resolve, reject) => {
      const listeners = new Set<() => void>()
      let isCancelled = false
      const notify = (listener: () => void): void => void (listeners.delete(listener) && listener())
      const cancel = (): void => {
        isCancelled = true
        listeners.forEach(notify)
        resolve(E.left(ended))
      }
      const sink: EventSink<unknown> | undefined = events && {
        emit: async (event) => !isCancelled && events.emit(event),
        onGone: (listener) => {
          if (isCancelled) return listener()
          listeners.add(listener)
          events.onGone(() => notify(listener))
        },
      }
      const result = handler(params, sink)
      cancels.add(cancel)
      void result.then(resolve, reject).finally(() => cancels.delete(cancel))
    })

  const forward = async (name: string, params: unknown, events?: EventSink<unknown>): Promise<Result> => {
    if (current !== undefined) {
      onCall?.(name, params)
      return run(current[name] as AnyHandler, params, events)
    }
    await new Promise<void>((resume) => waiting.push(resume))
    return forward(name, params, events)
  }
  const entries = Object.keys(first).map((name): [string, AnyHandler] => [name, forward.bind(undefined, name)])

  return {
    handlers: Object.fromEntries(entries) as LocalHandlers<Methods>,
    detach: () => {
      current = undefined
      for (const cancel of cancels) cancel()
      cancels.clear()
    },
    attach: (next) => {
      current = next
      for (const resume of waiting.splice(0)) resume()
    },
  }
}
