import * as E from 'fp-ts/lib/Either.js'
import { KEY_USES_LOG, type KeyUses } from '@hsmlab/client-proxy/key-uses'
import { describeOpenFailure } from '@hsmlab/event-store'
import { type LogOwner, readStore } from '@hsmlab/operator'

/** The log of key uses for the operator. A cut or a reading includes all uses that were counted before it. */
export const shownUses = (uses: KeyUses): LogOwner => {
  const length = (): number => {
    const log = uses.log()
    return E.isLeft(log) ? 0 : log.right.store.durableHead().revision
  }
  return {
    logs: async ({ cut = false } = {}) => {
      if (cut) await uses.flush()
      return [{ log: KEY_USES_LOG, length: length() }]
    },
    readLog: async (_, from, to, visit) => {
      await uses.flush()
      const log = uses.log()
      if (E.isRight(log)) return readStore(log.right.store, from, to, visit)
      return E.left({ code: log.left._tag, message: describeOpenFailure(log.left, KEY_USES_LOG) })
    },
    // Counts fold to no state.
    liveState: async () => E.right({ length: length(), state: 'null' }),
  }
}

/** The log of a client proxy in another process, under the name that it has in the product: `key-uses-2`. */
export const usesUnder = (name: string, owner: LogOwner): LogOwner => ({
  ...owner,
  logs: async (options) => (await owner.logs(options)).map((offer) => ({ ...offer, log: name })),
})
