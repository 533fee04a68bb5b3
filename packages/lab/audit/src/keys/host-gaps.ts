import * as E from 'fp-ts/lib/Either.js'
import { serviceOf } from '../logs/log-names.ts'
import type { Logs } from '../logs/log-source.ts'

/** The gaps that lost or restored hosts have left in the logs of one kind, such as `key-uses`. Times are on the machine's clock. */
export const hostGaps = ({ hostLosses = E.right([]) }: Logs, kind: string) => {
  if (E.isLeft(hostLosses))
    return [{ log: kind, why: hostLosses.left.message, fromMicros: 0, toMicros: Date.now() * 1000 }]
  return hostLosses.right
    .filter(({ service }) => service.startsWith(serviceOf(kind)))
    .map(({ service, kind: cause, atMicros }) => ({
      log: service.replace(serviceOf(kind), kind),
      why: `The data of ${service} was ${cause === 'forgotten' ? 'given up' : 'replaced by another copy'}, so uses and exports may be missing.`,
      fromMicros: 0,
      toMicros: atMicros,
    }))
}
