import * as t from 'io-ts'
import { struct, visible } from '@hsmlab/base'

/** The refused calls with one cause. The texts are those of the first call. */
const RefusalCause = struct(
  {
    /** The time of the first call, in microseconds of Unix time. */
    atMicros: t.number,
    count: t.number,
    calls: t.readonlyArray(t.string),
    code: t.string,
    cause: t.string,
  },
  { fix: t.string, resource: t.string, isProbe: t.literal(true) },
)
export type RefusalCause = t.TypeOf<typeof RefusalCause>

export const RefusalCauses = t.strict({
  /** In the order of their first calls. */
  causes: t.readonlyArray(RefusalCause),
  /** The number of refused calls whose causes did not fit into the list. */
  omitted: t.number,
  /** Sentences that say whose refusals are unknown. */
  missing: t.readonlyArray(t.string),
})
export type RefusalCauses = t.TypeOf<typeof RefusalCauses>

/** The first causes are kept, because later failures often follow from them. */
const CAUSES_MAX = 100
/** A text lists fewer causes, so that a test's own output stays visible. */
const PRINTED_MAX = 20
/** Further calls of a cause are counted, but not named. */
const CALLS_MAX = 8

/** Identifiers that differ between calls with the same cause. Numbers of mechanisms and attributes are shorter than key handles. */
const IDENTIFIERS = new RegExp(
  [
    /\b0x[\da-f]{16}\b/,
    /\b[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}\b/,
    /\b[a-z]+-[\da-f]{8,}\b/,
    /\b(?:cluster|hsm|backup)-[2-7a-z]{11,16}\b/,
    /\balias\/[\w/-]+/,
    /(?<=\bsession )\d+/,
    /(?<=\bkey) "(?:[^"\\]|\\.)*"/,
  ]
    .map(({ source }) => source)
    .join('|'),
  'g',
)

const keyOf = ({ code, cause, fix, isProbe }: RefusalCause): string =>
  [code, cause, fix, isProbe].join(' ').replace(IDENTIFIERS, '')

const merged = (one: RefusalCause, other: RefusalCause): RefusalCause => {
  const [first, second] = other.atMicros < one.atMicros ? [other, one] : [one, other]
  const calls = [...new Set([...first.calls, ...second.calls])].slice(0, CALLS_MAX)
  return { ...first, count: first.count + second.count, calls }
}

/** Groups refusals by their cause, in bounded memory. */
export interface CauseCounter {
  readonly add: (cause: RefusalCause) => void
  readonly counted: () => RefusalCauses
}

export const causeCounter = (): CauseCounter => {
  const causes = new Map<string, RefusalCause>()
  let omitted = 0
  return {
    add: (cause) => {
      const key = keyOf(cause)
      const known = causes.get(key)
      if (known !== undefined) causes.set(key, merged(known, cause))
      else if (causes.size < CAUSES_MAX) causes.set(key, cause)
      else omitted += cause.count
    },
    counted: () => ({ causes: [...causes.values()], omitted, missing: [] }),
  }
}

/** Merges the lists of several services, instances, or periods between resets. */
export const mergedCauses = (lists: ReadonlyArray<RefusalCauses>): RefusalCauses => {
  const counter = causeCounter()
  for (const cause of lists.flatMap(({ causes }) => causes).sort((a, b) => a.atMicros - b.atMicros)) counter.add(cause)
  const { causes, omitted } = counter.counted()
  return {
    causes,
    omitted: lists.reduce((sum, each) => sum + each.omitted, omitted),
    missing: [...new Set(lists.flatMap(({ missing }) => missing))],
  }
}

/** The refusals of a service before its last reset. */
export interface EarlierRefusals {
  /** When the service's process started, in microseconds of Unix time. */
  readonly startMicros: number
  /** Call this when the service closes. */
  readonly keep: (list: RefusalCauses) => void
  readonly kept: () => RefusalCauses
}

export const earlierRefusals = (startMicros: number): EarlierRefusals => {
  let kept = mergedCauses([])
  return { startMicros, keep: (list) => void (kept = mergedCauses([kept, list])), kept: () => kept }
}

const callsText = (count: number): string => (count === 1 ? '1 call' : `${count} calls`)
const countOf = (causes: ReadonlyArray<RefusalCause>): number => causes.reduce((sum, { count }) => sum + count, 0)

/** The first line of a cause. */
export const causeTitle = ({ calls, code, count }: RefusalCause): string =>
  `${calls.join(', ')}: ${code} (${callsText(count)})`

/** The further lines of a cause, each with its label. */
export const causeRows = ({ count, resource, cause, fix }: RefusalCause): ReadonlyArray<readonly [string, string]> =>
  Object.entries({
    Cause: cause,
    About: count === 1 ? resource : resource && `${resource} (first call)`,
    Fix: fix,
  }).flatMap(([label, text]) => (text === undefined || text === '' ? [] : [[label, text] as const]))

const withoutProbes = ({ causes }: RefusalCauses): ReadonlyArray<RefusalCause> =>
  causes.filter(({ isProbe }) => isProbe !== true)

/** One line about the probes, if there were any. A program that does not expect such a refusal can fail because of it. */
export const probesLines = ({ causes }: RefusalCauses): ReadonlyArray<string> => {
  const titles = causes.filter(({ isProbe }) => isProbe === true).map(causeTitle)
  return titles.length === 0
    ? []
    : [`Refused, but usually harmless, because libraries expect it: ${titles.join('; ')}.`]
}

/** Says what a list lacks if only its first `shown` causes are displayed. */
export const causeGaps = (list: RefusalCauses, shown = CAUSES_MAX): ReadonlyArray<string> => {
  const { omitted, missing } = list
  const hidden = omitted + countOf(withoutProbes(list).slice(shown))
  return [...(hidden === 0 ? [] : [`Not listed: ${callsText(hidden)} with other causes.`]), ...missing]
}

/** Plain text for the report of a failed command or test. It omits probes, and is empty if there is nothing else to say. */
export const refusalSummary = (list: RefusalCauses): string => {
  const causes = withoutProbes(list)
  const entries = causes.slice(0, PRINTED_MAX).map((each, index) => {
    const rows = causeRows(each).map(([label, text]) => `   ${`${label}:`.padEnd(6)} ${text}`)
    return [`${index + 1}. ${causeTitle(each)}`, ...rows].map(visible).join('\n')
  })
  const heading = causes.length === 0 ? [] : [`hsmlab refused ${callsText(countOf(causes) + list.omitted)}:`]
  return [...heading, ...entries, ...causeGaps(list, PRINTED_MAX).map(visible)].join('\n\n')
}
