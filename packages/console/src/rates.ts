import { signal } from '@preact/signals'
import { binMillis, type HsmTraffic, type ProgramTraffic } from '@hsmlab/protocol/local'
import { callsOf, connection, status } from './live.ts'
import { moment, readClock } from './time.ts'

/** One second of an HSM's traffic. `medianMillis` is missing when nothing was asked. */
export type Second = Readonly<{ atMicros: number; calls: number; failed: number; medianMillis?: number }>

const SECONDS_MAX = 240

export const nameOfPrograms = ({ name, username = 'nobody' }: ProgramTraffic): string => `${name} as ${username}`

/** By the id of the HSM or the name of the programs, the newest last. */
const rates = signal<ReadonlyMap<string, ReadonlyArray<Second>>>(new Map())

/** When this page began to measure. */
export const measuringSince = signal<number | undefined>(undefined)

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
type Counted = Readonly<{ done: number; failed: number; traffic?: HsmTraffic | undefined }>

const counters = (): ReadonlyMap<string, Counted> => {
  const { clusters = [], programs = [] } = status.value ?? {}
  return new Map<string, Counted>([
    ...clusters.flatMap(({ hsms }) =>
      hsms.map((hsm) => [hsm.hsmId, { ...callsOf(hsm), traffic: hsm.traffic }] as const),
    ),
    ...programs.map((program) => [nameOfPrograms(program), program] as const),
  ])
}

/** A single call is not rounded away. The counters of a client proxy that has started again begin at 0. */
const perSecond = (count: number, seconds: number): number =>
  count <= 0 ? 0 : Math.max(1, Math.round(count / seconds))

/** `seconds`: the cluster's time between the two. */
const secondOf = (was: Counted, is: Counted, atMicros: number, seconds: number): Second => {
  const median = medianOf(was.traffic, is.traffic)
  return {
    atMicros,
    calls: perSecond(is.done - was.done, seconds),
    failed: perSecond(is.failed - was.failed, seconds),
    ...(median !== undefined && { medianMillis: median }),
  }
}

/** What was counted of an HSM or of programs before they came. */
const NOTHING: Counted = { done: 0, failed: 0 }

/** Compares the counters once a second. */
export const measureRates = (): void => {
  let before: ReadonlyMap<string, Counted> = new Map()
  let beforeMicros = readClock()
  setInterval(() => {
    const atMicros = readClock()
    const seconds = (atMicros - beforeMicros) / 1e6
    if (seconds <= 0 || connection.value !== 'live') return
    const after = counters()
    measuringSince.value ??= atMicros
    rates.value = new Map(
      [...after].map(([name, counted]) => {
        const last = before.get(name)
        const kept = (rates.value.get(name) ?? []).slice(1 - SECONDS_MAX)
        return [name, before.size === 0 ? kept : [...kept, secondOf(last ?? NOTHING, counted, atMicros, seconds)]]
      }),
    )
    before = after
    beforeMicros = atMicros
  }, 1000)
}

/** The seconds of an HSM or of programs, up to the moment that is shown. */
export const secondsOf = (name: string): ReadonlyArray<Second> =>
  (rates.value.get(name) ?? []).filter(({ atMicros }) => atMicros <= (moment.value ?? Infinity))

/** The last of them. `undefined`: this page has not measured then. */
export const newestOf = (name: string): Second | undefined => secondsOf(name).at(-1)
