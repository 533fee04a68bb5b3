import type { ClusterFollower } from '@hsmlab/client'
import type { ClusterDirectory, KnownAddress } from '@hsmlab/domain'
import { type Clock, sleep } from '@hsmlab/ports'

/** The initialized clusters in order of creation, and the addresses that their HSMs have had since this process started. */
export type KnownClusters = ClusterDirectory &
  Readonly<{
    /** False if the controller has not responded, and no cluster is stored. The lists are then empty. */
    hasAnswered: boolean
    /** Each cluster's customer CA as PEM. */
    customerCas: ReadonlyMap<string, string>
    /** The CIDR blocks of the clusters' subnets, except the default ones. */
    subnets: ReadonlyArray<string>
  }>

/** How long to wait for the controller's first response, because it may still be starting. */
const TIMEOUT_MILLIS = 10_000
const PAUSE_MILLIS = 200
const ADDRESSES_MAX = 4096

/** Returns a function that lists the current clusters. It waits for the controller only if no list is known, and `waits` is true. */
export const rememberClusters = (
  clock: Clock,
  follower: ClusterFollower,
): ((waits?: boolean, millis?: number) => Promise<KnownClusters>) => {
  const customerCas = new Map<string, string>()
  let addresses: ReadonlyArray<KnownAddress> = []

  const current = (): KnownClusters => {
    const list = follower.list()
    const clusters = [...(list?.clusters ?? [])]
    for (const [id, { trustAnchor }] of clusters) if (trustAnchor) customerCas.set(id, trustAnchor.certificate)
    const present = clusters.flatMap(([clusterId, { membership }]) =>
      membership.members.map(({ eniIp }) => ({ address: eniIp, clusterId, isGone: false })),
    )
    const isEarlier = ({ address, clusterId }: KnownAddress): boolean =>
      !present.some((one) => one.address === address && one.clusterId === clusterId)
    const gone = addresses.filter(isEarlier).map((known) => ({ ...known, isGone: true }))
    addresses = [...present, ...gone].slice(0, ADDRESSES_MAX)
    const ids = clusters.map(([id]) => id)
    return { hasAnswered: list !== undefined, ids, addresses, customerCas, subnets: list?.subnets ?? [] }
  }

  return async (waits = true, millis) => {
    const begin = clock.monotonicMillis()
    for (;;) {
      await follower.refresh(millis)
      if (follower.list() !== undefined || !waits || clock.monotonicMillis() - begin > TIMEOUT_MILLIS) return current()
      await sleep(clock, PAUSE_MILLIS)
    }
  }
}
