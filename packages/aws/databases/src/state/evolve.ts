import type { Fact } from '@hsmlab/event-sourcing'
import type { DatabaseEvent, DatabaseEventOf } from './events.ts'
import type { DatabasesState, Instance, Status } from './state.ts'

const update = <A extends Readonly<{ arn: string }>>(all: Map<string, A>, arn: string, change: (one: A) => A): void => {
  const before = all.get(arn)
  if (before === undefined) return
  const after = change(before)
  if (after.arn !== arn) all.delete(arn)
  all.set(after.arn, after)
}

const modified = (instance: Instance, event: DatabaseEventOf<'InstanceModified'>): Instance => {
  const { type: _type, arn, newArn = arn, shown, ...changes } = event
  return { ...instance, ...changes, arn: newArn, shown: { ...instance.shown, ...shown } }
}

/** Drops the fields that belonged to the previous status. */
const withStatus = (instance: Instance, status: Status, statusAt: number): Instance => {
  const { why: _why, target: _target, lastSnapshot: _lastSnapshot, ...rest } = instance
  return { ...rest, status, statusAt }
}

const migrated = (instance: Instance, at: number): Instance => {
  const { seal: _seal, ...rest } = withStatus(instance, 'available', at)
  return { ...rest, ...instance.target }
}

/** Applies a logged event without validating it. Mutates `state`. */
export const evolveDatabases = (state: DatabasesState, { at, event }: Fact<DatabaseEvent>): DatabasesState => {
  const { instances, snapshots, subnetGroups } = state
  const { arn } = event
  switch (event.type) {
    case 'InstanceCreationStarted': {
      const { type: _type, ...instance } = event
      instances.set(arn, { ...instance, createdAt: at, status: 'creating', statusAt: at })
      break
    }
    case 'InstanceModified':
      update(instances, arn, (instance) => modified(instance, event))
      break
    case 'InstanceSettled': {
      const { status, why } = event
      update(instances, arn, (instance) => ({ ...withStatus(instance, status, at), ...(why && { why }) }))
      break
    }
    case 'InstanceMigrationStarted':
      update(instances, arn, (instance) => ({ ...withStatus(instance, 'migrating', at), target: event.target }))
      break
    case 'InstanceMigrated':
      update(instances, arn, (instance) => migrated(instance, at))
      break
    case 'InstanceDeletionStarted': {
      const { lastSnapshot } = event
      update(instances, arn, (instance) => ({
        ...withStatus(instance, 'deleting', at),
        ...(lastSnapshot && { lastSnapshot }),
      }))
      break
    }
    case 'InstanceDeleted':
      instances.delete(arn)
      break
    case 'KeysRotated':
      update(instances, arn, (instance) => ({ ...instance, seal: event.seal }))
      update(snapshots, arn, (snapshot) => ({ ...snapshot, seal: event.seal }))
      break
    case 'SnapshotStarted': {
      const { type: _type, ...snapshot } = event
      snapshots.set(arn, { ...snapshot, createdAt: at, status: 'creating' })
      break
    }
    case 'SnapshotSettled':
      update(snapshots, arn, (snapshot) => ({ ...snapshot, status: event.status }))
      break
    case 'SnapshotDeleted':
      snapshots.delete(arn)
      break
    case 'SubnetGroupSet': {
      const { type: _type, ...group } = event
      subnetGroups.set(arn, group)
      break
    }
    case 'SubnetGroupDeleted':
      subnetGroups.delete(arn)
      break
    case 'TagsSet':
      update(instances, arn, (instance) => ({ ...instance, tags: event.tags }))
      update(snapshots, arn, (snapshot) => ({ ...snapshot, tags: event.tags }))
      update(subnetGroups, arn, (group) => ({ ...group, tags: event.tags }))
      break
  }
  return state
}
