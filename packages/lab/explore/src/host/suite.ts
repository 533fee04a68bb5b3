import type { ResourceState } from '@hsmlab/audit'
import { mutex } from '@hsmlab/base'
import type { Recording, SuiteEvent } from '@hsmlab/operator-api'
import { reachesHsm } from '@hsmlab/scenario/engine'
import type { Stretch } from '../compare/changes.ts'
import type { Injection } from '../plan/plan.ts'
import type { Lab } from '../trial/lab.ts'

/**
 * Follows a run that may be a test suite. A reset discards the logs, so the state is read before and after each one, while the suite
 * waits. If the suite names its tests, the calls are numbered within each test. If one test is selected, the faults last from its
 * beginning to its end, and nothing else of the run is looked at.
 *
 * Keeping the logs of every reset instead would slow down all suites. A named test has its own clean runs, so that its call numbers do
 * not depend on other tests.
 */

/** The instance on which the run takes place. The methods reject with `LabFailure`. */
export type SuiteInstance = Pick<Lab, 'inject' | 'heal' | 'resources'> &
  Readonly<{
    recording: () => Promise<Recording>
    /** Heals the faults that the suite itself has injected, which can make the logs unreadable. */
    healOthers: () => Promise<void>
  }>

export type FollowedRun = Pick<Lab, 'inject' | 'recording' | 'stretches' | 'isSuite'> &
  Readonly<{ see: (event: SuiteEvent | Readonly<{ type: 'loan' }>) => Promise<void> }>

/** `start` is missing if the stretch is not looked at. */
type CurrentTest = Readonly<{ test?: string; start?: ResourceState }>

const NO_CALLS = { calls: [], dropped: 0 }

export const followRun = (instance: SuiteInstance, start: ResourceState, selected: string | undefined): FollowedRun => {
  const inTurn = mutex()
  const closed: Stretch[] = []
  let open: CurrentTest = selected === undefined ? { start } : {}
  let pending: ReadonlyArray<Injection> | undefined
  /** The faults of a run with an outage, until they have met a call. A reset needs all HSMs, so it interrupts them. */
  let outage: ReadonlyArray<Injection> | undefined
  let earlier: Awaited<ReturnType<Lab['recording']>> = NO_CALLS
  let [isSuite, hasTests] = [false, selected !== undefined]

  const recording: Lab['recording'] = async () => {
    const { test } = open
    if (test === undefined) return hasTests ? earlier : instance.recording()
    const { calls, dropped } = await instance.recording()
    return {
      calls: [...earlier.calls, ...calls.map((call) => ({ ...call, test }))],
      dropped: earlier.dropped + dropped,
    }
  }
  const current = async (): Promise<ReadonlyArray<Stretch>> =>
    open.start === undefined ? [] : [{ start: open.start, end: await instance.resources() }]
  const close = async (isReset: boolean): Promise<void> => {
    if (open.test !== undefined) earlier = await recording()
    if (open.test !== undefined && selected !== undefined) await instance.heal()
    else if (open.start !== undefined && isReset) await instance.healOthers()
    if (outage !== undefined) {
      await instance.heal()
      if ((await instance.recording()).calls.some(reachesHsm)) outage = undefined
    }
    for (const stretch of await current())
      closed.push(hasTests ? stretch : { ...stretch, callsAtEnd: (await recording()).calls.length })
    open = {}
  }
  const beginTest = async (test: string): Promise<void> => {
    await close(false)
    hasTests = true
    if (selected !== undefined && (test !== selected || pending === undefined)) return
    open = selected === undefined ? { test } : { test, start: await instance.resources() }
    await instance.inject(pending ?? [])
    pending = undefined
  }

  return {
    see: (event) =>
      inTurn(async () => {
        isSuite = true
        if (event.type === 'test') await beginTest(event.name)
        else if (event.type === 'before-reset') await close(true)
        else if (event.type === 'after-reset' && !hasTests) {
          open = { start: await instance.resources() }
          if (outage !== undefined) await instance.inject(outage)
        }
      }),
    inject: async (faults) => {
      if (selected !== undefined) return void (pending = faults)
      outage = faults.some(({ isOutage }) => isOutage) ? faults : undefined
      return instance.inject(faults)
    },
    recording: () => inTurn(recording),
    stretches: () => inTurn(async () => [...closed, ...(await current())]),
    isSuite: () => isSuite,
  }
}
