import type { SortedMap } from '@hsmlab/aws-kit'
import type { Tag } from '@hsmlab/domain/cluster'
import type { Block, EbsEventOf, HostKey } from './events.ts'
import { type EbsIndexes, emptyIndexes } from './indexes.ts'

/** Blocks by index. Missing blocks were never written, and read as zeros. */
export type Blocks = SortedMap<number, Omit<Block, 'index'>>

export type Attachment = HostKey &
  Readonly<{ instanceId: string; device: string; at: number; endsWithInstance?: true | undefined }>

type CreatedResource<Type extends 'VolumeCreated' | 'SnapshotStarted' | 'InstanceLaunched' | 'KeyPairAdded'> = Omit<
  EbsEventOf<Type>,
  'type' | 'blocksOf'
> &
  Readonly<{ at: number }>

/** `before` is the volume as it was before its last modification. */
export type Volume = CreatedResource<'VolumeCreated'> &
  Readonly<{
    attachments: ReadonlyArray<Attachment>
    blocks: Blocks
    modification?: Readonly<{ at: number; before: Omit<EbsEventOf<'VolumeModified'>, 'type'> }>
  }>

/** `written` has the indexes of the blocks from PutSnapshotBlock. */
export type Snapshot = CreatedResource<'SnapshotStarted'> &
  Readonly<{
    blocks: Blocks
    written: Set<number>
    writtenAt: number
    completedAt?: number
    failure?: string
  }>

export type InstanceState = 'running' | 'stopped' | 'terminated'
export type Instance = CreatedResource<'InstanceLaunched'> &
  Readonly<{ state: InstanceState; changedAt: number; reason?: Readonly<{ code: string; message: string }> }>

export type KeyPair = CreatedResource<'KeyPairAdded'>

export type Defaults = Omit<EbsEventOf<'DefaultsSet'>, 'type'>

/** The EBS state of all accounts and Regions. The fold mutates its maps, which belong to a single process. */
export type EbsState = {
  readonly volumes: Map<string, Volume>
  readonly snapshots: Map<string, Snapshot>
  readonly instances: Map<string, Instance>
  readonly keyPairs: Map<string, KeyPair>
  /** By account and Region. */
  readonly defaults: Map<string, Defaults>
  /** The reference count of each file, over volumes, snapshots and hosts. */
  readonly files: Map<string, number>
  readonly indexes: EbsIndexes
}

export const emptyState = (): EbsState => ({
  volumes: new Map(),
  snapshots: new Map(),
  instances: new Map(),
  keyPairs: new Map(),
  defaults: new Map(),
  files: new Map(),
  indexes: emptyIndexes(),
})

type ResourceScope = Readonly<{ account: string; region: string }>

export const defaultsAt = ({ defaults }: EbsState, { account, region }: ResourceScope): Defaults =>
  defaults.get(`${account} ${region}`) ?? { account, region, isEncrypted: false }

/** Finds a taggable resource of EBS by its id. */
export const taggedAs = (
  { volumes, snapshots, instances, keyPairs }: EbsState,
  id: string,
): (ResourceScope & Readonly<{ tags: ReadonlyArray<Tag> }>) | undefined =>
  volumes.get(id) ?? snapshots.get(id) ?? instances.get(id) ?? keyPairs.get(id)
