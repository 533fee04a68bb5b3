/** Plays a world with the real timeline and the real pacing of the load. Only the instance behind them is a model. */

import * as E from 'fp-ts/lib/Either.js'
import { type Fault, faultArguments } from '@hsmlab/operator-api'
import type { Evidence, SeenCall } from '../../src/evaluate/evidence.ts'
import type { LoadClient } from '../../src/file/scenario.ts'
import type { Action, Step } from '../../src/file/steps.ts'
import { type LoadGate, loadGate } from '../../src/load/gate.ts'
import { keepPace, pacesOf } from '../../src/load/pace.ts'
import { OK, recorder, type Result } from '../../src/load/samples.ts'
import { BUILT_IN_PROGRAM } from '../../src/program/program.ts'
import type { Outage, RunEvent } from '../../src/ports/events.ts'
import { timeline, type TimelineDeps } from '../../src/run/timeline.ts'
import { evidence } from '../support/evidence.ts'
import { endingEvidence } from './ending.ts'
import { inVirtualTime, type VirtualClock } from './virtual-time.ts'
import {
  type Cause,
  type Client,
  type Episode,
  EPISODE_MILLIS,
  FAULT_MILLIS,
  HOLD_MILLIS,
  type World,
} from './world.ts'

/** The model's own times of an episode: its first step began and took effect, its first call was hit, and its last step began. */
export type Moments = { begun: number; effective: number; hit: number; closed: number }

export type Run = Readonly<{
  world: World
  evidence: Evidence
  moments: (episode: Episode) => Readonly<Moments>
  /** The number of calls that the model has received from a client. */
  received: (client: Client) => number
}>

const [ZONE_A, ZONE_B] = ['us-east-1a', 'us-east-1b']
const KILL_A = { fault: 'kill-az', zone: ZONE_A }
const killService = (service: string) => ({ fault: 'kill-service', service })

const FAULTS: Readonly<Record<Cause, ReadonlyArray<Readonly<Record<string, unknown>>>>> = {
  nothing: [],
  'pause-load': [],
  'outside zone': [],
  zone: [KILL_A],
  'zone twice': [KILL_A, KILL_A],
  'two zones': [KILL_A, { fault: 'kill-az', zone: ZONE_B }],
  'zone and outside zone': [KILL_A],
  'zone and proxy': [KILL_A, killService('proxy')],
  'zone and call': [KILL_A, { fault: 'call', function: 'C_Sign', error: 'CKR_DEVICE_ERROR' }],
}

const UNRELATED = {
  controller: killService('controller'),
  audit: killService('audit'),
  aws: { fault: 'aws', action: 'kms:Encrypt', error: 'ThrottlingException' },
}

const act = (at: number, name: string, action: Action = { do: 'wait-until-agreed' }): Step => ({
  _tag: 'action',
  at,
  name,
  action,
})

const episodeSteps = ({ at, cause }: Episode, i: number): ReadonlyArray<Step> => {
  const faults = FAULTS[cause].map((fault, n): Step => ({
    _tag: 'fault',
    at,
    for: FAULT_MILLIS,
    fault,
    ...(n === 0 && { name: `begin-${i}` }),
  }))
  const actions =
    cause === 'pause-load'
      ? [act(at, `begin-${i}`, { do: 'pause-load' }), act(at + HOLD_MILLIS, 'resume', { do: 'resume-load' })]
      : [act(at, `begin-${i}`)]
  return [
    act(at - 1000, `before-${i}`),
    ...(faults.length > 0 ? faults : actions),
    act(at + EPISODE_MILLIS, `close-${i}`),
  ]
}

export const stepsOf = ({ episodes, hasIdleFault, unrelated }: World): ReadonlyArray<Step> => [
  ...(hasIdleFault ? [{ _tag: 'fault', at: 0, for: 500, fault: { fault: 'feed-down' } } as const] : []),
  ...(unrelated === undefined ? [] : [{ _tag: 'fault', at: 2000, fault: UNRELATED[unrelated] } as const]),
  ...episodes.flatMap(episodeSteps),
]

const loadClient = ({ name, kind, gap, start, stop }: Client): LoadClient => ({
  name,
  kind,
  rate: 1000 / gap,
  start,
  ...(stop !== undefined && { stop }),
})

/** The state of the modelled instance. `current`: the episode whose effect has begun. */
type Model = {
  current?: Readonly<{ episode: Episode; times: Moments; failures: Result[] }>
  readonly moments: Map<Episode, Moments>
  readonly received: Map<Client, number>
  readonly outages: Outage[]
  readonly struck: SeenCall[]
}

