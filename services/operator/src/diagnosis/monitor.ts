/**
 * Collects the observations of all services in rounds, keeps the latest diagnosis, and records the outages.
 *
 * A round takes up to two seconds. A caller that needs the present cannot wait for the running round and then for another one, so rounds
 * may overlap. A round that was overtaken by a later one is discarded.
 */

import * as E from 'fp-ts/lib/Either.js'
import { inSteps, type Observe } from '@hsmlab/faults'
import { type ActiveFault, type Diagnosis, type Fault, type OutageCause, placesNamedBy } from '@hsmlab/operator-api'
import type { Clock } from '@hsmlab/ports'
import { type Journal, memoryJournal } from '../journal/journal.ts'
import { CONFIRMATION_MILLIS, outageRecorder } from '../journal/outage-recorder.ts'
import { CLOCK_CHANGE_MICROS_MIN } from '../journal/state.ts'
import { diagnose } from './diagnose.ts'
import {
  isActivated,
  type LastKnown,
  type LinkState,
  type RawDiagnosis,
  remember,
  type ServiceEvidence,
  type ServiceIdentity,
} from './evidence.ts'
import { withHealHints } from './heal-hints.ts'

/** A service as a source of observations. */
export type Observer = ServiceIdentity & Readonly<{ observe: Observe; link: () => LinkState }>

export interface Monitor<Result = Diagnosis> {
  /** Resolves to a diagnosis from observations that began at `sinceMicros` or later. The default is now. */
  readonly diagnose: (sinceMicros?: number) => Promise<Result>
  /** For callers that poll: returns the latest diagnosis without waiting, unless it is stale, and starts the next round. */
  readonly follow: () => Promise<Result>
  /** The causes that were observed around this time. */
  readonly causesAt: (atMicros: number) => ReadonlyArray<Omit<OutageCause, 'fix'>>
  /** Call it when a fault begins or ends, so that its outage gets a close time. */
  readonly noteFault: (fault: Fault) => void
  readonly close: () => void
}

type MonitorDeps = Readonly<{
  clock: Clock
  observers: () => ReadonlyArray<Observer>
  faults: () => ReadonlyArray<ActiveFault>
  /** The default keeps the history in memory. */
  journal?: Journal
  /** The services of one process cannot lose each other by themselves, so they need rounds only after a start, a fault or a request. */
  isOneProcess: boolean
  /** The services may have run, and failed, before this operator started. */
  isApart?: boolean
  /** The number of requests so far that may have changed something. */
  requestCount?: (() => number) | undefined
}>

type Round = Readonly<{ number: number; startMicros: number; diagnosis: RawDiagnosis }>

/** The wait for a service, in quarters of a second. Its probes take up to four. */
export const ANSWER_STEPS = 8
/** The rounds are a noticeable share of an idle instance's work. A call waits at least this long for an HSM before it fails. */
const PERIOD_MILLIS = 2000
const FOLLOW_PERIOD_MICROS = 250_000
const LINK_WATCH_MILLIS = 250
const STALE_MICROS = 5_000_000
/** A longer time between two ticks was not observed. */
const STALL_MICROS = 6_000_000

const targetsIn = ({ hsms }: LastKnown): LastKnown['hsms'] => hsms.filter(isActivated)

const collect = async (
  { clock, observers }: MonitorDeps,
  known: LastKnown,
): Promise<ReadonlyArray<ServiceEvidence>> => {
  const all = observers()
  const zones = all.flatMap(({ zone }) => zone ?? [])
  const ask = async (
    hsms: LastKnown['hsms'],
    asked: ReadonlyArray<Observer>,
  ): Promise<ReadonlyArray<ServiceEvidence>> => {
    const answers = await Promise.all(
      all.map(async (each) =>
        asked.includes(each) ? inSteps(clock, ANSWER_STEPS, each.observe({ hsms, zones })) : undefined,
      ),
    )
    return all.map(({ name, kind, zone, container, link }, at) => {
      // A service that answered and then ended has missed the probes of the others.
      const answer = link() === 'closed' ? undefined : answers[at]
      return {
        name,
        kind,
        zone,
        container,
        link: link(),
        observation: answer && E.isRight(answer) ? answer.right : undefined,
      }
    })
  }
  const probed = targetsIn(known)
  const services = await ask(probed, all)
  const current = targetsIn(remember(known, services))
  if (current.every((hsm) => probed.some(({ hsmId }) => hsmId === hsm.hsmId))) return services
  // The answers have revealed new HSMs, which need probes too.
  return ask(
    current,
    all.filter((_, at) => services[at]?.observation),
  )
}

