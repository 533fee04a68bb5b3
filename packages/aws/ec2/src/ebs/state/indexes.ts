import { type Index, type IndexEntry, numberKey, scopeOf } from '@hsmlab/aws-kit'
import type { Instance, KeyPair, Snapshot, Volume } from './state.ts'

export type ResourceKind = 'volumes' | 'snapshots' | 'instances' | 'keyPairs'

/** Lookup indexes, all derived from the events. */
export type EbsIndexes = Readonly<{
  /** Ids by kind, account and Region. */
  byScope: Index
  /** Ids by kind, account, Region and client token. */
  byToken: Index
  /** Ids of all resources with tags, by account and Region. */
  tagged: Index
  /** Ids of volumes by instance. */
  attached: Index
  /** Ids of instances by state, in the order in which they reached it. */
  byState: Index
  /**
   * Ids of instances by the interface, group, Elastic IP address, profile association or subnet that they use. A subnet's entries are
   * sorted by address.
   */
  holders: Index
  /** Ids of key pairs by account and Region, sorted by name. */
  keyPairsByName: Index
}>

export const emptyIndexes = (): EbsIndexes => ({
  byScope: new Map(),
  byToken: new Map(),
  tagged: new Map(),
  attached: new Map(),
  byState: new Map(),
  holders: new Map(),
  keyPairsByName: new Map(),
})

const resourceEntries = (
  indexes: EbsIndexes,
  kind: ResourceKind,
  id: string,
  resource: Volume | Snapshot | Instance | KeyPair,
): IndexEntry[] => {
  const scope = scopeOf(resource)
  const entries: IndexEntry[] = [[indexes.byScope, `${kind} ${scope}`, id]]
  if (resource.token !== undefined) entries.push([indexes.byToken, `${kind} ${scope} ${resource.token}`, id])
  if (resource.tags.length > 0) entries.push([indexes.tagged, scope, id])
  return entries
}

export const volumeEntries = (indexes: EbsIndexes, volume: Volume): ReadonlyArray<IndexEntry> => [
  ...resourceEntries(indexes, 'volumes', volume.volumeId, volume),
  ...volume.attachments.map(({ instanceId }): IndexEntry => [indexes.attached, instanceId, volume.volumeId]),
]

export const snapshotEntries = (indexes: EbsIndexes, snapshot: Snapshot): ReadonlyArray<IndexEntry> =>
  resourceEntries(indexes, 'snapshots', snapshot.snapshotId, snapshot)

/** The network interface that the launch request named, or else the interface that was created with the instance. */
export const interfaceIdOf = ({ instanceId, settings }: Instance): string =>
  settings['NetworkInterfaceId'] ?? instanceId.replace('i-', 'eni-')

const holderEntries = ({ holders }: EbsIndexes, instance: Instance): ReadonlyArray<IndexEntry> => {
  const { instanceId, subnetId, address, groups, settings } = instance
  const held = [
    interfaceIdOf(instance),
    ...groups.map(({ id }) => id),
    settings['AllocationId'],
    settings['IamInstanceProfileAssociationId'],
  ]
  const entries = held.flatMap((id): IndexEntry[] => (id ? [[holders, id, instanceId]] : []))
  // The controller already tracks the addresses of the interfaces that it created.
  return 'NetworkInterfaceId' in settings ? entries : [...entries, [holders, subnetId, instanceId, address]]
}

export const instanceEntries = (indexes: EbsIndexes, instance: Instance): ReadonlyArray<IndexEntry> => {
  const { instanceId, state, changedAt } = instance
  return [
    ...resourceEntries(indexes, 'instances', instanceId, instance),
    [indexes.byState, state, instanceId, `${numberKey(changedAt)} ${instanceId}`],
    ...(state === 'terminated' ? [] : holderEntries(indexes, instance)),
  ]
}

export const keyPairEntries = (indexes: EbsIndexes, pair: KeyPair): ReadonlyArray<IndexEntry> => [
  ...resourceEntries(indexes, 'keyPairs', pair.keyPairId, pair),
  [indexes.keyPairsByName, scopeOf(pair), pair.keyPairId, pair.name],
]
