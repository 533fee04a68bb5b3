import * as E from 'fp-ts/lib/Either.js'
import type { Application, ClusterClient } from '@hsmlab/client'
import type { ClusterMode } from '@hsmlab/crypto'
import type { HsmInfo } from '@hsmlab/protocol'

/**
 * Caches the properties of a cluster's HSMs, which are the same for all HSMs and never change. Until an HSM has responded, the cluster is
 * assumed to be in FIPS mode, which is stricter.
 */
export interface ClusterFacts {
  readonly known: (client: ClusterClient) => HsmInfo | undefined
  readonly mode: (client: ClusterClient) => ClusterMode
  /** Queries an HSM unless the properties are cached. Resolves to `undefined` if no HSM responds; the next call tries again. */
  readonly learn: (client: ClusterClient, application: Application) => Promise<HsmInfo | undefined>
}

/** `fips-state` begins with 2 in FIPS mode and with 0 otherwise (CloudHSM CLI, "cluster hsm-info"). */
const isFips = ({ fipsState }: HsmInfo): boolean => !fipsState.startsWith('0')

export const createClusterFacts = (): ClusterFacts => {
  const byClient = new WeakMap<ClusterClient, Readonly<{ clusterId: string | undefined; info: HsmInfo }>>()

  const known = (client: ClusterClient): HsmInfo | undefined => {
    const entry = byClient.get(client)
    return entry !== undefined && entry.clusterId === client.clusterId() ? entry.info : undefined
  }

  return {
    known,
    mode: (client) => {
      const info = known(client)
      return info === undefined || isFips(info) ? 'FIPS' : 'NON_FIPS'
    },
    learn: async (client, application) => {
      const before = known(client)
      if (before !== undefined) return before
      const clusterId = client.clusterId()
      const answer = await application.hsmInfo()
      const info = E.isRight(answer) ? answer.right[0] : undefined
      if (info !== undefined) byClient.set(client, { clusterId, info })
      return info
    },
  }
}
