import * as E from 'fp-ts/lib/Either.js'
import { type EventStore, readStore } from '@hsmlab/event-store'
import { type CallResult, type LiveState, LOG_EVENT_LIMITS, type LogName, type LogOwner } from '@hsmlab/operator-api'

/** The log of a service of the Region. */
export type StateLogSource = Readonly<{
  store: Pick<EventStore, 'durableHead' | 'read'>
  /** `undefined`: the newest records could not be written. */
  live: () => Promise<LiveState | undefined>
  /** Tries to write the records that the service has buffered. Resolves to false if that fails. */
  flush: (() => Promise<boolean>) | undefined
  /** Why the log cannot be read, if it is damaged. */
  damage: () => string | undefined
}>

const notWritable = (log: LogName) => ({
  code: 'LogUnavailable',
  message: `The log of ${log} cannot be written at the moment. See: hsmlab status`,
})

/** The logs of the Region's services in this process, by their names. */
export const localStateLogs = (logs: ReadonlyMap<LogName, StateLogSource>): LogOwner => {
  const withLog = async <A>(log: LogName, use: (found: StateLogSource) => CallResult<A>): CallResult<A> => {
    const found = logs.get(log)
    if (found === undefined) return E.left({ code: 'LogUnknown', message: `There is no log of ${log} here.` })
    const message = found.damage()
    return message === undefined ? use(found) : E.left({ code: 'LogDamaged', message })
  }
  return {
    logs: async ({ cut = false } = {}) => {
      if (cut) for (const { flush } of logs.values()) await flush?.()
      return [...logs].map(([log, { store }]) => ({ log, length: store.durableHead().revision }))
    },
    readLog: (log, from, to, visit) =>
      withLog(log, async ({ store, flush }) => {
        const isFlushed = (await flush?.()) ?? true
        const read = await readStore(log, store, from, to, visit, LOG_EVENT_LIMITS)
        return isFlushed || E.isLeft(read) ? read : E.left(notWritable(log))
      }),
    liveState: (log) => withLog(log, async ({ live }) => E.fromNullable(notWritable(log))(await live())),
  }
}