const serve = async (client: Client, model: Model, { now, sleep }: VirtualClock): Promise<Result> => {
  model.received.set(client, (model.received.get(client) ?? 0) + 1)
  const after = (millis: number, code: string): Promise<Result> => sleep(millis).then(() => ({ code }))
  if (client.fate === 'not started') return after(client.latency, 'exit 127')
  if (client.fate === 'dead' || (client.fate === 'dies' && now() > 3000))
    return after(client.latency, 'CKR_SESSION_CLOSED')
  if (model.current?.episode.victim !== client) return after(client.latency, OK)
  const { episode, times, failures } = model.current
  const { effect } = episode
  if (effect._tag === 'none') return after(client.latency, OK)
  if (now() < times.hit) {
    times.hit = now()
    const call = { api: 'pkcs11', name: 'C_Sign', nth: 1, atMicros: 0, at: now(), millis: 1, struck: true } as const
    if (episode.cause === 'zone and call') model.struck.push({ ...call, program: BUILT_IN_PROGRAM })
  }
  if (effect._tag === 'errors') return after(client.latency, failures.push(effect) <= effect.count ? effect.code : OK)
  const left = times.hit + effect.millis - now()
  return left <= 0 ? after(client.latency, OK) : after(left, effect._tag === 'timeout' ? effect.code : OK)
}

/** The ports of the timeline. The hooks of the alarms tell the model which step runs. */
const portsOf = ({ episodes }: World, model: Model, gate: LoadGate, { now, sleep }: VirtualClock) => {
  let [injectMillis, actionMillis] = [0, 0]
  const roleOf = ({ name = '' }: Step) => [name.split('-')[0], episodes[Number(name.split('-')[1])]] as const
  const begin = async (step: Step, take: () => Promise<unknown>): Promise<void> => {
    const [role, episode] = roleOf(step)
    injectMillis = role === 'begin' ? (episode?.late.inject ?? 0) : 0
    actionMillis = role === 'before' ? 1000 + (episode?.late.before ?? 0) : 0
    if (role === 'close' && model.current !== undefined) model.current.times.closed = now()
    if (role !== 'begin' || episode === undefined) return void (await take())
    const times = { begun: now(), effective: NaN, hit: Infinity, closed: NaN }
    const current = { episode, times, failures: [] }
    model.moments.set(episode, times)
    const outage = { text: 'a zone is down', zones: [ZONE_B], services: [], isOutside: true }
    if (episode.cause.endsWith('outside zone')) model.outages.push({ ...outage, from: now(), to: now() + FAULT_MILLIS })
    if (episode.isEarly) model.current = current
    await take()
    times.effective = now()
    model.current = current
  }
  const end = async (step: Step, heal: () => Promise<void>): Promise<void> => {
    await sleep(roleOf(step)[1]?.late.heal ?? 0)
    await heal()
  }
  const run = async (action: Action): Promise<string> => {
    if (action.do === 'pause-load') await gate.close()
    if (action.do === 'resume-load') gate.open()
    return sleep(actionMillis).then(() => OK)
  }
  return {
    instance: {
      inject: (fault: Fault) =>
        sleep(injectMillis).then(() => E.right({ id: faultArguments(fault), text: faultArguments(fault) })),
      heal: async () => E.right({}),
    },
    places: {
      expand: (fault: unknown) => [fault],
      fault: async (fault: unknown) => E.right(fault),
      zonesAt: (places: ReadonlyArray<string>) => places.filter((place) => place.startsWith('us-east')),
    },
    actions: { perform: async (action: Action) => ({ code: await run(action) }) },
    alarms: { begin, end, look: async () => undefined, lookAtCauses: async () => undefined },
  }
}

export const play = (world: World): Promise<Run> =>
  inVirtualTime(async (clock) => {
    const { now } = clock
    const model: Model = { moments: new Map(), received: new Map(), outages: [], struck: [] }
    const [gate, record, loadEnd, steps] = [loadGate(now), recorder(), new AbortController(), stepsOf(world)]
    const events: RunEvent[] = []
    const common = { now, emit: (event: RunEvent) => events.push(event), signal: new AbortController().signal }
    const line = timeline({ ...portsOf(world, model, gate, clock), ...common } as unknown as TimelineDeps)
    let endedAt = Infinity
    const context = { now, ended: loadEnd.signal, endedAt: () => endedAt, recorder: record, gate }
    const threads = world.clients.flatMap((client, i) =>
      pacesOf(loadClient(client), i, client.threads).map((pace) =>
        keepPace(pace, () => serve(client, model, clock), context),
      ),
    )
    await line.run(steps, world.duration)
    endedAt = now()
    loadEnd.abort()
    await Promise.all([...threads, line.healOwn()])
    const measured = evidence({
      scenario: { name: 'generated', duration: world.duration, load: world.clients.map(loadClient), timeline: steps },
      samples: record.samples(),
      missed: record.missed(),
      calls: model.struck,
      isStrict: world.isStrict,
      endedAt,
      schedule: line.schedule(),
      loadPauses: gate.pauses(),
      spans: line.spans(),
      outages: model.outages,
      events,
    })
    return {
      world,
      evidence: { ...measured, ...endingEvidence(world, measured) },
      moments: (episode) => model.moments.get(episode) ?? { begun: NaN, effective: NaN, hit: NaN, closed: NaN },
      received: (client) => model.received.get(client) ?? 0,
    }
  })
