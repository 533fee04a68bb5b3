import * as E from 'fp-ts/lib/Either.js'
import { type InstanceAddress, readHostLosses } from '@hsmlab/adapter-node/local'
import type { AsyncResult, HostLoss } from '@hsmlab/protocol/local'
import type { Logs } from '../logs/log-source.ts'
import { withRunningOrStopped } from '../logs/running-or-stopped.ts'
import { departuresIn } from '../replay/departures.ts'

/** Lists the data that was lost with hosts. Queries the operator if it is running, and reads its data folder otherwise. */
export const hostLossesOf = (instance: InstanceAddress): AsyncResult<ReadonlyArray<HostLoss>> =>
  withRunningOrStopped(
    instance,
    async ({ call }) => {
      const answer = await call('hostLosses', {})
      return E.isLeft(answer) ? answer : E.right(answer.right.losses)
    },
    readHostLosses,
  )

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
