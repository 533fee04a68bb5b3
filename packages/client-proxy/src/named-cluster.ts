import * as E from 'fp-ts/lib/Either.js'
import { fromBase64, type Base64 } from '@hsmlab/event-sourcing'
import type { HasCryptoEngine } from '@hsmlab/ports'
import { pemBlocks } from '@hsmlab/user-files'
import { isHsmAddress } from './configured-addresses.ts'
import type { Authority, ConfigurationProblem } from './configured-clusters.ts'

/** How the configuration of a Java provider names its cluster. */
export type ClusterNames = Readonly<{
  clusterId: string | undefined
  addresses: ReadonlyArray<string>
  /** The fingerprints of the certificates in its CA file. */
  fingerprints: ReadonlyArray<string>
  /** The program has verified the listener's certificate with that file, which may hold another certificate of the chain than the CA's. */
  isVerified: boolean
}>

const FINGERPRINT_SIZE = 16

/** The beginning of each certificate's SHA-256, in hexadecimal. The jar computes the same (Settings.java). */
const fingerprintsOf = ({ engine }: HasCryptoEngine, pem: string): ReadonlyArray<string> =>
  pemBlocks(pem).map(({ base64 }) =>
    [...engine.sha256(fromBase64(base64 as Base64)).subarray(0, FINGERPRINT_SIZE)]
      .map((byte) => byte.toString(16).padStart(2, '0'))
      .join(''),
  )

/** The clusters whose customer CA has one of the fingerprints. */
export const clustersOfCa = async (
  env: HasCryptoEngine,
  { knownClusters }: Pick<Authority, 'knownClusters'>,
  fingerprints: ReadonlyArray<string>,
): Promise<ReadonlyArray<string>> => {
  const found: string[] = []
  for (const id of (await knownClusters.ids()) ?? []) {
    const own = fingerprintsOf(env, (await knownClusters.customerCa(id)) ?? '')
    if (own.some((fingerprint) => fingerprints.includes(fingerprint))) found.push(id)
  }
  return found
}

/** The clusters in which an HSM has one of the addresses, or else had one. */
const clustersAt = async (
  { knownClusters }: Authority,
  addresses: ReadonlyArray<string>,
): Promise<ReadonlyArray<string>> => {
  const matches = (await knownClusters.addresses()).filter(({ address }) => addresses.includes(address))
  const present = matches.filter(({ isGone }) => !isGone)
  return [...new Set((present.length > 0 ? present : matches).map(({ clusterId }) => clusterId))]
}

/**
 * The only cluster that fits the id, the addresses and the CA. There is no default, because a program with a provider for each cluster
 * would otherwise get one cluster's keys from all of them. Right(undefined) means that there is no cluster at all.
 */
export const namedCluster = async (
  env: HasCryptoEngine,
  authority: Authority,
  { clusterId, addresses, fingerprints, isVerified }: ClusterNames,
): Promise<E.Either<ConfigurationProblem, string | undefined>> => {
  const ofCa = await clustersOfCa(env, authority, fingerprints)
  const all = (await authority.knownClusters.ids()) ?? []
  const isSimulated = await Promise.all(addresses.map((address) => isHsmAddress(authority, address)))
  // After this refusal, the jar dials the addresses as a listener on another host (ConfiguredPlace.java).
  if (addresses.length > 0 && !isSimulated.includes(true))
    return E.left({
      reasonCode: 'foreign-address',
      message: `No HSM of this hsmlab has the address ${addresses.join(', ')}`,
    })
  if (all.length === 0) return E.right(undefined)

  const atAddresses = await clustersAt(authority, addresses)
  const isKnown = clusterId !== undefined && all.includes(clusterId)
  if (clusterId !== undefined && !isKnown && atAddresses.length === 0)
    return E.left(`There is no cluster ${clusterId} here`)
  const located = atAddresses.length > 0 ? atAddresses : all
  if (isKnown && !located.includes(clusterId)) {
    return E.left(
      `The provider has the id of ${clusterId}, and the HSM addresses of ${located.join(', ')}. Give it those of one cluster`,
    )
  }
  const named = isKnown ? [clusterId] : located
  const trusted = named.filter((id) => ofCa.includes(id) || (isVerified && ofCa.length === 0))
  if (trusted.length === 1) return E.right(trusted[0])
  return E.left(
    trusted.length === 0
      ? `The provider's CA file did not sign the certificate of ${named.join(' or ')}. Give the customer's CA to withHsmCAFilePath`
      : `The provider's configuration fits several clusters (${trusted.join(', ')}). Give the id of one to withClusterUniqueIdentifier`,
  )
}
