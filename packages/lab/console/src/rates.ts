import { signal } from '@preact/signals'
import { HsmIdCodec } from '@hsmlab/domain'
import { type AwsProgram, binMillis, type HsmTraffic, type ProgramTraffic } from '@hsmlab/operator-api'
import { callsOf, connection, isProxyUnchecked, status } from './live.ts'
import { isFuture, moment, readClock, stoppedAt } from './time.ts'

/** One second of an HSM's traffic. `medianMillis` is missing if there were no calls. */
export type Second = Readonly<{ atMicros: number; calls: number; failed: number; medianMillis?: number }>

const SECONDS_MAX = 240

export const nameOfPrograms = ({ name, username = 'nobody' }: ProgramTraffic): string => `${name} as ${username}`

export const nameOfAwsProgram = ({ name, caller }: AwsProgram): string => `${name} of ${caller}`

/** The seconds in which this page saw a call of a program fail, in microseconds. */
export const failureTimes = signal<ReadonlyArray<number>>([])
const FAILURE_TIMES_MAX = 3600

/** The samples by HSM id or program name, newest last. */
const rates = signal<ReadonlyMap<string, ReadonlyArray<Second>>>(new Map())

/** When this page began to measure. */
export const measuringSince = signal<number | undefined>(undefined)

/** Whether two samples have been compared. Before that, an empty curve does not mean that there are no calls. */
export const isMeasured = signal(false)

const medianOf = (before: HsmTraffic | undefined, after: HsmTraffic | undefined): number | undefined => {
  const counts = (after?.latencies ?? []).map((count, bin) => count - (before?.latencies[bin] ?? 0))
  let left = counts.reduce((sum, count) => sum + count, 0) / 2
  if (left <= 0) return undefined
  const bin = counts.findIndex((count) => {
    left -= count
    return left <= 0
  })
  return binMillis(bin)
}

/** Counters of an HSM or of programs. */
type CallTotals = Readonly<{ done: number; failed: number; traffic?: HsmTraffic | undefined }>

const counters = (): ReadonlyMap<string, CallTotals> => {
  const { clusters = [], programs = [], awsPrograms = [] } = status.value ?? {}
  return new Map<string, CallTotals>([
    ...clusters.flatMap(({ hsms }) =>
      hsms
        .filter(({ traffic }) => traffic !== undefined || !isProxyUnchecked.value)
        .map((hsm) => [hsm.hsmId, { ...callsOf(hsm), traffic: hsm.traffic }] as const),
    ),
    ...programs.map((program) => [nameOfPrograms(program), program] as const),
    ...awsPrograms.map(
      (each) => [nameOfAwsProgram(each), { done: each.calls - each.failed, failed: each.failed }] as const,
    ),
  ])
}

/** A single call is never rounded down to 0. The counters of a restarted client proxy start again at 0. */
const perSecond = (count: number, seconds: number): number =>
  count <= 0 ? 0 : Math.max(1, Math.round(count / seconds))

/** `seconds` is the cluster time between the two samples. */
const secondOf = (was: CallTotals, is: CallTotals, atMicros: number, seconds: number): Second => {
  const median = medianOf(was.traffic, is.traffic)
  return {
    atMicros,
    calls: perSecond(is.done - was.done, seconds),
    failed: perSecond(is.failed - was.failed, seconds),
    ...(median !== undefined && { medianMillis: median }),
  }
}

/** The initial counters for a new HSM or program. */
const NOTHING: CallTotals = { done: 0, failed: 0 }

/** The services that did not report their counters. */
const missingSources = (): string =>
  (status.value?.unchecked ?? [])
    .map(({ service }) => service)
    .filter((service) => /^(client-proxy|region|controller)/.test(service))
    .join()

/** Compares the counters once a second. */
export const measureRates = (): void => {
  let before: ReadonlyMap<string, CallTotals> = new Map()
  let beforeMicros = readClock()
  let missingBefore = ''
  stoppedAt.subscribe((endMicros) => {
    if (endMicros === undefined) return
    // The samples since the last response have compared a status with itself.
    rates.value = new Map(
      [...rates.peek()].map(([name, all]) => [name, all.filter((each) => each.atMicros <= endMicros)]),
    )
    before = new Map()
  })
  setInterval(() => {
    const atMicros = readClock()
    const seconds = (atMicros - beforeMicros) / 1e6
    if (seconds <= 0 || connection.value !== 'live') return
    const after = counters()
    // A service that answers again brings back its totals, which are not the calls of one second.
    if (missingSources() !== missingBefore) before = new Map()
    missingBefore = missingSources()
    isMeasured.value = measuringSince.value !== undefined
    measuringSince.value ??= atMicros
    rates.value = new Map(
      [...after].map(([name, counted]) => {
        const last = before.get(name)
        const kept = (rates.value.get(name) ?? []).slice(1 - SECONDS_MAX)
        return [name, before.size === 0 ? kept : [...kept, secondOf(last ?? NOTHING, counted, atMicros, seconds)]]
      }),
    )
    if ([...rates.value].some(([name, all]) => !HsmIdCodec.is(name) && (all.at(-1)?.failed ?? 0) > 0))
      failureTimes.value = [...failureTimes.value.slice(1 - FAILURE_TIMES_MAX), atMicros]
    before = after
    beforeMicros = atMicros
  }, 1000)
}

/** The samples of an HSM or of programs, up to the selected time. */
export const secondsOf = (name: string): ReadonlyArray<Second> =>
  isFuture.value ? [] : (rates.value.get(name) ?? []).filter(({ atMicros }) => atMicros <= (moment.value ?? Infinity))

/** The last sample up to the selected time. `undefined` if this page was not measuring then. */
export const newestOf = (name: string): Second | undefined => secondsOf(name).at(-1)
