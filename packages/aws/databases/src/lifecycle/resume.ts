import * as E from 'fp-ts/lib/Either.js'
import { type Fleet, instancesOf, newest } from '../fleet.ts'
import type { Instance } from '../state/state.ts'
import { keyInTime, reopen } from './bring-up.ts'
import { build } from './launch.ts'
import { migrate } from './migrate.ts'
import { finishRemoval } from './remove.ts'
import { copyQueueOf, finishSnapshots, settleSnapshot, unfinishedSnapshots } from './snapshots.ts'
import { settle } from './steps.ts'

const rebuild = async (fleet: Fleet, instance: Instance): Promise<void> => {
  await fleet.servers.end(instance, 'kill')
  const fileKey = await keyInTime(fleet, instance)
  if (fleet.servers.isClosed()) return
  await (E.isRight(fileKey)
    ? build(fleet, instance, fileKey.right)
    : settle(fleet, instance, 'creating', 'failed', fileKey.left.message))
}

const finish = (fleet: Fleet, instance: Instance): Promise<void> => {
  switch (instance.status) {
    case 'creating':
      return rebuild(fleet, instance)
    case 'migrating':
      return migrate(fleet, instance)
    case 'deleting':
      return finishRemoval(fleet, instance)
    case 'available':
      return reopen(fleet, instance)
    case 'stopped':
    case 'failed':
    case 'key-away':
    case 'key-lost':
      return fleet.servers.end(instance, 'stop')
  }
}

const isBehind = (fleet: Fleet, instance: Instance): boolean =>
  ['creating', 'deleting', 'migrating'].includes(instance.status) ||
  (instance.status === 'available') !== (fleet.servers.running(instance) !== undefined) ||
  unfinishedSnapshots(fleet, instance).length > 0

/**
 * Reconciles servers and files with the log, unless a task is already doing so. This is needed after hsmlab starts, and after a failed
 * write to the log. The log's state must be durable.
 */
export const resume = (fleet: Fleet): void => {
  const { servers, log, rules } = fleet
  for (const instance of instancesOf(fleet)) {
    if (!servers.isIdle(instance) || !isBehind(fleet, instance)) continue
    void servers.work(instance, instance.status === 'stopped' ? 'stopping' : 'starting', async () => {
      await finishSnapshots(fleet, instance)
      await finish(fleet, newest(fleet, instance) ?? instance)
    })
  }
  for (const copy of log.state().snapshots.values()) {
    if (copy.service !== rules.name || copy.status !== 'creating' || copy.source === undefined) continue
    if (!servers.isIdle(copyQueueOf(copy))) continue
    // The copy cannot be resumed: its keys were decrypted on behalf of a caller whose request is over.
    const cut = E.left({ message: 'The copy was interrupted. Delete it, and copy the snapshot again.' })
    void servers.work(copyQueueOf(copy), undefined, () => settleSnapshot(fleet, copy, cut))
  }
}
