import * as E from 'fp-ts/lib/Either.js'
import type { AuditReader } from './audit-reader.ts'
import type { LocalClient } from '../wire/local-client.ts'
import type { AuditReaderMethods } from './service-methods.ts'

/** Reads the audit log of a sink in another process. */
export const remoteAuditReader = ({ call }: Pick<LocalClient<AuditReaderMethods>, 'call'>): AuditReader => ({
  read: async (range, visit) => {
    let visiting: Promise<boolean> = Promise.resolve(true)
    const result = await call('audit', { follow: false, ...range }, ({ records }) => {
      visiting = visiting.then((wanted) => wanted && visit(records))
    })
    await visiting
    return E.isLeft(result) ? result : E.right(undefined)
  },
  streams: async () => {
    const result = await call('auditStreams', {})
    return E.isLeft(result) ? result : E.right(result.right.streams)
  },
})
