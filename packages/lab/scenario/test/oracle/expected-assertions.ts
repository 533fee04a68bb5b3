/** Derives assertions and their results from what a world has planted. Limits lie at the true value, and just beyond it. */

import type { AssertionName, ParamsOf } from '../../src/file/assertions.ts'
import type { Run } from './play.ts'
import { type Client, type Episode, EPISODE_MILLIS, FAULT_MILLIS, HOLD_MILLIS, type LogState } from './world.ts'

export type Outcome = 'held' | 'broken' | 'not checked'

/** `dependsOnPace`: the true value changes when steps are late. */
export type Case<Params> = Readonly<{ params: Params; outcome: Outcome; dependsOnPace?: boolean }>
type Cases<N extends AssertionName> = ReadonlyArray<Case<ParamsOf<N>>>

const MINUTE = 60_000
/** Every stall is still going on this long after its fault has taken effect. */
const MID_STALL_MILLIS = 600

export const LOG_OUTCOMES: Readonly<Record<LogState, Outcome>> = {
  intact: 'held',
  damaged: 'broken',
  unreadable: 'not checked',
}

const when = <const P>(params: P, holds: boolean | undefined, dependsOnPace = false): Case<P> => ({
  params,
  outcome: holds === undefined ? 'not checked' : holds ? 'held' : 'broken',
  dependsOnPace,
})

const atMost = <P>(selection: P, millis: number, dependsOnPace = false) => [
  when({ ...selection, atMost: millis }, true, dependsOnPace),
  when({ ...selection, atMost: millis - 1 }, false, dependsOnPace),
]

/** The planted effect of an episode on one client. `failed` includes the calls that the client could not send. */
const harmOf = ({ cause, victim, effect }: Episode, client: Client) => {
  const { gap, latency, threads } = client
  const none = { errors: 0, failed: 0, pause: latency, slowest: latency, code: '' }
  if (cause === 'pause-load') return { ...none, pause: HOLD_MILLIS + latency }
  if (client !== victim || effect._tag === 'none') return none
  if (effect._tag === 'stall') return { ...none, pause: effect.millis, slowest: effect.millis }
  const { code } = effect
  if (effect._tag === 'errors')
    return { ...none, code, errors: effect.count, failed: effect.count, pause: effect.count * gap + latency }
  const failed = Math.ceil(effect.millis / gap)
  return { code, errors: threads, failed, pause: failed * gap + latency, slowest: effect.millis }
}

const healthyOf = ({ world }: Run): ReadonlyArray<Client> => world.clients.filter(({ fate }) => fate === 'healthy')
const thirdWith = ({ world }: Run, ...fates: ReadonlyArray<Client['fate']>): ReadonlyArray<Client> =>
  world.clients.filter(({ fate }) => fates.includes(fate))

const windowOf = ({ at }: Episode) => ({ from: at, to: at + EPISODE_MILLIS })

/** Each healthy client during each episode. The victim also has windows just before and just after the fault. */
const views = (run: Run) =>
  run.world.episodes.flatMap((episode) =>
    healthyOf(run).flatMap((client) => {
      const [{ at }, of, harm] = [episode, client.name, harmOf(episode, client)]
      const unharmed = harmOf({ ...episode, cause: 'nothing', effect: { _tag: 'none' } }, client)
      const whole = { selection: { of, ...windowOf(episode) }, ...harm }
      if (client !== episode.victim) return [whole]
      return [
        whole,
        { selection: { of, from: at - 500, to: at + FAULT_MILLIS }, ...harm },
        { selection: { of, from: at - 500, to: at }, ...unharmed },
        { selection: { of, from: at + FAULT_MILLIS, to: at + EPISODE_MILLIS + 500 }, ...unharmed },
      ]
    }),
  )

/** Windows that end or begin in the middle of a stall, with the part of the stall that lies within them. */
const stallParts = (run: Run) =>
  run.world.episodes.flatMap((episode) => {
    const { at, effect, victim, isEarly } = episode
    if (effect._tag !== 'stall' || isEarly) return []
    const { hit, effective } = run.moments(episode)
    const [mid, before, { millis }] = [at + MID_STALL_MILLIS, effective + MID_STALL_MILLIS - hit, effect]
    return [
      { selection: { of: victim.name, from: at, to: mid }, millis, part: before },
      { selection: { of: victim.name, from: mid, to: at + EPISODE_MILLIS }, millis, part: millis - before },
    ]
  })

