import { errorKindOf, latestRefusals, type RecordedCall } from '@hsmlab/operator-api'
import type { HasClock, MayTrace } from '@hsmlab/ports'
import type { CallTracker, CallNotes } from './call-notes.ts'
import { type EndedCall, stepsOf } from './call-steps.ts'
import { emptySearches } from './empty-searches.ts'
import { recordOf, refusalOf } from './record-of.ts'

/** One call is sampled per interval. */
const SAMPLE_MILLIS = 250
/** The most samples kept for one kind of call. Their median is shown as the usual call. */
const SAMPLES_MAX = 51
/** The most kinds of call that are tracked. A kind is, for example, C_Sign with one mechanism. */
const KINDS_MAX = 6
const ASKED_AGAIN_MAX = 3
const REFUSED_MAX = 6

/** Calls count as watched for this long after a user has viewed them. */
const WATCHED_MILLIS = 5000

/** The wait for the HSM's timings, which arrive with its next heartbeat. */
const TIMES_MILLIS = 200

/** The samples of one kind of call, and their representative. */
type Samples = { all: ReadonlyArray<EndedCall>; usual: EndedCall }

const millisOf = ({ notes, endedAt }: EndedCall): number => endedAt - notes.startedAt

/** Keeps the previous representative while it stays in the interquartile range, so that the display is stable enough to read. */
const usualOf = (all: ReadonlyArray<EndedCall>, before: EndedCall | undefined): EndedCall | undefined => {
  const sorted = all.toSorted((a, b) => millisOf(a) - millisOf(b))
  const rank = before === undefined ? -1 : (sorted.indexOf(before) + 0.5) / all.length
  const isUsual = rank >= 0.25 && rank <= 0.75
  return isUsual ? before : sorted[Math.floor(all.length / 2)]
}

/** Moves an entry to the end of the map, and evicts the oldest entries. */
const keep = <A>(map: Map<string, A>, key: string, value: A, max: number): void => {
  map.delete(key)
  map.set(key, value)
  const [oldest] = map.keys()
  if (map.size > max && oldest !== undefined) map.delete(oldest)
}

/** How often one function has returned one error code since the start. */
export type RefusedCalls = { readonly call: string; readonly code: string; count: number }

/** A client proxy's call tracker, with its usual, slow and refused calls. */
export type OpenCallTracker = Readonly<{
  callTracker: CallTracker
  calls: () => ReadonlyArray<RecordedCall>
  refusals: () => ReadonlyArray<RefusedCalls>
}>

export const openCallTracker = ({ clock, tracer }: HasClock & MayTrace): OpenCallTracker => {
  const samples = new Map<string, Samples>()
  const refused = new Map<string, EndedCall>()
  const refusals = new Map<string, RefusedCalls>()
  const latest = latestRefusals(clock.wallMicros)
  let askedAgain: ReadonlyArray<EndedCall> = []
  let dueAt = 0
  let watchedUntil = -Infinity
  let count = 0

  const addSample = (call: EndedCall): void => {
    const { name, subject } = call.notes
    const key = `${name} ${subject?.operation} ${subject?.mechanism}`
    const known = samples.get(key)
    const all = [...(known?.all ?? []), call].slice(-SAMPLES_MAX)
    keep(samples, key, { all, usual: usualOf(all, known?.usual) ?? call }, KINDS_MAX)
  }

  /** Adds the steps to the trace of the call, if traces are exported. */
  const trace = (call: EndedCall): void => {
    const { atMicros, notes } = call
    if (notes.trace === undefined) return
    const steps = stepsOf(call)
    const [first] = steps
    // The call starts in the program, before it arrives here.
    const beganAt = atMicros - (first?.place === 'program' ? first.toMicros : 0)
    for (const { place, text, fromMicros, toMicros, failure } of steps) {
      const times = { fromMicros: beganAt + fromMicros, toMicros: beganAt + toMicros }
      tracer?.add({ name: text, fields: { place }, from: notes.trace, ...times, failure })
    }
  }

  const countRefusal = (call: string, code: string): void => {
    const key = `${call} ${code}`
    const known = refusals.get(key)
    if (known === undefined) refusals.set(key, { call, code, count: 1 })
    else known.count += 1
  }

  const wasAskedAgain = ({ attempts = [] }: CallNotes): boolean => attempts.some(({ failure }) => failure !== undefined)

  const end: CallTracker['end'] = (notes, refusal) => {
    if (
      refusal === undefined ? !notes.isSampled : errorKindOf({ call: notes.name ?? '', code: refusal._tag }) === 'query'
    )
      return
    const endedAt = clock.monotonicMillis()
    const atMicros = clock.wallMicros() - (endedAt - notes.startedAt) * 1000
    count += 1
    const call = { id: String(count), notes, endedAt, atMicros, refusal }
    if (tracer !== undefined && notes.trace !== undefined) clock.after(TIMES_MILLIS, () => trace(call))
    if (refusal !== undefined) {
      countRefusal(notes.name ?? '', refusal._tag)
      latest.add(refusalOf(notes, refusal))
      keep(refused, `${notes.name} ${refusal._tag}`, call, REFUSED_MAX)
    } else if (wasAskedAgain(notes)) askedAgain = [...askedAgain, call].slice(-ASKED_AGAIN_MAX)
    else if (notes.attempts !== undefined) addSample(call)
  }

  return {
    callTracker: {
      current: undefined,
      now: clock.monotonicMillis,
      isWatched: (now) => now < watchedUntil,
      isDue: (now) => {
        if (now < dueAt) return false
        dueAt = now + SAMPLE_MILLIS
        return true
      },
      latest,
      emptySearches: emptySearches(clock.wallMicros),
      end,
    },
    refusals: () => [...refusals.values()],
    calls: () => {
      watchedUntil = clock.monotonicMillis() + WATCHED_MILLIS
      return [
        ...[...samples.values()].map(({ usual, all }) => recordOf(usual, 'usual', all.length)).reverse(),
        ...askedAgain.map((call) => recordOf(call, 'asked-again')).reverse(),
        ...[...refused.values()].map((call) => recordOf(call, 'refused')).reverse(),
      ]
    },
  }
}
