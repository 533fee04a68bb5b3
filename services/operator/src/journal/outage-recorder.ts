/**
 * Turns the rounds of the diagnosis into the beginnings, changes and ends of outages.
 *
 * Recording every difference between two rounds would log causes that were never true, and would never stop on a flapping link. So:
 *
 * 1. A cause that rests on a timeout needs a second round. It is then dated by the first one.
 * 2. An outage ends only when its first component is seen to work. A cause that another outage hides has not ended.
 * 3. An outage that keeps returning or changing becomes intermittent. It then gets no records until it has been away for a while.
 * 4. A component that has just started looks paused or cut off. Such a cause counts only if it outlasts the start.
 * 5. A beginning or an end that is first seen after a time without observation has an unknown time.
 */

import type { RecordedOutage } from '@hsmlab/operator-api'
import type * as local from '@hsmlab/operator-api'
import type { Journal } from './journal.ts'
import { keyOf } from './state.ts'

/** The log has no fixes. */
type OutageCause = Omit<local.OutageCause, 'fix'>
type Diagnosis = Omit<local.Diagnosis, 'causes'> & Readonly<{ causes: ReadonlyArray<OutageCause> }>

/** The times are microseconds on the machine's clock. */
export type ObservedRound = Readonly<{ startMicros: number; endMicros: number; diagnosis: Diagnosis }>

export interface OutageRecorder {
  readonly noteRound: (round: ObservedRound) => void
  /** A fault was injected or healed, so the next changes are no flapping. */
  readonly noteFault: () => void
  /** The operator did not run until this time, and its links need a moment to recover. */
  readonly noteStall: (toMicros: number) => void
  /** Whether a cause waits for its second round. */
  readonly hasCandidates: () => boolean
  /** The causes that were observed around this time, including present ones that have no record. */
  readonly causesAt: (atMicros: number) => ReadonlyArray<OutageCause>
}

/** A difference from the log. The times are those of the round that found it first. It is recorded after `settledMicros`. */
type Candidate = Readonly<{
  cause: OutageCause
  effects: Required<Pick<RecordedOutage, 'affected' | 'sharedWith'>>
  settledMicros: number
  isStartUnknown: boolean
  signature: string
  earliestMicros: number
  fromMicros: number
  endMicros: number
}>

/** The least time between the two rounds of rule 1. */
export const CONFIRMATION_MILLIS = 500
/** An outage begins at most this long before the round that finds it. */
const DETECTION_MICROS = 3_000_000
/** The time that services get to restore their links to an operator that was away. */
const RELINK_MICROS = 5_000_000
/** The time that the services get to connect to a component that has started again. */
const STARTUP_MICROS = 5_000_000
/**
 * Each outage adds to the score of its components. At `SCORE_MAX`, their next outage is intermittent: after four short outages, or twelve
 * longer ones.
 */
const SCORE_MAX = 12
const SHORT_OUTAGE = { microsMax: 7_000_000, score: 3 }
/** An outage also becomes intermittent after this many changes. */
const CHANGES_MAX = 6
/** A score expires and an intermittent outage ends after this time. It exceeds the longest pause of the fault `flap`. */
const QUIET_MICROS = 70_000_000

/** Causes with the same first component are one outage. */
const joinedCauses = ({ causes }: Diagnosis): ReadonlyMap<string, OutageCause> => {
  const joined = new Map<string, OutageCause>()
  for (const { components, summary, text, mayBeTransient } of causes) {
    const first = joined.get(keyOf({ components }))
    joined.set(keyOf({ components }), {
      components: [...new Set([...(first?.components ?? []), ...components])],
      summary: first === undefined ? summary : `${first.summary}; ${summary}`,
      text: first === undefined ? text : `${first.text} ${text}`,
      ...(mayBeTransient && { mayBeTransient }),
    })
  }
  return joined
}

/** A component that the diagnosis does not list, such as a deleted HSM, is no cause any more. */
const works = ({ services, natsServers, hsms }: Diagnosis, name: string): boolean =>
  (
    [...services, ...natsServers].find((each) => each.name === name) ??
    hsms.find(({ hsmId }) => hsmId === name) ?? { state: 'ok' }
  ).state === 'ok'

/** A closed link and a service's own report need no second round. */
const isCertain = ({ services }: Diagnosis, { components }: OutageCause): boolean =>
  services.some(({ name, state }) => components.includes(name) && (state === 'down' || state === 'paused'))

/** A NATS server does not report that it is down. */
const stoppedIn = ({ services, natsServers, hsms }: Diagnosis): ReadonlyArray<string> => [
  ...services.flatMap(({ name, state }) => (state === 'down' ? name : [])),
  ...natsServers.flatMap(({ name, state }) => (state === 'silent' ? name : [])),
  ...hsms.flatMap(({ hsmId, state }) => (state === 'down' ? hsmId : [])),
]

