import * as E from 'fp-ts/lib/Either.js'
import type { InstanceAddress } from '@hsmlab/adapter-node/local'
import { historyAt, type ReplayedHsm } from '@hsmlab/audit'
import { handleText } from '@hsmlab/domain'
import type { AsyncResult } from '@hsmlab/operator-api'
import type { ClusterContents, HsmContent } from '../ports/instance.ts'

const contentOf = ({ hsmId, availabilityZone, keys, users }: ReplayedHsm, isMember: boolean): HsmContent => ({
  hsmId,
  availabilityZone: availabilityZone ?? '',
  isMember,
  keys: keys.map(({ handle, label }) => ({ reference: handleText(handle), label })),
  users: users.map(({ username }) => username),
  made: new Set(keys.filter(({ isMadeHere }) => isMadeHere).map(({ label }) => label)),
})

/** Reads the keys and users of each HSM from its log, also if it is stopped or gone. Only the HSMs of `clusterId` count as members. */
export const contents = async (
  address: InstanceAddress,
  clusterId: string | undefined,
): AsyncResult<ClusterContents> => {
  const history = await historyAt(address)
  if (E.isLeft(history)) return history
  const { clusters, hsms, broken } = history.right
  const members = clusters
    .filter((cluster) => cluster.clusterId === (clusterId ?? cluster.clusterId))
    .flatMap((cluster) => cluster.hsms)
  const all = hsms.map((hsm) =>
    contentOf(
      hsm,
      members.some(({ hsmId }) => hsmId === hsm.hsmId),
    ),
  )
  const lacking = members.filter(({ hsmId }) => !hsms.some((hsm) => hsm.hsmId === hsmId))
  // An HSM without a log may not have been created yet.
  const needed = ['controller', ...lacking.flatMap(({ hsmId, availabilityZone }) => [hsmId, availabilityZone])]
  const problem = broken.find(({ log }) => needed.includes(log))
  return E.right({ hsms: all, ...(problem && { unread: `the log ${problem.log} cannot be read: ${problem.message}` }) })
}
