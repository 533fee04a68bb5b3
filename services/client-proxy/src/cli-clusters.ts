import * as E from 'fp-ts/lib/Either.js'
import { utf8Bytes } from '@hsmlab/base'
import type { ClientSocket, ServedCluster } from '@hsmlab/client'
import { ClusterIdCodec } from '@hsmlab/domain'
import type { LocalError } from '@hsmlab/operator-api'
import type { Rejection } from '@hsmlab/pkcs11'
import { type AdmitProgram, MASS_START } from './admit-program.ts'
import type { ClusterSelector, SelectedCluster } from './cluster-selector.ts'
import type { RemoteProgram } from './settings-files.ts'
import { damagedSettings, type NoCluster, notReached } from './why-no-cluster.ts'

type Needs = Readonly<{
  selector: ClusterSelector
  admit: AdmitProgram
  failsStart: () => boolean
  onStart: (own: Uint8Array | undefined, wanted: string | undefined) => void
}>

const refused = ({ message, cure, reasonCode, component }: Rejection): LocalError => ({
  code: 'ClientRefused',
  message,
  ...(cure && { cure }),
  ...(reasonCode && { reasonCode }),
  ...(component && { component }),
})

const admission =
  ({ admit, failsStart }: Needs, cluster: SelectedCluster): NonNullable<ServedCluster['admit']> =>
  async (strictness) => {
    if (failsStart()) return E.left(refused(MASS_START))
    // A profile must not report a leniency for a client that is still opening its first channels.
    const isConnecting = cluster.client.connections().every(({ silence }) => silence === Infinity)
    const waitsForHsms = isConnecting && strictness.isChecked()
    return E.mapLeft(refused)(await admit(cluster, { strictness, isResumed: false, waitsForHsms }))
  }

const servedCluster = async (needs: Needs, cluster: SelectedCluster): Promise<E.Either<NoCluster, ServedCluster>> => {
  const { client } = cluster
  const { keyAvailabilityCheck, ecdsaWithWeakHashFunction } = cluster.library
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
    : E.right({
        clusterId: clusterId.right,
        client,
        keyAvailabilityCheck,
        ecdsaWithWeakHashFunction,
        admit: admission(needs, cluster),
      })
}

/** Lists the clusters that one `cloudhsm-cli` can use. Fails with the first cluster's reason if none is usable. */
export const cliClusters =
  (needs: Needs, remote?: RemoteProgram): ClientSocket['clusters'] =>
  async (note, wanted, own, path) => {
    const { selector, onStart } = needs
    const bytes = own === undefined ? undefined : utf8Bytes(own)
    onStart(path === undefined ? bytes : utf8Bytes(`${own}\0cli\0${path}`), wanted)
    const selected = await selector.select('cli', {
      note,
      wanted,
      remote,
      own: bytes,
    })
    if (E.isLeft(selected))
      return E.left({ code: 'ConfigurationMalformed', ...damagedSettings(selected.left, own !== undefined) })
    const results = await Promise.all(selected.right.map((cluster) => servedCluster(needs, cluster)))
    // A cluster whose id is unknown cannot be addressed, and must not block the other clusters.
    const clusters = results.flatMap((cluster) => (E.isRight(cluster) ? [cluster.right] : []))
    if (clusters.length > 0) return E.right(clusters)
    const [unreached] = results
    if (unreached !== undefined && E.isLeft(unreached)) return E.left({ code: 'NoCluster', ...unreached.left })
    return E.left({ code: 'NoCluster', ...(await selector.whyNoCluster()) })
  }
