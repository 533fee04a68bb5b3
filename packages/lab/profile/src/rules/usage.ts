import {
  addedCounts,
  type CallCounts,
  type Interval,
  mostHeld,
  programName,
  type ProgramUsage,
  type QuotaPeak,
  widerIntervals,
} from '@hsmlab/operator-api'

/** The timeline has at most this many intervals. */
const INTERVALS_MAX = 120

/** The counts of all services. Calls are sorted by their count. */
export type Usage = Omit<CallCounts, 'intervalMicros' | 'intervals' | 'setupSteps'> &
  Readonly<{
    /** The programs as each service has counted them. `programs` has their sums by name. */
    programsOfServices: ReadonlyArray<ProgramUsage>
    timeline: Readonly<{ intervalMicros: number; intervals: ReadonlyArray<Interval> }>
  }>

type NamedCalls = CallCounts['calls'][number]

const added = (one: NamedCalls, other: NamedCalls): NamedCalls => ({
  name: one.name,
  count: one.count + other.count,
  failed: one.failed + other.failed,
  micros: one.micros + other.micros,
  microsMax: Math.max(one.microsMax, other.microsMax),
  errors: addedCounts(one.errors, other.errors),
})

const addedUsage = (one: ProgramUsage, other: ProgramUsage): ProgramUsage => ({
  ...one,
  starts: one.starts + other.starts,
  operations: one.operations + other.operations,
  searches: one.searches + other.searches,
  logins: one.logins + other.logins,
  sessions: one.sessions + other.sessions,
  afterRepeatedSearch: one.afterRepeatedSearch + other.afterRepeatedSearch,
  afterRepeatedLogin: one.afterRepeatedLogin + other.afterRepeatedLogin,
  heldSessions: mostHeld(one.heldSessions, other.heldSessions),
  heldSessionKeys: mostHeld(one.heldSessionKeys, other.heldSessionKeys),
  unusableKeys: addedCounts(one.unusableKeys, other.unusableKeys),
})

const shareOf = ({ peak, perSecond }: QuotaPeak): number => peak / perSecond

/** Several client proxies, and several instances, can report the same name. */
const byName = <A extends Readonly<{ name: string } | { program: string }>>(
  all: ReadonlyArray<A>,
  add: (one: A, other: A) => A,
): A[] => {
  const merged = new Map<string, A>()
  for (const each of all) {
    const name = 'name' in each ? each.name : programName(each)
    const before = merged.get(name)
    merged.set(name, before === undefined ? each : add(before, each))
  }
  return [...merged.values()]
}

/** `spanMicros` is the duration of the run. */
export const usageOf = (services: ReadonlyArray<CallCounts>, spanMicros = 0): Usage => {
  let intervalMicros = Math.max(1000, ...services.map((each) => each.intervalMicros))
  while (spanMicros / intervalMicros > INTERVALS_MAX) intervalMicros *= 2
  const calls = byName(
    services.flatMap((each) => each.calls),
    added,
  )
  const programsOfServices = services.flatMap(({ programs }) => programs)
  return {
    calls: calls.sort((one, other) => other.count - one.count || other.micros - one.micros),
    programs: byName(programsOfServices, addedUsage),
    programsOfServices,
    retries: byName(
      services.flatMap(({ retries }) => retries),
      (one, other) => (other.attempts > one.attempts ? other : one),
    ),
    // Each instance has its own quotas.
    quotas: byName(
      services.flatMap(({ quotas }) => quotas),
      (one, other) => (shareOf(other) > shareOf(one) ? other : one),
    ).sort((one, other) => shareOf(other) - shareOf(one)),
    leniencies: byName(
      services.flatMap(({ leniencies }) => leniencies),
      (one, other) => ({
        name: one.name,
        count: one.count + other.count,
        atMicros: Math.min(one.atMicros, other.atMicros),
      }),
    ),
    timeline: {
      intervalMicros,
      intervals: widerIntervals(
        services.flatMap(({ intervals }) => intervals),
        intervalMicros,
      ),
    },
  }
}

export const sumOf = <A>(all: ReadonlyArray<A>, value: (each: A) => number): number =>
  all.reduce((sum, each) => sum + value(each), 0)
