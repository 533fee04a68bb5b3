/**
 * Finds out what was broken during each call.
 *
 * A promise excuses a failure only for its time, so one fault must not turn a check off for the whole run. A fixed time for the recovery
 * would accuse a slow machine. A failed call is therefore seen with everything that happened since its thread last succeeded, and a series
 * of failures has the cause of its first one.
 */

import { type Fault, type FaultName, isServiceName, placesNamedBy } from '@hsmlab/operator-api'
import type { LoadClient } from '../file/scenario.ts'
import { inFlight, OK, type Sample, WRONG_RESULT } from '../load/samples.ts'
import type { Observation, RunEvent } from '../ports/events.ts'
import type { Evidence } from './evidence.ts'
import type { Window } from './statistics.ts'

/** `services`: their names in faults, or `operator`. `step`: an action of the scenario. `isPossible`: it may not have lasted that long. */
export type Disturbance = Window &
  Readonly<{
    zones: ReadonlyArray<string>
    services: ReadonlyArray<string>
    fault?: FaultName | undefined
    step?: RunEvent['step']
    isPossible?: boolean
  }>

/** Consecutive failures of one thread, and the disturbances that can have caused the first of them. */
export type FailureSeries = Readonly<{
  client: LoadClient
  samples: ReadonlyArray<Sample>
  causes: ReadonlyArray<Disturbance>
}>

/** A disturbance that ended up to this long before a call still counts, because a returning HSM first syncs its keys. */
export const RECOVERY_MILLIS = 3000
const INDEX_MILLIS = 10_000

/** A change of a user shows only at the next login, which may be much later. */
const OF_USERS: ReadonlySet<string | undefined> = new Set(['delete-user', 'set-password', 'lock-out'])

/** A database stops some time after its key store was disconnected. */
const isLasting = (action: string | undefined): boolean => OF_USERS.has(action) || action === 'disconnect-key-store'

/** The services that a fault breaks. A fault of the link between a service and some zones breaks only those zones for it. */
export const servicesOf = (fault: Fault): ReadonlyArray<string> => {
  const isService = (place: string): boolean => place === 'nats' || isServiceName(place)
  const isToZones = 'places' in fault && [fault.places, fault.from].some((side) => side?.some(isService) === false)
  return isToZones && fault.from !== undefined ? [] : placesNamedBy(fault).filter(isService)
}

/** The zones whose HSMs were silent or deleted. A loss is certain between two observations that show it, and possible around each. */
const observedLosses = (all: ReadonlyArray<Observation>): ReadonlyArray<Disturbance> => {
  const observations = all.filter(({ isControllerAway }) => isControllerAway !== true)
  const known = [...new Set(observations[0]?.hsms.map(({ availabilityZone }) => availabilityZone))]
  const lost = observations.map(({ hsms }) =>
    known.filter((zone) => {
      const own = hsms.filter(({ availabilityZone }) => availabilityZone === zone)
      return own.length === 0 || own.some(({ answers }) => !answers)
    }),
  )
  return observations.flatMap(({ at }, i) => {
    const zones = lost[i] ?? []
    const [from, to] = [observations[i - 1]?.at ?? at, observations[i + 1]?.at ?? Infinity]
    return [
      { from, to, zones, services: [], isPossible: true },
      { from: at, to, zones: zones.filter((zone) => lost[i + 1]?.includes(zone)), services: [] },
    ].filter((each) => each.zones.length > 0)
  })
}

const disturbancesOf = ({ spans, outages = [], observations, events }: Evidence): ReadonlyArray<Disturbance> => [
  ...spans.map(({ from, to = Infinity, zones, fault }) => ({
    from,
    to,
    zones,
    services: servicesOf(fault),
    fault: fault.fault,
  })),
  ...outages.flatMap(({ from, earliest = from, to = Infinity, zones, services, fault }) => [
    { from: earliest, to: from, zones, services, fault, isPossible: true },
    { from, to, zones, services, fault },
  ]),
  ...observedLosses(observations),
  ...events.flatMap(({ at, step }) =>
    step === undefined
      ? []
      : { from: step.from, to: isLasting(step.action) ? Infinity : at, zones: [], services: [], step },
  ),
]

/** Returns a function that lists the faults, outages and steps of a window. */
export const disturbancesIn = (evidence: Evidence): ((window: Window) => ReadonlyArray<Disturbance>) => {
  const last = Math.floor(evidence.endedAt / INDEX_MILLIS)
  const slotOf = (time: number): number => Math.min(last, Math.max(0, Math.floor(time / INDEX_MILLIS)))
  const slots = Array.from({ length: last + 1 }, (): Disturbance[] => [])
  for (const each of disturbancesOf(evidence))
    for (let slot = slotOf(each.from); slot <= slotOf(each.to); slot += 1) slots[slot]?.push(each)
  return ({ from, to }) =>
    slots
      .slice(slotOf(from), slotOf(to) + 1)
      .flat()
      .filter((each) => each.from <= to && each.to >= from)
}

export const failureSeries = (evidence: Evidence): ReadonlyArray<FailureSeries> => {
  const during = disturbancesIn(evidence)
  const all: FailureSeries[] = []
  const threads = new Map<string, Readonly<{ succeededAt: number; failures?: Sample[] }>>()
  for (const sample of evidence.samples) {
    const [{ code, thread = 0 }, { from, to }] = [sample, inFlight(sample)]
    const [key, client] = [`${sample.client} ${thread}`, evidence.scenario.load?.[sample.client]]
    const { succeededAt = 0, failures = [] } = threads.get(key) ?? {}
    threads.set(key, code === OK ? { succeededAt: from } : { succeededAt, failures })
    if (code === OK || client === undefined || failures.push(sample) > 1) continue
    const causes = during({ from: Math.min(succeededAt, from - RECOVERY_MILLIS), to })
    all.push({ client, samples: failures, causes })
  }
  return all
}

const isKeyMissing = ({ kind }: LoadClient, code: string): boolean =>
  code.endsWith('HANDLE_INVALID') || (kind === 'find' && code === WRONG_RESULT)

/** Whether a step has taken away the key or the user of a client. A command of the user may have deleted any key. */
export const isCausedByStep = ({ client, samples, causes }: FailureSeries, { loadUser }: Evidence): boolean =>
  causes.some(({ step }) => {
    if (step?.isCommand === true) return isKeyMissing(client, samples[0]?.code ?? '')
    if (step?.action === 'delete-key') return step.subject === client.key
    return (
      step?.action === 'delete-cluster' ||
      step?.action === 'restore-cluster' ||
      (OF_USERS.has(step?.action) && step?.subject === loadUser)
    )
  })
