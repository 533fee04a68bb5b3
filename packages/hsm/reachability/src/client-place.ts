import * as E from 'fp-ts/lib/Either.js'
import * as t from 'io-ts'
import { struct } from '@hsmlab/base'
import { CLUSTER_GROUP, type ClientPlace, PLACE_PATTERNS } from '@hsmlab/domain/cluster'

const MaybeText = t.union([t.string, t.undefined])

export const ClientPlaceCodec = struct(
  { subnetId: t.string, groups: t.readonlyArray(t.string) },
  { address: MaybeText, account: MaybeText },
)

type Variables = Readonly<Record<string, string | undefined>>

/** The environment variables that pass the network location of its clients to a service. */
export const placeVariables = (place: ClientPlace | undefined): Readonly<Record<string, string>> => ({
  HSMLAB_CLIENT_SUBNET: place?.subnetId ?? '',
  HSMLAB_CLIENT_ADDRESS: place?.address ?? '',
  HSMLAB_CLIENT_GROUPS: place?.groups.join(',') ?? '',
  HSMLAB_CLIENT_ACCOUNT: place?.account ?? '',
})

/**
 * Parses the variables of `placeVariables`. The result is `undefined` if no subnet is set, and then clients reach all HSMs. A Left names
 * the malformed variable and its expected format.
 */
export const readPlaceVariables = (environment: Variables): E.Either<string, ClientPlace | undefined> => {
  const subnetId = environment['HSMLAB_CLIENT_SUBNET'] ?? ''
  const address = environment['HSMLAB_CLIENT_ADDRESS'] ?? ''
  const account = environment['HSMLAB_CLIENT_ACCOUNT'] ?? ''
  const groups = (environment['HSMLAB_CLIENT_GROUPS'] ?? '')
    .split(',')
    .map((group) => group.trim())
    .filter((group) => group !== '')
  if (subnetId === '') return E.right(undefined)
  if (!PLACE_PATTERNS.subnetId.test(subnetId))
    return E.left('HSMLAB_CLIENT_SUBNET must be a subnet id, such as subnet-0123456789abcdef0')
  if (address !== '' && !PLACE_PATTERNS.address.test(address))
    return E.left('HSMLAB_CLIENT_ADDRESS must be an IPv4 address, such as 10.0.1.77')
  if (!groups.every((group) => PLACE_PATTERNS.group.test(group)))
    return E.left(
      `HSMLAB_CLIENT_GROUPS must list ids of security groups, or ${CLUSTER_GROUP}, with commas between them`,
    )
  if (account !== '' && !PLACE_PATTERNS.account.test(account))
    return E.left('HSMLAB_CLIENT_ACCOUNT must be an account of 12 digits')
  return E.right({
    subnetId,
    groups: groups.length === 0 ? [CLUSTER_GROUP] : groups,
    ...(address === '' ? {} : { address }),
    ...(account === '' ? {} : { account }),
  })
}
