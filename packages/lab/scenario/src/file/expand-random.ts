/**
 * Turns the random steps of a scenario into ordinary faults.
 *
 * The result depends only on the scenario, the seed and the targets, and uses symbolic places. It is therefore a scenario like any other,
 * which can be saved, edited and run on another instance. A zone or a service has one fault at a time: hsmlab refuses some combinations,
 * such as the restart of an HSM without power.
 */

import { createHash } from 'node:crypto'
import * as E from 'fp-ts/lib/Either.js'
import { faultKind, printedName, serviceNames } from '@hsmlab/operator-api'
import { EVERY_MILLIS, OVERLAP, RANDOM_FAULTS, type RandomFault } from './random-step.ts'
import type { Scenario } from './scenario.ts'
import type { Step } from './steps.ts'

/** What an instance offers. `hsmZones`: the zone number of `hsm-1`, `hsm-2` and so on. `stoppable`: services, as scenarios name them. */
export type FaultTargets = Readonly<{
  zones: number
  hsmZones: ReadonlyArray<number>
  stoppable: ReadonlyArray<string>
}>

type RandomStep = Extract<Step, Readonly<{ _tag: 'random' }>>
type FaultStep = Extract<Step, Readonly<{ _tag: 'fault' }>>

/** A place, and the zones and services that no other fault may have meanwhile. */
type Target = Readonly<{ place: string; holds: ReadonlyArray<string> }>

/** Returns a whole number from `least` to `most`. */
type Between = (least: number, most: number) => number

/** The default limit of `recovers`. */
const RECOVERY_MILLIS_MAX = 60_000
/** Times are multiples of this, so that people can read them. */
const TICK_MILLIS = 100

const seeded = (seed: string): Between => {
  let turn = 0
  return (least, most) =>
    least + (createHash('sha256').update(`${seed}/${turn++}`).digest().readUInt32BE() % (most - least + 1))
}

const targetsOf = (kind: RandomFault, { zones: count, hsmZones, stoppable }: FaultTargets): ReadonlyArray<Target> => {
  const alone = (place: string): Target => ({ place, holds: [place] })
  const zones = Array.from({ length: count }, (_, i) => alone(`zone-${i + 1}`))
  const services = serviceNames.map(alone)
  const hasZonedNats = stoppable.some((name) => name.startsWith('nats-'))
  const stopped = stoppable.map((place) => {
    if (place === 'nats' && hasZonedNats) return { place, holds: zones.map((zone) => zone.place) }
    return { place, holds: [place.replace(/^nats-/, '')] }
  })
  switch (faultKind(kind).target) {
    case undefined:
      return [alone('feed')]
    case 'zone':
      return zones
    case 'hsm':
      return hsmZones.map((zone, i) => ({ place: `hsm-${i + 1}`, holds: [`zone-${zone}`] }))
    case 'service':
      // Every instance can pause its services.
      return kind === 'pause-service'
        ? [...services, ...stopped.filter(({ place }) => place.startsWith('nats'))]
        : stopped
    default:
      // A wrong clock in a service could expire the user's backups, or delete keys that wait for deletion.
      return kind.startsWith('clock-') || kind === 'slow-hsm' ? zones : [...zones, ...services]
  }
}

const PARAMETERS: Partial<Readonly<Record<RandomFault, (between: Between) => object>>> = {
  cut: (between) => (between(0, 2) === 0 ? { oneWay: true } : {}),
  flap: (between) => ({ down: between(1, 10) * 50, up: between(1, 10) * 50 }),
  latency: (between) => ({ millis: between(1, 30) * 10, jitter: between(0, 5) * 10 }),
  loss: (between) => ({ percent: between(1, 10) * 5 }),
  duplicate: (between) => ({ percent: between(1, 10) * 5 }),
  reorder: (between) => ({ percent: between(1, 10) * 5 }),
  alter: (between) => ({ percent: between(1, 6) * 5 }),
  bandwidth: (between) => ({ kbit: 2 ** between(6, 10) }),
  'clock-skew': (between) => ({ millis: between(1, 60) * 1000 * (between(0, 1) === 0 ? -1 : 1) }),
  'disk-slow': (between) => ({ millis: between(1, 50) * 10 }),
  'slow-hsm': (between) => ({ millis: between(1, 50) * 10 }),
}

