/**
 * The fault `throttle`. It chooses the calls that exceed the capacity of the HSMs, which then answer them with code 187.
 *
 * A limited fault must fail a program that retries at once, and pass a program that pauses. A timer in each HSM cannot do that: the client's
 * own retries take longer than most programs pause, each retry may reach another HSM, and a slow machine stretches all calls. The client
 * therefore measures the time, and counts only the pauses between a throttled call and the next call of the same application.
 *
 * Only one call of an application is throttled at a time. Otherwise the calls of one thread would hide the pauses of another.
 */

import type { Clock } from '@hsmlab/ports'
import type { ApplicationState } from './state.ts'

/** A limited fault also ends after this many calls of one application, because a constant load has no pauses. */
const THROTTLED_CALLS_MAX = 12
/** A limited fault shortens the client's own backoff, so that those calls take less than three seconds. */
const LIMITED_BACKOFF_FACTOR = 0.25

/** A call whose attempts are all throttled. Call `end` when it has its result. */
export type ExcessCall = Readonly<{ backoffFactor: number; end: () => void }>

export interface ThrottleFault {
  /** Sets the sum of pauses that ends the throttling, in milliseconds. It may be `Infinity`. 0 ends the fault. */
  readonly set: (millis: number) => void
  /** Begins a cryptographic call. Returns `undefined` if the HSMs have room for it. */
  readonly begin: (application: ApplicationState) => ExcessCall | undefined
  /** Keeps the duration of `work` from counting as a pause. Many programs log in and search again before each attempt. */
  readonly exclude: <A>(application: ApplicationState, work: Promise<A>) => Promise<A>
  /**
   * Keeps the lifetime of a process that runs one command from counting as a pause of closed applications. Call the result when the
   * process has closed its own applications.
   */
  readonly excludeProcess: (uptimeMillis: number) => () => void
}

/** `failedAt` is `undefined` during a throttled call. */
type Caller = { application: ApplicationState; calls: number; pausedMillis: number; failedAt: number | undefined }

const UNLIMITED: ExcessCall = { backoffFactor: 1, end: () => undefined }

export const throttleFault = (clock: Clock): ThrottleFault => {
  let limitMillis = 0
  let callers: Caller[] = []
  const processes = new Set<Readonly<{ startedAt: number }>>()

  const pausesOf = ({ application, pausedMillis, failedAt }: Caller): number => {
    if (failedAt === undefined) return pausedMillis
    // A script's pause ends when its next command starts.
    const starts = application.closed ? [...processes].map(({ startedAt }) => startedAt) : []
    return pausedMillis + Math.max(0, Math.min(clock.monotonicMillis(), ...starts) - failedAt)
  }
  const recordPause = (caller: Caller): void => {
    caller.pausedMillis = pausesOf(caller)
    if (caller.failedAt !== undefined) caller.failedAt = clock.monotonicMillis()
  }
  const hasFinished = (caller: Caller): boolean =>
    caller.calls >= THROTTLED_CALLS_MAX || pausesOf(caller) >= limitMillis

  /** A new application continues a closed one, because some programs initialize the library again for each attempt. */
  const callerOf = (application: ApplicationState): Caller => {
    const known =
      callers.find((each) => each.application === application) ?? callers.find((each) => each.application.closed)
    if (known !== undefined) {
      if (known.application.closed) recordPause(known)
      return Object.assign(known, { application })
    }
    const caller = { application, calls: 0, pausedMillis: 0, failedAt: clock.monotonicMillis() }
    callers.push(caller)
    return caller
  }

  return {
    set: (millis) => {
      if (millis !== limitMillis) callers = []
      limitMillis = millis
    },
    exclude: (application, work) => {
      const caller = callers.find((each) => each.application === application)
      if (caller?.failedAt === undefined || callers.some(hasFinished)) return work
      const { failedAt } = caller
      const startedAt = clock.monotonicMillis()
      return work.finally(() => {
        if (caller.failedAt === failedAt) caller.failedAt += clock.monotonicMillis() - startedAt
      })
    },
    excludeProcess: (uptimeMillis) => {
      const running = { startedAt: clock.monotonicMillis() - uptimeMillis }
      processes.add(running)
      return () => {
        for (const caller of callers) if (caller.application.closed) recordPause(caller)
        processes.delete(running)
      }
    },
    begin: (application) => {
      if (limitMillis === Infinity) return UNLIMITED
      if (limitMillis === 0 || callers.some(hasFinished)) return undefined
      const caller = callerOf(application)
      if (caller.failedAt === undefined) return undefined
      caller.pausedMillis = pausesOf(caller)
      caller.failedAt = undefined
      caller.calls += 1
      return {
        backoffFactor: LIMITED_BACKOFF_FACTOR,
        end: () => {
          caller.failedAt = clock.monotonicMillis()
        },
      }
    },
  }
}
