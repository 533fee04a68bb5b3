import * as E from 'fp-ts/lib/Either.js'
import type { Outcome } from '@hsmlab/aws-front'
import { change, type Fleet, newest } from '../fleet.ts'
import { VALID } from '../refusals.ts'
import type { Condition, Phase } from '../service-rules.ts'
import type { DatabaseEvent, StableStatus } from '../state/events.ts'
import { type Instance, namedFiles, type Status } from '../state/state.ts'

/** The conditions in which a step may begin. A refusal names the first condition. */
export type Conditions = readonly [Condition, ...ReadonlyArray<Condition>]

/** A change to an instance. It is written to the log first, and then applied to the server and the files. */
export type Step = Readonly<{
  from: Conditions
  phase?: Phase | undefined
  /** The events must contain enough to resume the work after a restart. */
  events: (instance: Instance) => Outcome<ReadonlyArray<DatabaseEvent>>
  run: (instance: Instance) => Promise<unknown>
}>

export const checkCondition = ({ servers, rules }: Fleet, instance: Instance, from: Conditions): Outcome<void> => {
  const condition = servers.conditionOf(instance)
  if (from.includes(condition)) return VALID
  return rules.refusals.wrongState(instance.identifier, rules.statusNames[condition], rules.statusNames[from[0]])
}

/**
 * Begins a step, and resolves to the instance when the events are durable. The condition check and the events are atomic. `seen` is the
 * instance as the caller read it, possibly before a KMS call.
 */
export const begin = async (fleet: Fleet, seen: Instance, step: Step): Promise<Outcome<Instance>> => {
  const { refusals, statusNames } = fleet.rules
  const instance = newest(fleet, seen)
  if (instance === undefined) return refusals.noSuchInstance(seen.identifier)
  // The files were migrated meanwhile, so the keys that the caller decrypted are stale.
  if (instance.files !== seen.files)
    return refusals.wrongState(seen.identifier, statusNames.migrating, statusNames[step.from[0]])
  const events = E.flatMap(checkCondition(fleet, instance, step.from), () => step.events(instance))
  const written = change(fleet, () => events)
  if (E.isRight(events)) {
    void fleet.servers.work(instance, step.phase, async () => {
      const now = E.isRight(await written) ? newest(fleet, instance) : undefined
      if (now !== undefined) await step.run(now)
    })
  }
  const done = await written
  return E.isLeft(done) ? done : E.right(newest(fleet, instance) ?? instance)
}

/** Records the result of a task, unless the instance is no longer in the status `from`, for example because its deletion has begun. */
export const settle = async (
  fleet: Fleet,
  seen: Instance,
  from: Status,
  status: StableStatus,
  why?: string,
): Promise<void> => {
  if (why !== undefined) {
    fleet.env.logger.log('error', `${fleet.rules.title}: a ${fleet.rules.noun} is ${fleet.rules.statusNames[status]}`, {
      arn: seen.arn,
      why,
    })
  }
  // If this write fails, the instance keeps its status, so `resume` repeats the task.
  void (await change(fleet, () => {
    const now = newest(fleet, seen)
    return E.right(now?.status === from ? [{ type: 'InstanceSettled', arn: now.arn, status, ...(why && { why }) }] : [])
  }))
}

/** Removes a folder, unless the state still refers to it. */
export const dropFiles = async ({ log, databases }: Fleet, files: string): Promise<void> => {
  if (!namedFiles(log.state()).has(files) && (await log.settled())) await databases.remove(files)
}
