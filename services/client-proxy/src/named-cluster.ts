import * as E from 'fp-ts/lib/Either.js'
import { unlessThrown } from '@hsmlab/base'
import { chooseCluster, type ClusterChoice, ClusterIdCodec, type ClusterNames, clustersAt } from '@hsmlab/domain'
import type { ClientTool, HasCryptoEngine } from '@hsmlab/ports'
import { pemBlocks } from '@hsmlab/user-files'
import { hsmInServerName, isSimulated } from './configured-addresses.ts'
import type { KnownClusters } from './known-clusters.ts'
import type { ConfigurationProblem } from './why-no-cluster.ts'

const FINGERPRINT_SIZE = 16

/** The beginning of each certificate's SHA-256, in hexadecimal. The jar computes the same (Settings.java). */
export const fingerprintsOf = ({ engine }: HasCryptoEngine, pem: string): ReadonlyArray<string> =>
  pemBlocks(pem).map(({ base64 }) => {
    // A damaged certificate gets a fingerprint that matches no cluster.
    const der = unlessThrown(() => Uint8Array.fromBase64(base64)) ?? new Uint8Array()
    return engine.sha256(der).subarray(0, FINGERPRINT_SIZE).toHex()
  })

/** The clusters whose customer CA has one of the fingerprints. */
export const clustersOfCa = (
  env: HasCryptoEngine,
  { ids, customerCas }: KnownClusters,
  fingerprints: ReadonlyArray<string>,
): ReadonlyArray<string> =>
  ids.filter((id) => fingerprintsOf(env, customerCas.get(id) ?? '').some((own) => fingerprints.includes(own)))

/** A TLS server name may have a cluster's id, the fingerprints of CAs (from the jar), and an HSM's address. A host name names nothing. */
export const namesInServerName = (env: HasCryptoEngine, known: KnownClusters, serverName: string): ClusterNames => {
  const fingerprints = serverName.match(/(?<=\bca-)[\da-f]{32}/g)
  return {
    clusterId: serverName.split('.', 1).find(ClusterIdCodec.is),
    addresses: [hsmInServerName(serverName) ?? []].flat(),
    ofCa: fingerprints === null ? undefined : clustersOfCa(env, known, fingerprints),
  }
}

/** Explains why settings select no cluster. */
export const choiceProblem = (
  choice: Exclude<ClusterChoice, { _tag: 'Chosen' | 'Unnamed' }>,
  { addresses }: ClusterNames,
  tool: ClientTool | 'provider',
): ConfigurationProblem => {
  const configuration = `configuration${addresses.length === 0 ? '' : ` with the address ${addresses.join(', ')}`}`
  const cause =
    choice._tag === 'Unknown'
      ? `There is no cluster ${choice.clusterId} here`
      : `The ${configuration} fits ${choice._tag === 'Several' ? 'several' : 'none of the'} clusters (${choice.clusterIds.join(', ')})`
  const fix =
    tool === 'provider'
      ? 'Give the id of one to withClusterUniqueIdentifier'
      : `Choose one with: configure-${tool} --cluster-id ID. Add --region if it is in another Region`
  return { reasonCode: 'no-single-cluster', message: `${cause}. ${fix}` }
}

/**
 * The cluster of a Java provider that is configured in code. Its id, addresses and CA must all fit, in lenient mode too. `isVerified`: the
 * program has verified the listener with its CA file, which may hold another certificate of the chain. Right(undefined): there is no cluster.
 */
export const providerCluster = (
  known: KnownClusters,
  names: ClusterNames,
  isVerified: boolean,
): E.Either<ConfigurationProblem, string | undefined> => {
  const { clusterId = '', addresses, ofCa = [] } = names
  // After this refusal, the jar dials the addresses as a listener on another host (ConfiguredPlace.java).
  if (known.hasAnswered && addresses.length > 0 && !addresses.some((address) => isSimulated(known, address)))
    return E.left({
      reasonCode: 'foreign-address',
      message: `No HSM of this hsmlab has the address ${addresses.join(', ')}`,
    })
  const located = clustersAt(known, addresses)
  // The identifier is only a name on AWS, and may be the id of a real cluster.
  const isMereName = located.length > 0 && !known.ids.includes(clusterId)
  const choice = chooseCluster(known, isMereName ? { addresses, ofCa } : names)
  if (known.ids.length === 0 || choice._tag === 'Unnamed') return E.right(undefined)
  if (choice._tag === 'Unknown') return E.left(choiceProblem(choice, names, 'provider'))
  const ids = choice._tag === 'Chosen' ? [choice.clusterId] : choice.clusterIds
  if (located.length > 0 && !ids.some((id) => located.includes(id)))
    return E.left(
      `The provider has the id of ${clusterId}, and the HSM addresses of ${located.join(', ')}. Give it those of one cluster`,
    )
  if (!ids.some((id) => ofCa.includes(id)) && !(isVerified && ofCa.length === 0))
    return E.left(
      `The provider's CA file did not sign the certificate of ${ids.join(' or ')}. Give the customer's CA to withHsmCAFilePath`,
    )
  return choice._tag === 'Chosen' ? E.right(choice.clusterId) : E.left(choiceProblem(choice, names, 'provider'))
}
