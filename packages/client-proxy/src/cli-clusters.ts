import * as E from 'fp-ts/lib/Either.js'
import type { ClientSocket, ServedCluster } from '@hsmlab/client'
import { ClusterIdCodec } from '@hsmlab/domain'
import { utf8Bytes } from '@hsmlab/event-sourcing'
import type { RemoteProgram } from './admit-program.ts'
import type { ClusterClients } from './cluster-clients.ts'
import type { ClusterSelector, SelectedCluster } from './cluster-selector.ts'
import { damagedSettings, notReached } from './why-no-cluster.ts'

const servedCluster = async ({
  client,
  library: { keyAvailabilityCheck },
}: SelectedCluster): Promise<E.Either<string, ServedCluster>> => {
  let why = 'Its HSMs name no cluster.'
  // A client that is configured with addresses only must get the cluster id from an HSM.
  if (client.clusterId() === undefined) {
    // The console and the metrics know the proxy's own application by this name.
    const application = client.openApplication('door', { keyAvailabilityCheck })
    const info = await application.hsmInfo()
    if (E.isLeft(info)) why = info.left.message
    await application.close()
  }
  const clusterId = ClusterIdCodec.decode(client.clusterId())
  return E.isLeft(clusterId)
    ? E.left(notReached(undefined, why))
    : E.right({ clusterId: clusterId.right, client, keyAvailabilityCheck })
}

/** Lists the clusters that one `cloudhsm-cli` can use. Fails with the first cluster's reason if none is usable. */
export const cliClusters =
  (selector: ClusterSelector, clients: ClusterClients, remote?: RemoteProgram): ClientSocket['clusters'] =>
  async (note, wanted, own) => {
    const selected = await selector.select('cli', { note, wanted, own: own === undefined ? undefined : utf8Bytes(own) })
    if (E.isLeft(selected))
      return E.left({ code: 'ConfigurationMalformed', message: damagedSettings(selected.left, own !== undefined) })
    const refusals = await Promise.all(selected.right.map(({ client }) => clients.whyRefused(client, remote)))
    const [refusal] = refusals.filter((why) => why !== undefined)
    const admitted = selected.right.filter((_, i) => refusals[i] === undefined)
    if (admitted.length === 0 && refusal !== undefined) return E.left({ code: 'ClientRefused', message: refusal })
    const results = await Promise.all(admitted.map(servedCluster))
    // A cluster whose id is unknown cannot be addressed, and must not block the other clusters.
    const clusters = results.flatMap((cluster) => (E.isRight(cluster) ? [cluster.right] : []))
    if (clusters.length > 0) return E.right(clusters)
    const [unreached] = results
    if (unreached !== undefined && E.isLeft(unreached)) return E.left({ code: 'NoCluster', message: unreached.left })
    return E.left({ code: 'NoCluster', message: await selector.whyNoCluster() })
  }