/** The worst value of the whole run, for each healthy client, and for all clients if all are healthy. */
const wholeRun = (run: Run, value: 'pause' | 'slowest') => {
  const worst = (client: Client): number => Math.max(...run.world.episodes.map((each) => harmOf(each, client)[value]))
  const isPlain = thirdWith(run, 'dead', 'not started', 'dies', 'overloaded', 'stops').length === 0
  return [
    ...healthyOf(run).flatMap((client) => atMost({ of: client.name }, worst(client))),
    ...(isPlain ? atMost({}, Math.max(...healthyOf(run).map(worst))) : []),
    ...thirdWith(run, 'stops').flatMap(({ name, latency }) => atMost({ of: name }, latency)),
  ]
}

const exactRates = (run: Run, episode: Episode): Cases<'successRate'> => {
  const [{ victim }, { begun, closed }] = [episode, run.moments(episode)]
  const { failed } = harmOf(episode, victim)
  if (failed === 0) return []
  const planned = Math.ceil((closed - victim.start) / victim.gap) - Math.ceil((begun - victim.start) / victim.gap)
  const [selection, rate] = [{ of: victim.name, ...windowOf(episode) }, (planned - failed) / planned]
  return [when({ ...selection, atLeast: rate }, true, true), when({ ...selection, atLeast: rate + 1e-6 }, false, true)]
}

/** The durations of the calls that waited for a stall or a timeout. After a stall, each thread sends its overdue calls one by one. */
const slowCalls = ({ effect }: Episode, { gap, threads, latency }: Client): ReadonlyArray<number> => {
  if (effect._tag !== 'stall' && effect._tag !== 'timeout') return []
  const length = effect._tag === 'stall' ? Math.ceil(effect.millis / gap) : threads
  return Array.from({ length }, (_, i) => effect.millis - i * gap + Math.floor(i / threads) * latency)
}

/** One call in a hundred may be slower than the p99. */
const p99Of = (run: Run, client: Client): number =>
  run.world.episodes
    .flatMap((episode) => (episode.victim === client ? slowCalls(episode, client) : []))
    .toSorted((a, b) => b - a)[Math.floor(run.received(client) / 100)] ?? client.latency

/** An overloaded client sends a third of its calls, so it ends about two thirds of the run behind its schedule. */
const overloadedP99 = (run: Run): Cases<'p99'> =>
  thirdWith(run, 'overloaded').flatMap(({ start }) => {
    const millis = run.evidence.endedAt - start
    return [when({ atMost: millis }, true, true), when({ atMost: millis / 2 }, false, true)]
  })