export const startMonitor = (deps: MonitorDeps): Monitor<RawDiagnosis> => {
  const { clock, isOneProcess, journal = memoryJournal(clock), requestCount } = deps
  const outages = outageRecorder(journal, deps.isApart === true ? clock.wallMicros() : undefined)
  let known: LastKnown = { hsms: [] }
  let latest: Round | undefined
  let [started, running, isClosed] = [0, 0, false]
  let [aliveMicros, aliveMillis] = [clock.wallMicros(), clock.monotonicMillis()]
  let [requests, ticksAfterRequest] = [requestCount?.(), requestCount === undefined ? 0 : 1]
  let cancelExtraRound: (() => void) | undefined
  let cancelLinkWatch: (() => void) | undefined

  const checkForStall = (): void => {
    const [fromMicros, toMicros] = [aliveMicros, clock.wallMicros()]
    const expectedMicros = Math.round(fromMicros + (clock.monotonicMillis() - aliveMillis) * 1000)
    ;[aliveMicros, aliveMillis] = [toMicros, clock.monotonicMillis()]
    if (Math.abs(toMicros - expectedMicros) >= CLOCK_CHANGE_MICROS_MIN) {
      // The clock changed at some time since the last check.
      const change =
        toMicros < expectedMicros
          ? { fromMicros: expectedMicros, toMicros: toMicros - (expectedMicros - fromMicros) }
          : { fromMicros, toMicros }
      journal.record({ type: 'ClockChanged', ...change }, fromMicros)
    }
    if (toMicros - fromMicros < STALL_MICROS) return
    journal.record({ type: 'OperatorStalled', fromMicros, toMicros }, fromMicros)
    outages.noteStall(toMicros)
  }

  const planExtraRound = (): void => {
    if (isClosed) return
    cancelExtraRound ??= clock.after(CONFIRMATION_MILLIS + 1, () => {
      cancelExtraRound = undefined
      if (running === 0) void runRound()
    })
  }

  /** A service that starts again opens its link. That dates the end of its outage more closely than the next tick. */
  const watchLinks = (closed: ReadonlyArray<string>): void => {
    cancelLinkWatch?.()
    if (closed.length === 0) return
    cancelLinkWatch = clock.after(LINK_WATCH_MILLIS, () => {
      if (deps.observers().some(({ name, link }) => closed.includes(name) && link() === 'open')) void runRound()
      else watchLinks(closed)
    })
  }

  const runRound = async (): Promise<RawDiagnosis> => {
    const [number, startMicros] = [(started += 1), Math.round(clock.wallMicros())]
    running += 1
    const services = await collect(deps, known).finally(() => (running -= 1))
    if (latest !== undefined && latest.number > number) return latest.diagnosis
    known = remember(known, services)
    const diagnosis = withHealHints(
      diagnose({ ...known, services, nowMicros: startMicros, previous: latest?.diagnosis }),
      deps.faults(),
    )
    latest = { number, startMicros, diagnosis }
    // Services that close during a round have no outage.
    if (isClosed) return diagnosis
    checkForStall()
    outages.noteRound({ startMicros, endMicros: clock.wallMicros(), diagnosis })
    if (outages.hasCandidates()) planExtraRound()
    watchLinks(services.flatMap(({ name, link }) => (link === 'closed' ? name : [])))
    return diagnosis
  }

  /** The effect of a request may come a moment after it. */
  const hadRequests = (): boolean => {
    if (requests !== requestCount?.()) [requests, ticksAfterRequest] = [requestCount?.(), 2]
    return (ticksAfterRequest -= 1) >= 0
  }

  const tick = (): void => {
    cancel = clock.after(PERIOD_MILLIS, tick)
    checkForStall()
    const isNeeded =
      !isOneProcess ||
      hadRequests() ||
      deps.faults().length > 0 ||
      outages.hasCandidates() ||
      journal.history().openOutages.length > 0
    if (running === 0 && isNeeded) void runRound()
  }
  let cancel = clock.after(isOneProcess ? PERIOD_MILLIS : 0, tick)

  return {
    diagnose: async (sinceMicros = Infinity) =>
      latest !== undefined && latest.startMicros >= sinceMicros ? latest.diagnosis : runRound(),
    follow: async () => {
      const ageMicros = Math.abs(clock.wallMicros() - (latest?.startMicros ?? Infinity))
      if (latest === undefined || ageMicros > STALE_MICROS) return runRound()
      if (running === 0 && ageMicros > FOLLOW_PERIOD_MICROS) void runRound()
      return latest.diagnosis
    },
    causesAt: outages.causesAt,
    noteFault: (fault) => {
      if (placesNamedBy(fault).length === 0) return
      outages.noteFault()
      planExtraRound()
    },
    close: () => {
      isClosed = true
      cancel()
      cancelExtraRound?.()
      cancelLinkWatch?.()
    },
  }
}
