import * as E from 'fp-ts/lib/Either.js'
import type { Outcome } from '@hsmlab/aws-front'
import type { Fleet } from '../fleet.ts'
import type { Instance } from '../state/state.ts'
import { bringUp, type FileKey, keyOf, restart } from './bring-up.ts'
import { finishSnapshots, snapshotStarted, type SnapshotSpec } from './snapshots.ts'
import { begin, checkCondition, type Conditions, type Step } from './steps.ts'

/** Begins a step that needs the file key. The step is refused immediately if KMS refuses the key. */
const beginWithKey = async (
  fleet: Fleet,
  instance: Instance,
  step: Omit<Step, 'run'>,
  run: (fleet: Fleet, instance: Instance, fileKey: FileKey) => Promise<void>,
): Promise<Outcome<Instance>> => {
  const ready = checkCondition(fleet, instance, step.from)
  if (E.isLeft(ready)) return ready
  const fileKey = await keyOf(fleet, instance)
  return E.isLeft(fileKey) ? fileKey : begin(fleet, instance, { ...step, run: (now) => run(fleet, now, fileKey.right) })
}

export const start = (fleet: Fleet, instance: Instance, from: Conditions): Promise<Outcome<Instance>> => {
  const events: Step['events'] = ({ arn }) => E.right([{ type: 'InstanceSettled', arn, status: 'available' }])
  return beginWithKey(fleet, instance, { from, phase: 'starting', events }, bringUp)
}

export const reboot = (fleet: Fleet, instance: Instance): Promise<Outcome<Instance>> =>
  beginWithKey(fleet, instance, { from: ['available'], phase: 'rebooting', events: () => E.right([]) }, restart)

/** `snapshot` is taken when the server has stopped. */
export const stop = (fleet: Fleet, instance: Instance, snapshot?: SnapshotSpec): Promise<Outcome<Instance>> =>
  begin(fleet, instance, {
    from: ['available'],
    phase: 'stopping',
    events: (now) => {
      const stopped = { type: 'InstanceSettled', arn: now.arn, status: 'stopped' } as const
      const taken = snapshot && snapshotStarted(fleet, now, snapshot)
      if (taken === undefined) return E.right([stopped])
      return E.isLeft(taken) ? taken : E.right([stopped, taken.right])
    },
    run: async (now) => {
      await fleet.servers.end(now, 'stop')
      await finishSnapshots(fleet, now)
    },
  })
