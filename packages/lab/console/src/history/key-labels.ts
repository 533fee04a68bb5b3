import { effect, signal } from '@preact/signals'
import { inTurns } from '../in-turns.ts'
import type { Ask } from './ask.ts'
import { news } from './past.ts'

/** The labels that views have requested. A label is empty if it is not loaded yet or the key has none. */
const labels = signal<ReadonlyMap<number, string>>(new Map())

/** The label of a key. A view that shows it is rendered again when the label arrives. */
export const labelOf = (handle: number): string => {
  const label = labels.value.get(handle)
  if (label === undefined) queueMicrotask(() => (labels.value = new Map(labels.peek()).set(handle, '')))
  return label ?? ''
}

/** Fetches labels whenever a view requests a new label or the logs grow. */
export const followLabels = (ask: Ask): void => {
  const refresh = inTurns(async () => {
    if (labels.peek().size === 0) return
    const found = await ask({ kind: 'labels', handles: [...labels.peek().keys()] })
    if (found.some(([handle, label]) => labels.peek().get(handle) !== label))
      labels.value = new Map([...labels.peek(), ...found])
  })
  effect(() => {
    void [news.value, labels.value.size]
    refresh()
  })
}
