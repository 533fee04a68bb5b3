import * as E from 'fp-ts/lib/Either.js'
import type { DueTasks } from '@hsmlab/aws-kit'
import { type Fleet, instancesOf } from '../fleet.ts'
import type { Instance, Snapshot } from '../state/state.ts'
import { expiresAt, givenUpAt } from './endings.ts'
import { returnWithKey } from './key-watch.ts'
import { finishRemoval } from './remove.ts'
import { deleteSnapshot } from './snapshots.ts'
import { begin } from './steps.ts'

/** A task and its due date in microseconds. `run` returns a sentence for the log, or `undefined` if there was nothing to do. */
type Due = Readonly<{ at: number; run: () => Promise<string | undefined> }>

const giveUp = async (fleet: Fleet, instance: Instance): Promise<string | undefined> => {
  const { noun, withoutKey } = fleet.rules
  // The key may have become usable since the last check.
  if (await returnWithKey(fleet, instance)) return undefined
  const isDeleted = withoutKey.end === 'deleting'
  const begun = await begin(fleet, instance, {
    from: ['key-away'],
    events: ({ arn }) =>
      E.right([
        isDeleted ? { type: 'InstanceDeletionStarted', arn } : { type: 'InstanceSettled', arn, status: 'key-lost' },
      ]),
    run: async (now) => (isDeleted ? finishRemoval(fleet, now) : undefined),
  })
  if (E.isLeft(begun)) return undefined
  // Queue an empty task to wait for all earlier tasks.
  await fleet.servers.work(instance, undefined, async () => undefined)
  const fate = isDeleted ? 'was deleted' : 'can no longer be started'
  return `The ${noun} ${instance.identifier} was without its KMS key for ${withoutKey.days} days, and ${fate}.`
}

const expire = async (fleet: Fleet, snapshot: Snapshot): Promise<string | undefined> =>
  E.isRight(await deleteSnapshot(fleet, snapshot))
    ? `The snapshot ${snapshot.identifier} of the ${fleet.rules.noun} ${snapshot.instance} was deleted at the end of its retention period.`
    : undefined

const allDue = (fleet: Fleet): ReadonlyArray<Due> => {
  const { log, rules } = fleet
  const snapshots = [...log.state().snapshots.values()].filter(({ service }) => service === rules.name)
  return [
    ...instancesOf(fleet).map((instance) => ({ at: givenUpAt(instance), run: () => giveUp(fleet, instance) })),
    ...snapshots.map((snapshot) => ({ at: expiresAt(snapshot), run: () => expire(fleet, snapshot) })),
  ].filter(({ at }) => at !== Infinity)
}

/** Gives up instances whose keys have been unusable for too long, and deletes snapshots whose retention has expired. */
export const databasesDueTasks = ({ now }: Pick<Fleet, 'now'>, fleets: ReadonlyArray<Fleet>): DueTasks => {
  const inOrder = (): ReadonlyArray<Due> => fleets.flatMap(allDue).sort((a, b) => a.at - b.at)
  return {
    nextDue: () => inOrder()[0]?.at,
    run: async () => {
      const done: string[] = []
      for (const { run } of inOrder().filter(({ at }) => at <= now())) {
        const sentence = await run()
        if (sentence !== undefined) done.push(sentence)
      }
      return done
    },
  }
}
