import { groupOf, numberKey, putIndexed, sortedMap } from '@hsmlab/aws-kit'
import type { Fact } from '@hsmlab/event-sourcing'
import type { EbsEvent, EbsEventOf, HostKey } from './events.ts'
import { instanceEntries, keyPairEntries, snapshotEntries, volumeEntries } from './indexes.ts'
import type { Attachment, Blocks, EbsState, Instance, InstanceState, KeyPair, Snapshot, Volume } from './state.ts'

/** EC2 lists instances for about an hour after their termination. */
const TERMINATED_MICROS = 3_600_000_000

const need = ({ files }: EbsState, file: string | undefined): void => {
  if (file !== undefined) files.set(file, (files.get(file) ?? 0) + 1)
}
const leave = ({ files }: EbsState, file: string | undefined): void => {
  if (file === undefined) return
  const left = (files.get(file) ?? 1) - 1
  if (left > 0) files.set(file, left)
  else files.delete(file)
}

const copied = (state: EbsState, id: string | undefined): Blocks => {
  const source = id === undefined ? undefined : (state.volumes.get(id) ?? state.snapshots.get(id))
  const blocks: Blocks = sortedMap(source?.blocks.toArray())
  for (const { file } of blocks.values()) need(state, file)
  return blocks
}
const leaveAll = (state: EbsState, blocks: Blocks | undefined): void => {
  for (const { file } of blocks?.values() ?? []) leave(state, file)
}

const putVolume = ({ volumes, indexes }: EbsState, id: string, volume: Volume | undefined): void =>
  putIndexed(volumes, id, volume, (each) => volumeEntries(indexes, each))

const putSnapshot = ({ snapshots, indexes }: EbsState, id: string, snapshot: Snapshot | undefined): void =>
  putIndexed(snapshots, id, snapshot, (each) => snapshotEntries(indexes, each))

const putInstance = ({ instances, indexes }: EbsState, id: string, instance: Instance | undefined): void =>
  putIndexed(instances, id, instance, (each) => instanceEntries(indexes, each))

const putKeyPair = ({ keyPairs, indexes }: EbsState, id: string, pair: KeyPair | undefined): void =>
  putIndexed(keyPairs, id, pair, (each) => keyPairEntries(indexes, each))

const setVolume = (state: EbsState, id: string, change: (volume: Volume) => Volume): void => {
  const volume = state.volumes.get(id)
  if (volume !== undefined) putVolume(state, id, change(volume))
}

const setSnapshot = (state: EbsState, id: string, change: (snapshot: Snapshot) => Snapshot): void => {
  const snapshot = state.snapshots.get(id)
  if (snapshot !== undefined) putSnapshot(state, id, change(snapshot))
}

const setAttachment = (
  state: EbsState,
  { volumeId, instanceId }: Readonly<{ volumeId: string; instanceId: string }>,
  change: (attachment: Attachment) => ReadonlyArray<Attachment>,
): void =>
  setVolume(state, volumeId, (volume) => ({
    ...volume,
    attachments: volume.attachments.flatMap((one) => {
      if (one.instanceId !== instanceId) return [one]
      leave(state, one.hostKey)
      return change(one)
    }),
  }))

const modified = (volume: Volume, event: EbsEventOf<'VolumeModified'>, at: number): Volume => {
  const { type: _type, ...next } = event
  const { iops, throughput, isShared, ...same } = volume
  const before = {
    volumeId: volume.volumeId,
    size: volume.size,
    kind: volume.kind,
    ...(iops !== undefined && { iops }),
    ...(throughput !== undefined && { throughput }),
    ...(isShared && { isShared }),
  }
  return { ...same, ...next, modification: { at, before } }
}

const write = (state: EbsState, { id, blocks }: EbsEventOf<'BlocksWritten'>, at: number): void => {
  const target = state.volumes.get(id) ?? state.snapshots.get(id)
  if (target === undefined) return
  for (const { index, file, sum } of blocks) {
    leave(state, target.blocks.get(index)?.file)
    need(state, file)
    target.blocks.set(index, { file, sum })
  }
  setSnapshot(state, id, (snapshot) => {
    for (const { index } of blocks) snapshot.written.add(index)
    return { ...snapshot, writtenAt: at }
  })
}

const setInstance = (state: EbsState, id: string, change: Partial<Instance>): void => {
  const instance = state.instances.get(id)
  if (instance !== undefined) putInstance(state, id, { ...instance, ...change })
}

const forgetTerminated = (state: EbsState, at: number): void => {
  const old = groupOf(state.indexes.byState, 'terminated').getRange('', numberKey(Math.max(0, at - TERMINATED_MICROS)))
  for (const [, id] of old) putInstance(state, id, undefined)
}

const ended = (state: InstanceState, at: number, reason: Instance['reason'] & object): Partial<Instance> => ({
  state,
  changedAt: at,
  reason,
})

const started = ({ reason: _reason, ...instance }: Instance, at: number): Instance => ({
  ...instance,
  state: 'running',
  changedAt: at,
})

