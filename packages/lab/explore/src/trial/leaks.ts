import { countText } from '@hsmlab/base'
import type { Call } from '../plan/failure-modes.ts'
import { callFaultsOf, type Plan } from '../plan/plan.ts'
import type { Baseline } from './baseline.ts'
import type { Outcome } from './evaluate.ts'

/** The most sessions and session keys that one process did not release. */
export type UnreleasedCounts = Readonly<{ sessions: number; sessionKeys: number }>

/** `isCertain`: a pool that opens sessions on demand cannot explain it. `text`: for example `2 sessions more than in a clean run`. */
export type Leak = Readonly<{ what: 'sessions' | 'session-keys'; text: string; isCertain: boolean }>

export const RELEASES = /^C_(?:Close|Destroy|Logout)/
/** These calls release everything at once, which the profile counts as not released. */
const RESTARTS = /^C_(?:CloseAllSessions|Finalize)$/
/** A server gets at least two requests under a persistent fault. */
const SERVER_LEAK_MIN = 2

const restartsIn = (calls: ReadonlyArray<Call>): number => calls.filter(({ name }) => RESTARTS.test(name)).length

/** Other faults take sessions away, hide a new handle from the program, or keep it from releasing what it has. */
const allowsRelease = (plan: Plan): boolean =>
  plan.length === callFaultsOf(plan).length &&
  callFaultsOf(plan).every(
    ({ mode, call }) =>
      ['error', 'throttled', 'persistent', 'handles', 'expiry'].includes(mode) && !RELEASES.test(call.name),
  )

/** Finds sessions or session keys that a run holds at its end, beyond those of the clean runs. */
export const leakOf = (
  plan: Plan,
  { held, calls, ending }: Outcome,
  baseline: Pick<Baseline, 'held' | 'limits' | 'calls'>,
): Leak | undefined => {
  const { held: usual, limits } = baseline
  if (held === undefined || usual === undefined || !allowsRelease(plan)) return undefined
  if (restartsIn(calls) > restartsIn(baseline.calls)) return undefined
  const leaks = (['sessionKeys', 'sessions'] as const).flatMap((name): Leak | ReadonlyArray<never> => {
    const excess = held[name] - usual[name]
    // A server that leaks with every request gets a warning from the profile, and the number of requests varies.
    if (excess <= 0 || usual[name] >= (limits.server?.successes ?? Infinity)) return []
    // The exit of a command that fails releases everything, and one session is what it was working with.
    if (ending._tag !== 'succeeded' && excess === 1) return []
    const isCertain = limits.server === undefined ? usual[name] === 0 : excess >= SERVER_LEAK_MIN
    return {
      what: name === 'sessions' ? name : 'session-keys',
      text: `${countText(excess, name === 'sessions' ? 'open session' : 'session key')} more than a clean run`,
      isCertain: isCertain && ending._tag === 'succeeded' && plan.length <= 1,
    }
  })
  return leaks.find(({ isCertain }) => isCertain) ?? leaks[0]
}
