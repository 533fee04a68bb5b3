import { once } from 'node:events'
import type { Resource } from '@hsmlab/audit'
import { OK, type Result } from '@hsmlab/scenario/engine'
import { changesOf, countsBy } from '../compare/changes.ts'
import type { Call } from '../plan/failure-modes.ts'
import type { Copy, Lab } from './lab.ts'

/** When a second copy counts as waiting for the first: after `quiet` milliseconds without a call, or when it makes a call more often than the clean runs, which made `calls`. */
export type WaitCriteria = Readonly<{ quiet: number; calls: ReadonlyArray<Call> }>

/** `result` is missing for a server that did not exit. `created`: what the copy created, if it succeeded while the first was held. */
export type SecondCopy = Readonly<{ result: Result | undefined; created: ReadonlyArray<Resource> }>

const POLL_MILLIS = 50
/** A copy that makes a call this many times more often than usual polls a lock. */
const POLLS_MIN = 2

const isPolling = (calls: ReadonlyArray<Call>, usual: ReadonlyArray<Call>): boolean => {
  const [own, most] = [
    countsBy(calls, ({ name }) => name),
    new Map(usual.toSorted((a, b) => a.nth - b.nth).map(({ name, nth }) => [name, nth])),
  ]
  return calls.some(({ name }) => own(name) >= (most.get(name) ?? 0) + POLLS_MIN)
}

/** Resolves to true when the copy has exited with 0 or is a ready server, and to false when it has failed or waits. */
const untilDone = async (
  lab: Lab,
  copy: Copy,
  isWaiting: (calls: ReadonlyArray<Call>, quiet: number) => boolean,
  over: AbortSignal,
): Promise<boolean> => {
  const from = (await lab.recording()).calls.length
  let [count, lastCallAt] = [0, lab.now()]
  while (!over.aborted) {
    const result = await Promise.race([copy.ended, lab.pause(POLL_MILLIS, over)])
    if (result !== undefined) return result.code === OK
    const calls = (await lab.recording()).calls.slice(from)
    if (calls.length > count) [count, lastCallAt] = [calls.length, lab.now()]
    else if (await copy.isReady?.(over)) return true
    if (isWaiting(calls, lab.now() - lastCallAt)) return false
  }
  return false
}

/**
 * Runs the fault `race`. When a call of the first copy is held, a second copy runs to its end, or until it is a ready server. The first
 * copy is then released. A correct copy may wait for the other, so the first is also released when the second stops making progress.
 * Resolves when both are done; to `undefined` if no call was held. Rejects with `LabFailure`.
 */
export const raceWith = async (
  lab: Lab,
  first: Promise<unknown>,
  waiting: WaitCriteria,
  over: AbortSignal,
): Promise<SecondCopy | undefined> => {
  const isOver = first.then(() => true)
  while (!(await lab.recording()).calls.some(({ held }) => held === true)) {
    if ((await Promise.race([isOver, lab.pause(POLL_MILLIS, over)])) === true || over.aborted) return undefined
  }
  const start = await lab.resources()
  const copy = await lab.startCopy()
  const aborted = (over.aborted ? Promise.resolve() : once(over, 'abort')).then(copy.kill)
  try {
    const isDone = await untilDone(
      lab,
      copy,
      (calls, quiet) => quiet > waiting.quiet || isPolling(calls, waiting.calls),
      over,
    )
    if (over.aborted) return undefined
    const created = isDone ? changesOf([{ start, end: await lab.resources() }]).created : []
    await lab.heal()
    // A first copy that hangs is killed only after the race has ended.
    await Promise.race([first, aborted])
    if (copy.isReady === undefined) return { result: await copy.ended, created }
    // A standby server never becomes ready, and may poll for ever.
    const end = lab.now() + waiting.quiet
    if (!isDone) await untilDone(lab, copy, () => lab.now() > end, over)
    return { result: undefined, created }
  } finally {
    await copy.stop()
  }
}
