import { computed, signal } from '@preact/signals'
import { exercisesIn } from '@hsmlab/learn/exercises'
import { type Action, inOrder, type Progress, progressOf } from '@hsmlab/learn'
import type { Ask } from './history/ask.ts'
import { keepPolling } from './keep-polling.ts'
import { faults, status } from './live.ts'
import { moment } from './time.ts'

const POLL_MILLIS = 300

/** All actions that are relevant to exercises, in chronological order. */
const actions = signal<ReadonlyArray<Action>>([])

/** The worker's last result. The worker sends actions only when they have changed. */
let fromLogs: ReadonlyArray<Action> = []

const isSame = (one: ReadonlyArray<Action>, other: ReadonlyArray<Action>): boolean =>
  one.length === other.length &&
  one.every(({ atMicros, untilMicros }, i) => atMicros === other[i]?.atMicros && untilMicros === other[i].untilMicros)

/** Polls for actions while the exercises are open. Returns a function that stops polling. */
export const watchActions = (ask: Ask): (() => void) =>
  keepPolling(async () => {
    fromLogs = (await ask({ kind: 'actions' })) ?? fromLogs
    const all = inOrder(fromLogs, faults.value)
    if (!isSame(all, actions.value)) actions.value = all
    return POLL_MILLIS
  })

/** The actions up to the selected time. */
export const actionsInView = computed<ReadonlyArray<Action>>(() => {
  const until = moment.value ?? Infinity
  return actions.value.filter(({ atMicros }) => atMicros <= until)
})

const homeRegion = computed(() => status.value?.region)

export const progress = computed<ReadonlyArray<Progress>>(() =>
  exercisesIn(homeRegion.value).map((exercise) => progressOf(exercise, actionsInView.value)),
)
