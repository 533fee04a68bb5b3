import { computed, signal } from '@preact/signals'
import { EXERCISES } from '@hsmlab/learn/exercises'
import { type Action, inOrder, type Progress, progressOf } from '@hsmlab/learn'
import type { Ask } from './history/ask.ts'
import { keepPolling } from './keep-polling.ts'
import { faults } from './live.ts'
import { moment } from './time.ts'

const POLL_MILLIS = 300

/** Everything that exercises know of, in the order of time. */
const actions = signal<ReadonlyArray<Action>>([])

/** As the worker has told last: it answers only with news. */
let fromLogs: ReadonlyArray<Action> = []

const isSame = (one: ReadonlyArray<Action>, other: ReadonlyArray<Action>): boolean =>
  one.length === other.length &&
  one.every(({ atMicros, untilMicros }, i) => atMicros === other[i]?.atMicros && untilMicros === other[i].untilMicros)

/** Looks what was done while somebody looks at the exercises. The result ends that. */
export const watchActions = (ask: Ask): (() => void) =>
  keepPolling(async () => {
    fromLogs = (await ask({ kind: 'actions' })) ?? fromLogs
    const all = inOrder(fromLogs, faults.value)
    if (!isSame(all, actions.value)) actions.value = all
    return POLL_MILLIS
  })

/** Everything that was done up to the moment that is shown. */
export const actionsInView = computed<ReadonlyArray<Action>>(() => {
  const until = moment.value ?? Infinity
  return actions.value.filter(({ atMicros }) => atMicros <= until)
})

export const progress = computed<ReadonlyArray<Progress>>(() =>
  EXERCISES.map((exercise) => progressOf(exercise, actionsInView.value)),
)