const withKey = (
  { instanceId, device, at, endsWithInstance }: Attachment,
  { hostKey, grantId }: HostKey,
): Attachment => ({
  instanceId,
  device,
  at,
  ...(endsWithInstance && { endsWithInstance }),
  ...(hostKey !== undefined && { hostKey }),
  ...(grantId !== undefined && { grantId }),
})

const retag = (state: EbsState, ids: ReadonlyArray<string>, change: (tags: Volume['tags']) => Volume['tags']): void => {
  for (const id of ids) {
    setVolume(state, id, (volume) => ({ ...volume, tags: change(volume.tags) }))
    setSnapshot(state, id, (snapshot) => ({ ...snapshot, tags: change(snapshot.tags) }))
    setInstance(state, id, { tags: change(state.instances.get(id)?.tags ?? []) })
    const pair = state.keyPairs.get(id)
    if (pair !== undefined) putKeyPair(state, id, { ...pair, tags: change(pair.tags) })
  }
}

/** Applies a logged event without validating it. Mutates `state`. */
export const evolveEbs = (state: EbsState, { at, event }: Fact<EbsEvent>): EbsState => {
  switch (event.type) {
    case 'VolumeCreated': {
      const { type: _type, blocksOf, ...volume } = event
      putVolume(state, event.volumeId, { ...volume, at, attachments: [], blocks: copied(state, blocksOf) })
      break
    }
    case 'VolumeModified':
      setVolume(state, event.volumeId, (volume) => modified(volume, event, at))
      break
    case 'VolumeDeleted':
      leaveAll(state, state.volumes.get(event.volumeId)?.blocks)
      putVolume(state, event.volumeId, undefined)
      break
    case 'VolumeAttached': {
      const { type: _type, volumeId, ...attachment } = event
      need(state, event.hostKey)
      setVolume(state, volumeId, (volume) => ({
        ...volume,
        attachments: [...volume.attachments, { ...attachment, at }],
      }))
      break
    }
    case 'VolumeDetached':
      setAttachment(state, event, () => [])
      break
    case 'HostKeyChanged':
      need(state, event.hostKey)
      setAttachment(state, event, (attachment) => [withKey(attachment, event)])
      break
    case 'BlocksWritten':
      write(state, event, at)
      break
    case 'SnapshotStarted': {
      const { type: _type, blocksOf, ...snapshot } = event
      const blocks = copied(state, blocksOf)
      putSnapshot(state, event.snapshotId, { ...snapshot, at, blocks, written: new Set(), writtenAt: at })
      break
    }
    case 'SnapshotCompleted':
      setSnapshot(state, event.snapshotId, (snapshot) => ({ ...snapshot, completedAt: at }))
      break
    case 'SnapshotFailed':
      setSnapshot(state, event.snapshotId, (snapshot) => ({ ...snapshot, failure: event.message }))
      break
    case 'SnapshotDeleted':
      leaveAll(state, state.snapshots.get(event.snapshotId)?.blocks)
      putSnapshot(state, event.snapshotId, undefined)
      break
    case 'InstanceLaunched': {
      forgetTerminated(state, at)
      const { type: _type, ...instance } = event
      putInstance(state, event.instanceId, { ...instance, at, state: 'running', changedAt: at })
      break
    }
    case 'InstanceStarted': {
      const instance = state.instances.get(event.instanceId)
      if (instance !== undefined) putInstance(state, event.instanceId, started(instance, at))
      break
    }
    case 'InstanceStopped':
      setInstance(state, event.instanceId, ended('stopped', at, event.reason))
      break
    case 'InstanceTerminated':
      setInstance(state, event.instanceId, ended('terminated', at, event.reason))
      break
    case 'InstanceSet': {
      const settings = { ...state.instances.get(event.instanceId)?.settings, ...event.settings }
      setInstance(state, event.instanceId, { settings })
      break
    }
    case 'InstanceModified': {
      const { kind, groups, userData } = event
      setInstance(state, event.instanceId, {
        ...(kind !== undefined && { kind }),
        ...(groups && { groups }),
        ...(userData !== undefined && { userData }),
      })
      break
    }
    case 'AttachmentModified':
      setAttachment(state, event, ({ endsWithInstance: _before, ...attachment }) => {
        need(state, attachment.hostKey)
        return [event.endsWithInstance ? { ...attachment, endsWithInstance: true } : attachment]
      })
      break
    case 'KeyPairAdded': {
      const { type: _type, ...pair } = event
      putKeyPair(state, event.keyPairId, { ...pair, at })
      break
    }
    case 'KeyPairDeleted':
      putKeyPair(state, event.keyPairId, undefined)
      break
    case 'DefaultsSet': {
      const { type: _type, ...defaults } = event
      state.defaults.set(`${event.account} ${event.region}`, defaults)
      break
    }
    case 'Tagged': {
      const { tags } = event
      retag(state, event.ids, (before) => [
        ...before.filter(({ key }) => !tags.some((tag) => tag.key === key)),
        ...tags,
      ])
      break
    }
    case 'Untagged': {
      const isGone = ({ key, value }: Volume['tags'][number]): boolean =>
        event.tags.length === 0 || event.tags.some((tag) => tag.key === key && (tag.value ?? value) === value)
      retag(state, event.ids, (before) => before.filter((tag) => !isGone(tag)))
      break
    }
  }
  return state
}