/** A case for each name in the schema. The type check fails if one is missing. */
export const CASES: Readonly<{ [N in AssertionName]: (run: Run) => Cases<N> }> = {
  successRate: (run) => [
    ...views(run).map(({ selection, failed }) => when({ ...selection, atLeast: 1 }, failed === 0)),
    ...run.world.episodes.flatMap((episode) => exactRates(run, episode)),
    when({ atLeast: 0.01 }, thirdWith(run, 'dead', 'not started').length === 0),
    when({ atLeast: 0.01, from: 4000 }, thirdWith(run, 'dead', 'not started', 'dies').length === 0),
    ...thirdWith(run, 'stops').map(({ name }) => when({ of: name, from: 4000, atLeast: 0 }, false)),
  ],
  longestPause: (run) => [
    ...views(run).flatMap(({ selection, pause }) => atMost(selection, pause)),
    ...stallParts(run).flatMap(({ selection, part }) => atMost(selection, part, true)),
    ...wholeRun(run, 'pause'),
    ...thirdWith(run, 'dead').flatMap(({ start }) => atMost({}, run.evidence.endedAt - start, true)),
    ...thirdWith(run, 'stops').map(({ name }) => when({ of: name, from: 4000, atMost: MINUTE }, false)),
  ],
  slowestCall: (run) => [
    ...views(run).flatMap(({ selection, slowest }) => atMost(selection, slowest)),
    ...stallParts(run).flatMap(({ selection, millis }) => atMost(selection, millis)),
    ...wholeRun(run, 'slowest'),
  ],
  p99: (run) => [
    ...healthyOf(run).flatMap((client) => atMost({ of: client.name }, p99Of(run, client), true)),
    ...(run.world.clients.length === 2 ? atMost({}, Math.max(...healthyOf(run).map((c) => p99Of(run, c))), true) : []),
    ...overloadedP99(run),
  ],
  errors: (run) => [
    ...views(run).flatMap(({ selection, errors, code }) => [
      when({ ...selection, only: ['CKR_PIN_LOCKED'] }, errors === 0),
      when({ ...selection, atLeast: errors + 1 }, false),
      ...(errors === 0 ? [] : [when({ ...selection, only: [code], atLeast: errors }, true)]),
    ]),
    ...thirdWith(run, 'dead', 'not started').map(({ name, fate }) => when({ of: name, atLeast: 1 }, fate === 'dead')),
    ...thirdWith(run, 'not started').map(({ name }) => when({ of: name, only: ['exit 127'], atLeast: 1 }, true)),
  ],
  key: ({ world: { ending } }) =>
    ending.keys.flatMap(({ name: key, copies }) => {
      const isRead = ending.silent !== 'hsm'
      return [
        when({ key, on: 'all' }, isRead ? copies === 3 : undefined),
        when({ key, on: 'none' }, isRead ? copies === 0 : undefined),
        ...[1, 2, 3].map((on) => when({ key, on }, isRead || copies > on ? copies >= on : undefined)),
      ]
    }),
  user: ({ world: { ending } }) =>
    ending.users.flatMap(({ name: user, copies }) => {
      const state = ['nowhere', 'inconsistent', 'inconsistent', 'everywhere'][copies]
      return (['everywhere', 'inconsistent', 'nowhere'] as const).map((is) =>
        when({ user, is }, ending.silent === 'hsm' ? undefined : is === state),
      )
    }),
  hsms: ({ world: { ending } }) => {
    const isKnown = ending.silent !== 'operator' && ending.silent !== 'controller'
    const count = ending.silent === 'zone' ? 2 : 3
    return [2, 3, 4].map((active) => when({ active }, isKnown ? active === count : undefined))
  },
  leaves: ({ world: { ending } }) =>
    [ending.buckets, ending.buckets - 1].map((buckets) =>
      when({ buckets, grants: 100 }, ending.silent === 'hsm' ? undefined : buckets === ending.buckets),
    ),
  audit: ({ world }) => [{ params: 'complete', outcome: LOG_OUTCOMES[world.ending.audit] }],
  replay: ({ world }) => [{ params: 'verifies', outcome: LOG_OUTCOMES[world.ending.replay] }],
  converges: ({ world: { ending } }) => {
    const { convergedMillis: within, silent } = ending
    if (within !== undefined) return [when({ within }, true), when({ within: within - 1 }, false)]
    return [when({ within: MINUTE }, ['operator', 'controller', 'zone'].includes(silent) ? undefined : false)]
  },
  recovers: ({ world: { ending } }) => {
    const { recovery: within } = ending
    if (typeof within === 'number') return [when({ within }, true), when({ within: within - 1 }, false)]
    return [when({ within: MINUTE }, within === 'not tested' ? undefined : false)]
  },
  alarmFires: ({ world: { ending } }) => {
    const { fires, clears } = ending.alarm
    const params = { name: 'wanted', after: 'begin-0', within: (fires ?? 60) * MINUTE }
    const clearsWithin = (clears ?? 60) * MINUTE
    return [
      when(params, fires !== undefined),
      when({ ...params, within: params.within - 1 }, false),
      when({ ...params, clearsWithin }, fires !== undefined && clears !== undefined),
      when({ ...params, clearsWithin: clearsWithin - 1 }, false),
    ]
  },
  // The cases of `alarmFires` are in the same scenario, so the alarm `wanted` may fire.
  alarmQuiet: ({ world: { ending } }) => [
    when({}, !ending.hasFalseAlarm),
    when({ name: 'other' }, !ending.hasFalseAlarm),
    when({ name: 'wanted' }, true),
    when({ name: 'missing' }, false),
  ],
}
