/**
 * Draws the truth of a run before anything is measured.
 *
 * A world has clients, a few episodes, and a final state. An episode is a cause, such as a lost zone, and its effect on one client. The
 * episodes are far apart, so that each failed call has one known cause. Steps happen at multiples of 50 ms and calls between those times,
 * so that no call lies on the edge of a window.
 */

import { seededWords } from '@hsmlab/ports/memory'
import type { LoadKind } from '../../src/file/scenario.ts'

export const FAULT_MILLIS = 2500
/** An action marks the end of an episode, this long after its start. */
export const EPISODE_MILLIS = 4000
export const HOLD_MILLIS = 2025

/** `gap`: the milliseconds between two calls. `latency`: the duration of an undisturbed call. */
export type Client = Readonly<{
  name: string
  kind: LoadKind
  hasTokenKey: boolean
  threads: number
  gap: number
  latency: number
  start: number
  stop?: number
  fate: 'healthy' | 'dead' | 'not started' | 'dies' | 'overloaded' | 'stops'
}>

const CAUSES = [
  'nothing',
  'zone',
  'zone twice',
  'outside zone',
  'two zones',
  'zone and outside zone',
  'zone and proxy',
  'zone and call',
] as const
export type Cause = (typeof CAUSES)[number] | 'pause-load'

/** `errors`: consecutive calls fail at once. `stall`: all calls wait, and then succeed. `timeout`: all calls wait, and then fail. */
export type Effect =
  | Readonly<{ _tag: 'none' }>
  | Readonly<{ _tag: 'errors'; count: number; code: string }>
  | Readonly<{ _tag: 'stall'; millis: number }>
  | Readonly<{ _tag: 'timeout'; millis: number; code: string }>

export type Episode = Readonly<{
  at: number
  cause: Cause
  victim: Client
  effect: Effect
  /** The effect begins while the fault is still being injected. */
  isEarly: boolean
  /** The extra milliseconds of the previous step, of the injection and of the heal. */
  late: Readonly<{ before: number; inject: number; heal: number }>
}>

/** `copies`: how many of the three HSMs have the key or user at the end. */
export type Item = Readonly<{ name: string; status: 'made' | 'deleted' | 'unsure'; copies: number }>
export type LogState = 'intact' | 'damaged' | 'unreadable'

export type Ending = Readonly<{
  keys: ReadonlyArray<Item>
  users: ReadonlyArray<Item>
  /** `hsm`: the contents of the third HSM cannot be read. `zone`: an outage from outside has begun after the load. */
  silent: 'nothing' | 'operator' | 'controller' | 'hsm' | 'zone' | 'outage log'
  convergedMillis: number | undefined
  replay: LogState
  audit: LogState
  files: LogState
  passwords: number
  buckets: number
  recovery: number | 'client down' | 'service down' | 'not tested'
  /** Minutes from the first step to the alarm, and from the last step to its end. */
  alarm: Readonly<{ fires: number | undefined; clears: number | undefined }>
  hasFalseAlarm: boolean
}>

export type World = Readonly<{
  seed: string
  isStrict: boolean
  /** The first two clients are healthy. A third one has another fate, and is never the victim of an episode. */
  clients: ReadonlyArray<Client>
  episodes: ReadonlyArray<Episode>
  duration: number
  /** A fault ends before the first call. */
  hasIdleFault: boolean
  /** A fault that lasts for all episodes, and has nothing to do with the clients. */
  unrelated?: 'controller' | 'audit' | 'aws'
  ending: Ending
}>

const drawing = (seed: string) => {
  const word = seededWords(seed)
  const int = (min: number, max: number): number => min + (word() % (max - min + 1))
  const pick = <A>(...all: readonly [A, ...A[]]): A => all[int(0, all.length - 1)] as A
  const rarely = <A>(usual: A, ...others: readonly [A, ...A[]]): A => (int(1, 14) === 1 ? pick(...others) : usual)
  return { int, pick, rarely, oneIn: (count: number): boolean => int(1, count) === 1 }
}
type Draw = ReturnType<typeof drawing>

const healthyClient = ({ int, pick, oneIn }: Draw, name: string): Client => {
  const hasTokenKey = !oneIn(4)
  return {
    name,
    kind: hasTokenKey ? pick('sign-p256', 'sign-rsa', 'encrypt-aes-gcm', 'find') : pick('session-keys', 'login'),
    hasTokenKey,
    threads: int(1, 3),
    gap: pick(100, 200),
    latency: int(3, 8),
    start: 1000 + int(10, 20),
    fate: 'healthy',
  }
}

