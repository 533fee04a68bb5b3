import * as E from 'fp-ts/lib/Either.js'
import { computed, effect, signal } from '@preact/signals'
import { parseJson } from '@hsmlab/base'
import { type KeyTask, type KeyTaskResult, SigningChoice } from '@hsmlab/operator-api'
import { status } from './live.ts'
import type { Call } from './operator/http-calls.ts'
import { readClock } from './time.ts'

/** The state of the form that creates keys and signs. It outlives the view, and `choice` also outlives a reload. */

const STORED = 'hsmlab-signing'

const readChoice = (): SigningChoice => {
  try {
    const stored = parseJson(localStorage.getItem(STORED) ?? '')
    if (SigningChoice.is(stored)) return stored
  } catch {
    // The browser allows no storage.
  }
  return { username: 'user1' }
}

export const choice = signal(readChoice())
effect(() => {
  const text = JSON.stringify(choice.value)
  try {
    localStorage.setItem(STORED, text)
  } catch {
    // The choice then lasts until a reload.
  }
})

/** The password stays in memory. */
export const password = signal('')

/** The clusters that have users. Clients keep working without the controller, so the last known list stays while it is down. */
export const signingClusters = signal<ReadonlyArray<string> | undefined>(undefined)
status.subscribe((seen) => {
  if (seen === undefined || seen.controllerAway === true) return
  const ids = seen.clusters.flatMap(({ clusterId, state }) =>
    /^(UNINITIALIZED|INITIALIZE|CREATE|DELETE)/.test(state) ? [] : clusterId,
  )
  if (ids.join() !== signingClusters.peek()?.join()) signingClusters.value = ids
})

/** `undefined` if no cluster is known. `cloudhsm-cli` then uses its default. */
export const signingCluster = computed(() => {
  const [ids, chosen] = [signingClusters.value, choice.value.clusterId]
  return ids === undefined || ids.some((id) => id === chosen) ? chosen : ids[0]
})

/** The key to sign with. A remembered key of another cluster does not count. */
export const chosenKey = computed(() => {
  const { clusterId = signingCluster.value, key } = choice.value
  return clusterId === signingCluster.value ? key : undefined
})

/** `result` is missing while the task runs. */
export type Attempt = Readonly<{ atMicros: number; result?: E.Either<string, KeyTaskResult> }>

/** The attempts at the latest task of each kind. */
const latest = signal<
  Partial<Record<KeyTask['task'], Readonly<{ subject: string; attempts: ReadonlyArray<Attempt> }>>>
>({})

const subjectOf = (task: KeyTask): string => JSON.stringify([choice.value.username, task])

/** The failed attempts at exactly this task, and then the latest attempt. */
export const attemptsAt = (task: KeyTask): ReadonlyArray<Attempt> => {
  const known = latest.value[task.task]
  return known?.subject === subjectOf(task) ? known.attempts : []
}

/** Runs a task as the chosen user, and selects the first key of the result. */
export const runTask = async (call: Call, task: KeyTask, allowsDuplicate = false): Promise<void> => {
  const [subject, { username }, atMicros] = [subjectOf(task), choice.value, readClock()]
  const known = attemptsAt(task)
  const last = known.at(-1)?.result
  const failed = last !== undefined && E.isLeft(last) ? known : []
  const record = (attempt: Attempt): void => {
    latest.value = { ...latest.value, [task.task]: { subject, attempts: [...failed, attempt] } }
  }
  record({ atMicros })
  const result = await call('runKeyTask', { pin: `${username}:${password.value}`, task, allowsDuplicate })
  if (latest.value[task.task]?.subject === subject)
    record({ atMicros, result: E.isLeft(result) ? E.left(result.left.message) : result })
  if (E.isLeft(result) || result.right.outcome === 'signed') return
  if (username !== choice.value.username || task.clusterId !== signingCluster.value) return
  const { keys, outcome } = result.right
  const key = keys.find(({ reference }) => reference === chosenKey.value?.reference) ?? keys[0]
  if (key !== undefined || outcome === 'listed') choice.value = { username, clusterId: task.clusterId, key }
}
