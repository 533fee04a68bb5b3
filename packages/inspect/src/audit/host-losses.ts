import * as E from 'fp-ts/lib/Either.js'
import { type ProductAddress, readHostLosses } from '@hsmlab/adapter-node/local'
import type { HostLoss } from '@hsmlab/protocol/local'
import type { Logs } from '../logs/log-source.ts'
import { withProduct } from '../logs/with-logs.ts'
import type { AsyncResult } from '../problem.ts'
import { departuresIn } from '../replay/departures.ts'

/** The data that was lost with hosts: from the running operator, otherwise from its data folder. */
export const hostLossesOf = (product: ProductAddress): AsyncResult<ReadonlyArray<HostLoss>> =>
  withProduct(
    product,
    async ({ call }) => {
      const answer = await call('hostLosses', {})
      return E.isLeft(answer) ? answer : E.right(answer.right.losses)
    },
    readHostLosses,
  )

/** Whether nothing is lost for good. The HSMs give a new audit sink all records back, unless an HSM had left its cluster before. */
export const areRecovered = async (logs: Logs, losses: ReadonlyArray<HostLoss>): Promise<boolean> => {
  if (losses.length === 0) return true
  const departures = [...(await departuresIn(logs)).values()]
  return losses.every(
    ({ service, kind, atMicros }) =>
      service === 'audit-sink' && kind === 'forgotten' && departures.every((left) => left.atMicros > atMicros),
  )
}
