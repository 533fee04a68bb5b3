import { once } from 'node:events'
import type { Resource } from '@hsmlab/audit'
import { OK, type Result } from '@hsmlab/scenario/engine'
import { changesOf, countsBy } from '../compare/changes.ts'
import type { Call } from '../plan/failure-modes.ts'
import type { Copy, Lab, RunningCommand } from './lab.ts'

/**
 * When a second copy counts as waiting for the first: after `quiet` milliseconds without a call, or when it makes a call more often than the
 * clean runs, which made `calls`. A repeated race waits longer for the copy's first call: `firstCall` milliseconds.
 */
export type WaitCriteria = Readonly<{ quiet: number; calls: ReadonlyArray<Call>; firstCall?: number }>

export type SecondCopy = Readonly<{
  /** Missing for a server that did not exit. */
  result: Result | undefined
  /** What the copy created, if it succeeded while the first was held. */
  created: ReadonlyArray<Resource>
  /** Whether the copy was seen to work, give up or wait while the first was held. A copy that was merely slow has not raced. */
  hasOverlapped: boolean
}>

/** `done`: the copy has exited with 0, or is a ready server. `yielded`: it has failed, or waits after a call. `silent`: it has made no call. */
type Progress = 'done' | 'yielded' | 'silent'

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

/** Follows the second copy until it makes no more progress. */
const progressOf = async (
  lab: Lab,
  copy: Copy,
  from: number,
  waiting: WaitCriteria,
  over: AbortSignal,
): Promise<Progress> => {
  const begin = lab.now()
  let [count, activeAt, limit] = [0, begin, waiting.firstCall ?? waiting.quiet]
  while (!over.aborted) {
    const result = await Promise.race([copy.ended, lab.pause(POLL_MILLIS, over)])
    if (result !== undefined) return result.code === OK ? 'done' : 'yielded'
    const now = lab.now()
    const calls = (await lab.recording()).calls.slice(from)
    if (isPolling(calls, waiting.calls)) break
    if (calls.length > count || calls.some((call) => call.result === undefined)) {
      // The copy's own pace counts too, because the machine may have become slower since the clean runs.
      limit = Math.max(count === 0 ? 0 : limit, waiting.quiet + 2 * (now - activeAt))
      ;[count, activeAt] = [calls.length, now]
    } else if (await copy.isReady?.(over)) return 'done'
    else if (now - activeAt > limit) return count === 0 ? 'silent' : 'yielded'
  }
  return 'yielded'
}

/** The work of the first copy, and its process once that has started. */
type FirstCopy = Readonly<{ work: Promise<unknown>; program: () => RunningCommand | undefined }>

/**
 * Runs the fault `race`. When a call of the first copy is held, a second copy runs to its end, or until it is a ready server. The first
 * copy is suspended meanwhile, because its timeout would otherwise end the race on a slow machine. A correct copy may wait for the other,
 * so the first is also released when the second stops making progress. Resolves when both are done; to `undefined` if no call was held.
 * Rejects with `LabFailure`.
 */
export const raceWith = async (
  lab: Lab,
  first: FirstCopy,
  waiting: WaitCriteria,
  over: AbortSignal,
): Promise<SecondCopy | undefined> => {
  let hasEnded = false
  const ended = first.work.then(() => (hasEnded = true))
  while (!(await lab.recording()).calls.some(({ held }) => held === true)) {
    if ((await Promise.race([ended, lab.pause(POLL_MILLIS, over)])) === true || over.aborted) return undefined
  }
  const resume = await first.program()?.suspend?.()
  const callCount = async (): Promise<number> => (await lab.recording()).calls.length
  const [start, from] = [await lab.resources(), await callCount()]
  const copy = await lab.startCopy()
  const aborted = (over.aborted ? Promise.resolve() : once(over, 'abort')).then(copy.kill)
  try {
    const progress = await progressOf(lab, copy, from, waiting, over)
    if (over.aborted) return undefined
    const wasHeld = !hasEnded
    const created = progress === 'done' ? changesOf([{ start, end: await lab.resources() }]).created : []
    await lab.heal()
    resume?.()
    // A first copy that hangs is killed only after the race has ended.
    await Promise.race([ended, aborted])
    const { firstCall, ...usual } = waiting
    if (copy.isReady !== undefined) {
      // A standby server never becomes ready, and may poll or sleep for ever.
      if (progress !== 'done') await progressOf(lab, copy, await callCount(), usual, over)
      return { result: undefined, created, hasOverlapped: progress !== 'silent' || firstCall !== undefined }
    }
    const releasedAt = lab.now()
    const result = await copy.ended
    if (over.aborted) return { result: undefined, created, hasOverlapped: progress !== 'silent' }
    // A copy that is silent for long, and finishes right after the first, has waited for a lock outside hsmlab.
    const hasWaited = firstCall !== undefined && lab.now() - releasedAt < waiting.quiet
    return { result, created, hasOverlapped: wasHeld && (progress !== 'silent' || hasWaited) }
  } finally {
    resume?.()
    await copy.stop()
  }
}
