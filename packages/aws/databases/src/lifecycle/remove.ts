import * as E from 'fp-ts/lib/Either.js'
import type { Outcome } from '@hsmlab/aws-front'
import { type Fleet, record } from '../fleet.ts'
import { snapshotsIn } from '../resources/find.ts'
import type { Instance } from '../state/state.ts'
import { reopen } from './bring-up.ts'
import { deleteSnapshot, finishSnapshots, snapshotStarted, type SnapshotSpec } from './snapshots.ts'
import { begin, type Conditions, settle } from './steps.ts'

/** Every condition except `migrating` and `deleting`. */
const REMOVABLE: Conditions = [
  'available',
  'backing-up',
  'creating',
  'failed',
  'key-away',
  'key-lost',
  'modifying',
  'rebooting',
  'rotating-keys',
  'starting',
  'stopped',
  'stopping',
]

/** Deletes an instance that is `deleting`. It stays on the log until its server, files and grant are gone. */
export const finishRemoval = async (fleet: Fleet, instance: Instance): Promise<void> => {
  const { servers, databases, keys, log } = fleet
  const { arn, resourceId, lastSnapshot, seal } = instance
  await servers.end(instance, lastSnapshot === undefined ? 'kill' : 'stop')
  await finishSnapshots(fleet, instance)
  // Delete the data only after the record of its final snapshot is durable.
  if (!(await log.settled())) return
  const { status = 'available' } = (lastSnapshot && log.state().snapshots.get(lastSnapshot)) || {}
  if (status !== 'available') {
    await settle(
      fleet,
      instance,
      'deleting',
      'available',
      'It was not deleted, because its final snapshot could not be written.',
    )
    return reopen(fleet, instance)
  }
  for (const snapshot of snapshotsIn(fleet, instance)) {
    // The instance is deleted even if the log refuses to delete one of its snapshots.
    if (snapshot.resourceId === resourceId && snapshot.isAutomated === true)
      void (await deleteSnapshot(fleet, snapshot))
  }
  await databases.remove(instance.files)
  if (seal !== undefined) await keys.release(seal, instance)
  // If this write fails, the instance is still `deleting`, so `resume` finishes the deletion.
  void (await record(fleet, { type: 'InstanceDeleted', arn }))
}

/** Starts deleting an instance. Only an available instance can get a final snapshot (`last`). */
export const remove = (fleet: Fleet, instance: Instance, last?: SnapshotSpec): Promise<Outcome<Instance>> =>
  begin(fleet, instance, {
    from: last === undefined ? REMOVABLE : ['available'],
    // This phase is visible only if the final snapshot fails and the instance is kept.
    phase: 'starting',
    events: (now) => {
      const deletion = { type: 'InstanceDeletionStarted', arn: now.arn } as const
      const taken = last && snapshotStarted(fleet, now, last)
      if (taken === undefined) return E.right([deletion])
      return E.isLeft(taken) ? taken : E.right([taken.right, { ...deletion, lastSnapshot: taken.right.arn }])
    },
    run: (now) => finishRemoval(fleet, now),
  })
