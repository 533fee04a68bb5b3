import * as E from 'fp-ts/lib/Either.js'
import type { ControlClient, InstanceAddress } from '@hsmlab/adapter-node/local'
import { historyAt, type ReplayedHsm } from '@hsmlab/audit'
import { handleText } from '@hsmlab/domain'
import type { AsyncResult } from '@hsmlab/protocol/local'
import type { HsmContent } from '../ports/instance.ts'

const contentOf = ({ hsmId, availabilityZone, keys, users }: ReplayedHsm, isMember: boolean): HsmContent => ({
  hsmId,
  availabilityZone: availabilityZone ?? '',
  isMember,
  keys: keys.map(({ handle, label }) => ({ reference: handleText(handle), label })),
  users: users.map(({ username }) => username),
  made: new Set(keys.filter(({ isMadeHere }) => isMadeHere).map(({ label }) => label)),
})

/** Reads the keys and users of each HSM from its log. HSMs that are stopped or have left the cluster are included. */
export const contents = async (
  address: InstanceAddress,
  control: ControlClient,
): AsyncResult<ReadonlyArray<HsmContent>> => {
  const status = await control.call('status', {})
  if (E.isLeft(status)) return status
  const members = new Set<string>(status.right.clusters.flatMap(({ hsms }) => hsms.map(({ hsmId }) => hsmId)))
  const history = await historyAt(address)
  if (E.isLeft(history)) return history
  return E.right(history.right.hsms.map((hsm) => contentOf(hsm, members.has(hsm.hsmId))))
}