const thirdClient = (draw: Draw): Client => {
  const fate = draw.pick('dead', 'not started', 'dies', 'overloaded', 'stops')
  const kind = fate === 'not started' ? 'command' : 'session-keys'
  const client = { ...healthyClient(draw, 'third'), kind, hasTokenKey: false, threads: 1, gap: 200, fate } as const
  if (fate === 'stops') return { ...client, stop: 3000 }
  return fate === 'overloaded' ? { ...client, latency: 610 } : client
}

const drawEffect = ({ int, pick }: Draw): Effect => {
  const millis = int(10, 18) * 100 + 20
  const codes = ['CKR_DEVICE_ERROR', 'CKR_DEVICE_ERROR', 'CKR_GENERAL_ERROR', 'no connection', 'wrong result'] as const
  return pick<Effect>(
    { _tag: 'none' },
    { _tag: 'stall', millis },
    { _tag: 'stall', millis },
    { _tag: 'errors', count: int(1, 8), code: pick(...codes) },
    { _tag: 'errors', count: int(1, 8), code: 'CKR_DEVICE_ERROR' },
    { _tag: 'timeout', millis, code: pick('CKR_DEVICE_ERROR', 'no answer') },
  )
}

const drawEpisode = (draw: Draw, at: number, victim: Client, mayPause: boolean): Episode => {
  const cause = mayPause && draw.oneIn(6) ? 'pause-load' : draw.pick('zone', 'zone', ...CAUSES)
  const delay = (): number => (draw.oneIn(2) ? 0 : draw.int(6, 100) * 50)
  // Two faults that begin or end at different times would be a third kind of episode in between.
  const isSingle = cause === 'zone'
  return {
    at,
    cause,
    victim,
    effect: cause === 'pause-load' ? { _tag: 'none' } : drawEffect(draw),
    isEarly: isSingle && draw.oneIn(2),
    late: { before: delay(), inject: isSingle ? delay() : 0, heal: isSingle ? delay() : 0 },
  }
}

const drawItems = ({ int, pick, rarely }: Draw, prefix: string): ReadonlyArray<Item> =>
  Array.from({ length: int(0, 3) }, (_, i) => {
    const status = pick('made', 'made', 'deleted', 'unsure')
    const copies = { made: rarely(pick(3, 3, 2, 1), 0), deleted: rarely(0, 1, 2, 3), unsure: int(0, 3) }[status]
    return { name: `${prefix}${i}`, status, copies }
  })

const drawEnding = (draw: Draw): Ending => {
  const { int, pick, rarely, oneIn } = draw
  const log = (): LogState => rarely<LogState>('intact', 'damaged', 'unreadable')
  const silent = oneIn(2) ? pick('operator', 'controller', 'hsm', 'zone', 'outage log', 'outage log') : 'nothing'
  const isComparable = silent !== 'operator' && silent !== 'controller' && silent !== 'zone'
  return {
    keys: drawItems(draw, 'key'),
    users: drawItems(draw, 'user'),
    silent,
    convergedMillis: isComparable ? rarely<number | undefined>(int(2, 60_000), undefined, 60_001) : undefined,
    replay: log(),
    audit: log(),
    files: log(),
    passwords: int(0, 3),
    buckets: int(1, 5),
    recovery: oneIn(3) ? int(2, 9000) : pick('not tested', 'not tested', 'client down', 'service down'),
    alarm: { fires: oneIn(5) ? undefined : int(1, 5), clears: oneIn(5) ? undefined : int(1, 5) },
    hasFalseAlarm: oneIn(3),
  }
}

export const drawWorld = (seed: string): World => {
  const draw = drawing(seed)
  const healthy = [healthyClient(draw, 'first'), healthyClient(draw, 'second')] as const
  const third = draw.oneIn(2) ? [thirdClient(draw)] : []
  const count = draw.int(1, 3)
  const episodes = Array.from({ length: count }, (_, i) =>
    drawEpisode(draw, 5000 + i * 8000, draw.pick(...healthy), i === count - 1 && third.length === 0),
  )
  return {
    seed,
    isStrict: draw.oneIn(12),
    clients: [...healthy, ...third],
    episodes,
    duration: 2000 + count * 8000,
    hasIdleFault: draw.oneIn(6),
    ending: drawEnding(draw),
  }
}