const overlaps = (a: OutageCause, b: OutageCause): boolean => a.components.some((name) => b.components.includes(name))

/** `resumedMicros`: the time of the operator's start, if the services may have run before it. */
export const outageRecorder = (journal: Journal, resumedMicros = -Infinity): OutageRecorder => {
  let candidates = new Map<string, Candidate>()
  /** The causes of the latest round. */
  let current: ReadonlyArray<Pick<Candidate, 'cause' | 'earliestMicros'>> = []
  const scores = new Map<string, Readonly<{ score: number; atMicros: number }>>()
  const changes = new Map<string, number>()
  /** Since when each intermittent outage has been away. */
  const awaySince = new Map<string, number>()
  /** When each component was first seen to run again. */
  const startedAt = new Map<string, number>()
  let previous: ObservedRound | undefined
  let [trustedMicros, blindMicros, hasNewFault] = [0, resumedMicros, false]

  /** Whether no round has seen the whole instance since the last time without observation. */
  const isAfterBlindness = (): boolean => (previous?.startMicros ?? 0) < blindMicros + RELINK_MICROS

  const workedBefore = (name: string): boolean =>
    previous !== undefined && previous.startMicros >= blindMicros && works(previous.diagnosis, name)

  const openOutages = (): ReadonlyArray<RecordedOutage> => [...journal.history().openOutages]

  const scoreOf = (name: string, nowMicros: number): number => {
    const { score = 0, atMicros = 0 } = scores.get(name) ?? {}
    return nowMicros - atMicros < QUIET_MICROS ? score : 0
  }

  const end = (outage: RecordedOutage, toMicros: number): void => {
    const { components, sinceMicros: fromMicros, isStartUnknown } = outage
    const lengthOf = (period: RecordedOutage): number => (period.toMicros ?? toMicros) - period.fromMicros
    // The last cause is often a brief stage of the recovery.
    const [{ summary } = outage] = journal
      .history()
      .outages.filter((each) => each.sinceMicros === fromMicros && keyOf(each) === keyOf(outage))
      .sort((a, b) => lengthOf(b) - lengthOf(a))
    const added = toMicros - fromMicros < SHORT_OUTAGE.microsMax ? SHORT_OUTAGE.score : 1
    for (const name of components) scores.set(name, { score: scoreOf(name, fromMicros) + added, atMicros: toMicros })
    for (const map of [changes, awaySince]) map.delete(keyOf({ components }))
    // The operator has observed its own outage.
    const isEndUnknown = isAfterBlindness() && fromMicros < blindMicros && keyOf(outage) !== 'operator'
    const unknown = { ...(isStartUnknown && { isStartUnknown }), ...(isEndUnknown && { isEndUnknown }) }
    journal.record({ type: 'OutageEnded', components, summary, fromMicros, toMicros, ...unknown }, toMicros)
  }

  const endRecovered = ({ diagnosis, endMicros }: ObservedRound, causes: ReadonlyMap<string, OutageCause>): void => {
    for (const outage of openOutages()) {
      const key = keyOf(outage)
      const isSeen = outage.isIntermittent
        ? [...causes.values()].some((each) => overlaps(each, outage))
        : causes.has(key)
      if (isSeen || !works(diagnosis, key)) {
        awaySince.delete(key)
        continue
      }
      const toMicros = awaySince.get(key) ?? endMicros
      awaySince.set(key, toMicros)
      if (!outage.isIntermittent || hasNewFault || endMicros - toMicros >= QUIET_MICROS) end(outage, toMicros)
    }
    hasNewFault &&= openOutages().some(({ isIntermittent }) => isIntermittent)
  }

  const begin = (candidate: Candidate): void => {
    const {
      cause: { mayBeTransient: _, ...cause },
      effects,
      fromMicros,
      earliestMicros,
      isStartUnknown,
    } = candidate
    const isIntermittent = cause.components.some((name) => scoreOf(name, fromMicros) >= SCORE_MAX)
    const members = { ...cause, ...effects, fromMicros, earliestMicros, ...(isIntermittent && { isIntermittent }) }
    journal.record({ type: 'OutageBegan', ...members, ...(isStartUnknown && { isStartUnknown }) }, fromMicros)
  }

  const change = ({ cause: found, effects, fromMicros }: Candidate): void => {
    const { mayBeTransient: _, ...cause } = found
    const count = (changes.get(keyOf(cause)) ?? 0) + 1
    changes.set(keyOf(cause), count)
    const members = {
      ...cause,
      ...effects,
      fromMicros,
      ...(count > CHANGES_MAX && ({ isIntermittent: true } as const)),
    }
    journal.record({ type: 'OutageChanged', ...members }, fromMicros)
  }

  /** `first` is the same difference as an earlier round has found it. */
  const candidateOf = (
    { startMicros, endMicros, diagnosis }: ObservedRound,
    cause: OutageCause,
    found: Pick<Candidate, 'signature' | 'earliestMicros' | 'effects'>,
    first: Candidate | undefined,
  ): Candidate => {
    const isReported = isCertain(diagnosis, cause)
    // A link may have closed at any moment of the round, and an outage must not seem older than its fault.
    const fromMicros = isReported ? endMicros : startMicros
    const starts = isReported ? [] : cause.components.flatMap((name) => startedAt.get(name) ?? [])
    const settledMicros = Math.max(...starts) + STARTUP_MICROS
    const isStartUnknown = isAfterBlindness() && !workedBefore(keyOf(cause))
    if (first === undefined) return { ...found, cause, fromMicros, endMicros, settledMicros, isStartUnknown }
    // The last round of a short outage sees its recovery, and only an earlier one the real cause.
    return settledMicros > first.settledMicros || cause.mayBeTransient === true
      ? first
      : { ...first, cause, effects: found.effects }
  }

  const recordDifferences = (round: ObservedRound, causes: ReadonlyMap<string, OutageCause>): void => {
    const { startMicros, diagnosis } = round
    const affected = diagnosis.capabilities.filter(({ verdict }) => verdict !== 'yes')
    const effects = (list: RecordedOutage['affected']): string =>
      list.map((each) => `${each.name} ${each.verdict}`).join()
    const [open, earlier] = [openOutages(), candidates]
    const hasNewCause = [...causes.keys()].some((key) => !open.some((outage) => keyOf(outage) === key))
    const earliestMicros = Math.max(previous?.startMicros ?? 0, startMicros - DETECTION_MICROS)
    current = diagnosis.causes.map(
      (cause) => current.find((each) => each.cause.text === cause.text) ?? { cause, earliestMicros },
    )
    candidates = new Map()
    for (const [key, cause] of causes) {
      if (open.some((outage) => outage.isIntermittent && overlaps(outage, cause))) continue
      const recorded = open.find((outage) => keyOf(outage) === key)
      // The affected calls are those of all outages together, so only the newest one follows them.
      const followsCalls = recorded === open.findLast((outage) => causes.has(keyOf(outage))) && !hasNewCause
      const describe = (summary: string, calls: RecordedOutage['affected']): string =>
        followsCalls ? `${summary} ${effects(calls)}` : summary
      const signature = recorded === undefined ? '' : describe(cause.summary, affected)
      if (recorded !== undefined && signature === describe(recorded.summary, recorded.affected)) continue
      const first = earlier.get(key)?.signature === signature ? earlier.get(key) : undefined
      const sharedWith = [...causes.keys()].filter((other) => other !== key)
      const candidate = candidateOf(
        round,
        cause,
        { signature, earliestMicros, effects: { affected, sharedWith } },
        first,
      )
      const isConfirmed =
        startMicros >= Math.max(candidate.endMicros + CONFIRMATION_MILLIS * 1000, candidate.settledMicros) ||
        (recorded === undefined && isCertain(diagnosis, cause))
      if (!isConfirmed || startMicros < trustedMicros) candidates.set(key, candidate)
      else (recorded === undefined ? begin : change)(candidate)
    }
  }

  const noteStall = (toMicros: number): void => {
    candidates.clear()
    trustedMicros = toMicros + RELINK_MICROS
    blindMicros = toMicros
  }

  const noteStarts = ({ startMicros, diagnosis }: ObservedRound): void => {
    for (const name of previous === undefined ? [] : stoppedIn(previous.diagnosis)) startedAt.set(name, startMicros)
    for (const name of stoppedIn(diagnosis)) startedAt.delete(name)
  }

  return {
    noteRound: (round) => {
      const causes = joinedCauses(round.diagnosis)
      if (!causes.has('operator') && openOutages().some((outage) => keyOf(outage) === 'operator'))
        noteStall(round.endMicros)
      noteStarts(round)
      endRecovered(round, causes)
      recordDifferences(round, causes)
      previous = round
    },
    noteFault: () => {
      scores.clear()
      changes.clear()
      hasNewFault = true
    },
    noteStall,
    hasCandidates: () => candidates.size > 0,
    causesAt: (atMicros) => {
      const present = current.flatMap(({ cause, earliestMicros }) => (earliestMicros <= atMicros ? cause : []))
      const recorded = journal
        .history()
        .outages.filter(({ earliestMicros, toMicros = Infinity }) => earliestMicros <= atMicros && atMicros <= toMicros)
        .filter((outage) => !present.some((cause) => outage.isIntermittent || overlaps(outage, cause)))
        .map((outage) => (outage.isIntermittent ? { ...outage, text: `Intermittently: ${outage.text}` } : outage))
      return [...recorded, ...present]
    },
  }
}
