import { countText } from '@hsmlab/base'
import { seriesOf } from '../plan/failure-modes.ts'
import { callFaultsOf, type Plan, planText } from '../plan/plan.ts'
import { type Omission, RUNS_MAX } from '../search/run-list.ts'
import type { Trial } from '../trial/trial.ts'
import { isReached } from '../trial/verdict.ts'

/** The runs that were left out for one reason. `faults` counts them by their kind, and `calls` by the name of their call. */
export type OmittedRuns = Readonly<{
  reason: Omission['reason']
  runs: number
  faults: Readonly<Record<string, number>>
  calls: Readonly<Record<string, number>>
}>

/** A fault that reached nothing. `isGap`: it makes the search inconclusive. */
export type MissedFault = Readonly<{ faults: string; reason: string; isGap: boolean }>

const kindOf = ([fault, second]: Plan): string => {
  if (second !== undefined) return 'pair'
  return fault?._tag === 'call' ? fault.mode : 'outage'
}

const tally = (names: ReadonlyArray<string>): Readonly<Record<string, number>> =>
  Object.fromEntries([...Map.groupBy(names, (name) => name)].map(([name, { length }]) => [name, length]))

export const omittedRunsOf = (omitted: ReadonlyArray<Omission>): ReadonlyArray<OmittedRuns> =>
  [...new Set(omitted.map(({ reason }) => reason))].map((reason) => {
    const plans = omitted.filter((each) => each.reason === reason).map(({ plan }) => plan)
    return {
      reason,
      runs: plans.length,
      faults: tally(plans.map(kindOf)),
      calls: tally(plans.flatMap(callFaultsOf).map(({ call }) => call.name)),
    }
  })

/** The number of calls in a loop can vary, so a missed call is no gap if the same fault has hit another call of that name. Each race counts. */
export const missedFaultsOf = (trials: ReadonlyArray<Trial>): ReadonlyArray<MissedFault> => {
  const keyOf = ({ plan }: Trial): string =>
    `${kindOf(plan)} ${callFaultsOf(plan)
      .map(({ call }) => seriesOf(call))
      .join()}`
  const covered = new Set(trials.filter((trial) => isReached(trial) && kindOf(trial.plan) !== 'race').map(keyOf))
  return trials
    .filter((trial) => !isReached(trial) && trial.plan.length === 1)
    .map((trial) => {
      const { reason, isGap } =
        trial._tag === 'not-hit' ? trial : { reason: 'the program failed before the fault', isGap: true }
      return { faults: planText(trial.plan), reason, isGap: isGap && !covered.has(keyOf(trial)) }
    })
}

const REASONS: Readonly<Record<Omission['reason'], string>> = {
  options: 'of --only or --skip.',
  limit: `they repeat a call, and the list has ${RUNS_MAX} runs or more without them. To try them, add --all-calls.`,
  shard: 'other shards try them.',
  suite: 'a test suite expects a fresh state.',
  'fixed-port': 'a server with a fixed port cannot run twice at once.',
  'long-wait': 'the program has already waited long for a call of the same service.',
  test: 'their test cannot run alone.',
  time: 'the time limit was reached. Raise --seconds, or omit it.',
}

/** For example `Left out: 3 runs (2 crash, 1 race), because of --only or --skip.` */
export const omittedText = ({ reason, runs, faults, calls }: OmittedRuns, isInterrupted: boolean): string => {
  const counts = Object.entries(reason === 'limit' ? calls : faults).map(([name, count]) => `${count} ${name}`)
  const why = reason === 'time' && isInterrupted ? 'the command was interrupted.' : REASONS[reason]
  return `Left out: ${countText(runs, 'run')} (${counts.join(', ')}), because ${why}`
}

export const missedText = ({ faults, reason, isGap }: MissedFault): string =>
  `Not hit, because ${reason}: ${faults}.${isGap ? ' Raise --timeout, or leave the fault out with --skip.' : ''}`
