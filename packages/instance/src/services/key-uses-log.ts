import * as E from 'fp-ts/lib/Either.js'
import { KEY_USES_LOG, type KeyUses } from '@hsmlab/client-proxy/key-uses'
import { describeOpenFailure, readStore } from '@hsmlab/event-store'
import {
  LOG_EVENT_LIMITS,
  type LogOwner,
  type ProxyHandle,
  type ProxyMethods,
  type ServiceApi,
} from '@hsmlab/operator-api'

const UNWRITTEN = E.left({
  code: 'LogUnavailable',
  message: 'The newest uses of keys cannot be written, and wait in memory. For the cause, see: hsmlab status',
})

/** The log of key uses, for the operator. A cut or a read includes all uses that were counted before it, or the read fails. */
export const keyUsesLog = (uses: KeyUses): LogOwner => {
  const length = (): number => {
    const log = uses.log()
    // A log that cannot be opened is still listed, so that `readLog` reports the cause.
    return E.isLeft(log) ? 0 : log.right.store.durableHead().revision
  }
  return {
    logs: async ({ cut = false } = {}) => {
      if (cut) await uses.flush()
      return [{ log: KEY_USES_LOG, length: length() }]
    },
    readLog: async (name, from, to, visit) => {
      const isFlushed = await uses.flush()
      const log = uses.log()
      if (E.isLeft(log)) return E.left({ code: log.left._tag, message: describeOpenFailure(log.left, KEY_USES_LOG) })
      const read = await readStore(name, log.right.store, from, to, visit, LOG_EVENT_LIMITS)
      return isFlushed || E.isLeft(read) ? read : UNWRITTEN
    },
    // This log has no derived state.
    liveState: async () => E.right({ length: length(), state: 'null' }),
  }
}

/** Every client proxy names its log `key-uses`. The operator needs a unique name for each, such as `key-uses-2`. */
export const withLogName = (log: string, api: ServiceApi<ProxyMethods>): Omit<ProxyHandle, 'title'> => ({
  ...api,
  logNames: [log],
  logs: async (params) => {
    const listed = await api.logs(params)
    return E.isLeft(listed) ? listed : E.right({ logs: listed.right.logs.map((offer) => ({ ...offer, log })) })
  },
})
