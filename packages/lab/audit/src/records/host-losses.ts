import type { HostLoss } from '@hsmlab/operator-api'
import type { Logs } from '../logs/log-source.ts'
import { departuresIn } from '../replay/departures.ts'

/**
 * Whether the remaining logs have all their data. A forgotten client proxy's log is not among them. The HSMs resend all records to a new
 * audit sink, unless an HSM had already left its cluster.
 */
export const areRecovered = async (logs: Logs, losses: ReadonlyArray<HostLoss>): Promise<boolean> => {
  if (losses.length === 0) return true
  const departures = [...(await departuresIn(logs)).values()]
  return losses.every(
    ({ service, kind, atMicros }) =>
      kind === 'forgotten' &&
      (service.startsWith('client-proxy') ||
        (service === 'audit-sink' && departures.every((left) => left.atMicros > atMicros))),
  )
}
