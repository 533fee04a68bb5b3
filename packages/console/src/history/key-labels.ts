import { effect, signal } from '@preact/signals'
import { inTurns } from '../in-turns.ts'
import type { Ask } from './ask.ts'
import { news } from './past.ts'

/** Labels of keys that views have asked for. Empty: not known yet, or none. */
const labels = signal<ReadonlyMap<number, string>>(new Map())

/** The label of a key. A view that shows it is drawn again when the label is known. */
export const labelOf = (handle: number): string => {
  const label = labels.value.get(handle)
  if (label === undefined) queueMicrotask(() => (labels.value = new Map(labels.peek()).set(handle, '')))
  return label ?? ''
}

/** Asks for labels when a view wants another one, and when the logs have grown. */
export const followLabels = (ask: Ask): void => {
  const refresh = inTurns(async () => {
    const unknown = [...labels.peek()].flatMap(([handle, label]) => (label === '' ? [handle] : []))
    if (unknown.length === 0) return
    const found = await ask({ kind: 'labels', handles: unknown })
    if (found.length > 0) labels.value = new Map([...labels.peek(), ...found])
  })
  effect(() => {
    void [news.value, labels.value.size]
    refresh()
  })
}
