/**
 * Collects the observations of all services in rounds, and keeps the latest diagnosis and the past outages.
 *
 * A round takes up to two seconds. A caller that needs the present cannot wait for the running round and then for another one, so rounds
 * may overlap. A round that was overtaken by a later one is discarded.
 */

import * as E from 'fp-ts/lib/Either.js'
import type { Clock } from '@hsmlab/ports'
import type { ActiveFault, Diagnosis, OutageCause } from '@hsmlab/protocol/local'
import { diagnose } from './diagnose.ts'
import {
  isActivated,
  type LastKnown,
  type LinkState,
  remember,
  type ServiceEvidence,
  type ServiceIdentity,
} from './evidence.ts'
import { withHealHints } from './heal-hints.ts'
import type { Observe } from './observe.ts'
import { inSteps } from './probes.ts'

/** A service as a source of observations. */
export type Observer = ServiceIdentity & Readonly<{ observe: Observe; link: () => LinkState }>

export interface Monitor {
  /** Resolves to a diagnosis from observations that began at `sinceMicros` or later. The default is now. */
  readonly diagnose: (sinceMicros?: number) => Promise<Diagnosis>
  /** For callers that poll: returns the latest diagnosis without waiting, unless it is stale, and starts the next round. */
  readonly follow: () => Promise<Diagnosis>
  /** The causes that were observed around this time. */
  readonly causesAt: (atMicros: number) => ReadonlyArray<OutageCause>
  readonly close: () => void
}

type MonitorDeps = Readonly<{
  clock: Clock
  observers: () => ReadonlyArray<Observer>
  faults: () => ReadonlyArray<ActiveFault>
  /** The services of one process cannot lose each other without an injected fault, so they need no rounds until there is one. */
  isOneProcess: boolean
}>

type Round = Readonly<{ number: number; startMicros: number; diagnosis: Diagnosis }>
type Outage = { readonly cause: OutageCause; readonly fromMicros: number; untilMicros: number }

/** The wait for a service, in quarters of a second. Its probes take up to four. */
export const ANSWER_STEPS = 8
/** The rounds are a noticeable share of an idle instance's work. A call waits at least this long for an HSM before it fails. */
const PERIOD_MILLIS = 2000
const FOLLOW_PERIOD_MICROS = 250_000
/** A fault begins at most this long before the round that finds it. */
const DETECTION_MICROS = 3_000_000
const STALE_MICROS = 5_000_000
const OUTAGES_MAX = 500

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

export const startMonitor = (deps: MonitorDeps): Monitor => {
  const { clock } = deps
  let known: LastKnown = { hsms: [] }
  let latest: Round | undefined
  let outages: Outage[] = []
  let [started, running] = [0, 0]

  const noteOutages = ({ startMicros, diagnosis: { causes } }: Round): void => {
    const open = outages.filter(({ untilMicros }) => untilMicros === Infinity)
    for (const outage of open)
      if (!causes.some(({ text }) => text === outage.cause.text)) outage.untilMicros = clock.wallMicros()
    const fromMicros = Math.max(latest?.startMicros ?? 0, startMicros - DETECTION_MICROS)
    const begun = causes.filter(({ text }) => !open.some(({ cause }) => cause.text === text))
    outages = [...outages, ...begun.map((cause) => ({ cause, fromMicros, untilMicros: Infinity }))].slice(-OUTAGES_MAX)
  }

  const runRound = async (): Promise<Diagnosis> => {
    const [number, startMicros] = [(started += 1), Math.round(clock.wallMicros())]
    running += 1
    const services = await collect(deps, known).finally(() => (running -= 1))
    if (latest !== undefined && latest.number > number) return latest.diagnosis
    known = remember(known, services)
    const diagnosis = withHealHints(
      diagnose({ ...known, services, nowMicros: startMicros, previous: latest?.diagnosis }),
      deps.faults(),
    )
    const round = { number, startMicros, diagnosis }
    noteOutages(round)
    latest = round
    return diagnosis
  }

  const tick = (): void => {
    cancel = clock.after(PERIOD_MILLIS, tick)
    if (running === 0 && (!deps.isOneProcess || deps.faults().length > 0 || latest?.diagnosis.causes[0] !== undefined))
      void runRound()
  }
  let cancel = clock.after(0, tick)

  return {
    diagnose: async (sinceMicros = Infinity) =>
      latest !== undefined && latest.startMicros >= sinceMicros ? latest.diagnosis : runRound(),
    follow: async () => {
      const ageMicros = Math.abs(clock.wallMicros() - (latest?.startMicros ?? Infinity))
      if (latest === undefined || ageMicros > STALE_MICROS) return runRound()
      if (running === 0 && ageMicros > FOLLOW_PERIOD_MICROS) void runRound()
      return latest.diagnosis
    },
    causesAt: (atMicros) =>
      outages
        .filter(({ fromMicros, untilMicros }) => fromMicros <= atMicros && atMicros <= untilMicros)
        .map(({ cause }) => cause),
    close: () => cancel(),
  }
}
