import { groupOf, itemsIn, listingOf, scopeOf } from '@hsmlab/aws-kit'
import { type AccountRegion, isOf } from '@hsmlab/domain/cluster'
import type { Collection } from '../../network/described.ts'
import type { ResourceKind } from './indexes.ts'
import type { EbsState, Instance, KeyPair, Snapshot, Volume } from './state.ts'

type Resources = { volumes: Volume; snapshots: Snapshot; instances: Instance; keyPairs: KeyPair }
type Maps = { readonly [Kind in ResourceKind]: ReadonlyMap<string, Resources[Kind]> }

const mapOf = <Kind extends ResourceKind>(maps: Maps, kind: Kind): Maps[Kind] => maps[kind]

const ID_FILTERS = { volumes: 'volume-id', snapshots: 'snapshot-id', instances: 'instance-id', keyPairs: 'key-pair-id' }

/** Instances that were launched together keep their order. */
const oldestFirst = (one: Resources[ResourceKind], other: Resources[ResourceKind]): number =>
  one.at - other.at || ('index' in one && 'index' in other ? one.index - other.index : 0)

/** The resources that the request with this client token created. */
export const madeWith = <Kind extends ResourceKind>(
  state: EbsState,
  kind: Kind,
  scope: AccountRegion,
  token: string | undefined,
): ReadonlyArray<Resources[Kind]> => {
  const all = mapOf(state, kind)
  const group = `${kind} ${scopeOf(scope)} ${token}`
  return token === undefined ? [] : itemsIn(state.indexes.byToken, group, all).toSorted(oldestFirst)
}

/** The resources of one kind that an account has in a Region, for a Describe operation. */
export const ownedBy = <Kind extends ResourceKind>(
  state: EbsState,
  kind: Kind,
  scope: AccountRegion,
  isListed: (item: Resources[Kind]) => boolean = () => true,
): Collection<Resources[Kind]> => {
  const all = mapOf(state, kind)
  const isWanted = (item: Resources[Kind]): boolean => isOf(scope)(item) && isListed(item)
  const at = (id: string): Resources[Kind] | undefined => {
    const item = all.get(id)
    return item !== undefined && isWanted(item) ? item : undefined
  }
  const named = (ids: ReadonlyArray<string>): ReadonlyArray<Resources[Kind]> =>
    [...new Set(ids)].flatMap((id) => at(id) ?? []).sort(oldestFirst)
  return {
    named,
    whole: () => [...all.values()].filter(isWanted),
    listing: listingOf(groupOf(state.indexes.byScope, `${kind} ${scopeOf(scope)}`), at),
    lookUp: (filter, values) => {
      if (filter === ID_FILTERS[kind]) return named(values)
      if (filter !== 'attachment.instance-id') return undefined
      return named(values.flatMap((instanceId) => groupOf(state.indexes.attached, instanceId).valuesArray()))
    },
  }
}

/** Finds an instance that uses this subnet, security group, network interface, Elastic IP address or profile association. */
export const holderOf = ({ indexes, instances }: EbsState, id: string): Instance | undefined => {
  const [instanceId = ''] = groupOf(indexes.holders, id).values()
  return instances.get(instanceId)
}

export const keyPairNamed = (
  { indexes, keyPairs }: EbsState,
  scope: AccountRegion,
  name: string,
): KeyPair | undefined => keyPairs.get(groupOf(indexes.keyPairsByName, scopeOf(scope)).get(name) ?? '')