/** Kills and pauses of zones and services are the usual subject of a chaos test, so `all` draws them more often. */
const weightOf = (kind: RandomFault): number => (/^(?:kill|pause|restart)-(?:az|service)$|^cut$/.test(kind) ? 3 : 1)

const expandStep = (
  step: RandomStep,
  until: number,
  targets: FaultTargets,
  between: Between,
  taken: Array<Readonly<{ from: number; to: number; holds: Target['holds'] }>>,
): E.Either<string, ReadonlyArray<FaultStep>> => {
  const { random, every = EVERY_MILLIS, overlap = OVERLAP } = step
  const named =
    random === 'all' ? RANDOM_FAULTS.flatMap((kind) => Array<RandomFault>(weightOf(kind)).fill(kind)) : random
  const kinds = named.filter((kind) => targetsOf(kind, targets).length > 0)
  if (kinds.length === 0) return E.left(`this instance supports none of these faults: ${named.join(', ')}`)
  const ticks = (least: number, most: number): number =>
    Math.max(1, between(Math.ceil(least / TICK_MILLIS), Math.ceil(most / TICK_MILLIS))) * TICK_MILLIS
  const steps: FaultStep[] = []
  const draw = (at: number, among: ReadonlyArray<RandomFault>, only?: string): void => {
    const lasts = Math.min(ticks(every / 3, every * 2), until - at)
    const active = taken.filter(({ from, to }) => from < at + lasts && to > at)
    const isFree = ({ place, holds }: Target): boolean =>
      (only === undefined || place === only) && !active.some((each) => each.holds.some((name) => holds.includes(name)))
    const possible = among.filter((kind) => targetsOf(kind, targets).some(isFree))
    const kind = active.length < overlap ? possible[between(0, Math.max(0, possible.length - 1))] : undefined
    if (kind === undefined) return
    const free = targetsOf(kind, targets).filter(isFree)
    const { place, holds } = free[between(0, free.length - 1)] as Target
    const { target, atOnce } = faultKind(kind)
    const fault = {
      fault: kind,
      ...(target !== undefined && { [target]: printedName(place) }),
      ...PARAMETERS[kind]?.(between),
    }
    steps.push({ _tag: 'fault', at, fault, ...(!atOnce && { for: lasts }) })
    taken.push({ from: at, to: at + (atOnce ? 1 : lasts), holds })
  }
  // A program that never reconnects passes every run that spares the client proxy. This fault is drawn first, so that the others avoid it.
  const span = until - step.at
  const middle = step.at + ticks(span / 4, (span * 3) / 4)
  if (random === 'all' && middle < until) draw(middle, ['kill-service', 'restart-service'], 'proxy')
  for (let at = step.at; at < until; at += ticks(every / 2, every * 1.5)) draw(at, kinds)
  return E.right(steps)
}

export const hasRandomStep = ({ timeline = [] }: Scenario): boolean => timeline.some(({ _tag }) => _tag === 'random')

/** Replaces the random steps, and adds the assertion `recovers` if it is missing. Left: why a step has no fault to choose. */
export const expandRandom = (scenario: Scenario, seed: number, targets: FaultTargets): E.Either<string, Scenario> => {
  const { timeline = [], assertions = [], duration } = scenario
  const taken: Parameters<typeof expandStep>[4] = []
  const steps: Step[] = []
  for (const [i, step] of timeline.entries()) {
    const until = step._tag === 'random' ? Math.min(duration, step.at + (step.for ?? Infinity)) : duration
    const expanded =
      step._tag === 'random' ? expandStep(step, until, targets, seeded(`${seed}/${i}`), taken) : E.right([step])
    if (E.isLeft(expanded)) return expanded
    steps.push(...expanded.right)
  }
  const hasRecovery = assertions.some(({ _tag }) => _tag === 'recovers')
  return E.right({
    ...scenario,
    timeline: steps.toSorted((a, b) => a.at - b.at),
    assertions: hasRecovery
      ? assertions
      : [...assertions, { _tag: 'recovers', params: { within: RECOVERY_MILLIS_MAX } }],
  })
}
