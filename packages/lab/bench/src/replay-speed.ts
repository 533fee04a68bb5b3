import { join } from 'node:path'
import * as E from 'fp-ts/lib/Either.js'
import { levelDisk } from '@hsmlab/adapter-leveldb'
import { opensslEngine } from '@hsmlab/adapter-node'
import { withLogs } from '@hsmlab/audit'
import { type EventStore, inspectLog, openEventStore, payloadOf } from '@hsmlab/event-store'
import { blankHsm, decodeHsmFact, evolveHsm, type HsmEvent } from '@hsmlab/domain/hsm'
import type { ReplaySpeed } from './figures.ts'
import { BenchFailure } from './run-tool.ts'

export const EVENTS = 100_000
const BATCH = 1000
const OWNER = { macKey: new Uint8Array(32).fill(1), identity: 'hsm-aaaaaaaaaaa' }

/** The most frequent events in an HSM's log, apart from key events. */
const OF_SESSIONS: ReadonlySet<HsmEvent['type']> = new Set(['ChannelOpened', 'LoginSucceeded', 'LoggedOut'])
const OF_KEYS: ReadonlySet<HsmEvent['type']> = new Set(['KeyGenerated', 'KeyInserted'])

export const got = <A>(what: string, answer: E.Either<Readonly<{ _tag: string }>, A>): A => {
  if (E.isRight(answer)) return answer.right
  throw new BenchFailure(`${what}: ${answer.left._tag}`)
}

/** All payloads in the HSM logs. The instance must be stopped. */
const ownPayloads = async (data: string): Promise<ReadonlyArray<Uint8Array>> => {
  const payloads: Uint8Array[] = []
  const read = await withLogs(data, async ({ sources }) => {
    for (const source of sources) {
      if (!source.log.startsWith('hsm-')) continue
      const read = await source.read(undefined, (_position, payload) => {
        payloads.push(payload.slice())
        return true
      })
      if (E.isLeft(read)) return read
    }
    return E.right(undefined)
  })
  if (E.isLeft(read)) throw new BenchFailure(read.left.message)
  return payloads
}

const typeOf = (payload: Uint8Array): HsmEvent['type'] => got('an event', decodeHsmFact(payload)).event.type

/** The payload at an index, wrapping around at the end. */
const at = (payloads: ReadonlyArray<Uint8Array>, index: number): Uint8Array =>
  payloads[index % payloads.length] ?? new Uint8Array()

/** Appends `count` events to a log by repeating `payloads`, and closes it. */
export const appendEvents = async (
  store: EventStore,
  payloads: ReadonlyArray<Uint8Array>,
  count: number,
): Promise<void> => {
  for (let begin = 0; begin < count; begin += BATCH) {
    const batch = Array.from({ length: BATCH }, (_, i) => at(payloads, begin + i))
    got('writing a log', await got('writing a log', store.append(store.durableHead().revision, batch)).durable())
  }
  got('closing a log', await store.close())
}

/** Replays a log with every integrity check, in one thread. Resolves to events per second. */
const fold = async (folder: string): Promise<number> => {
  const env = { disk: levelDisk(folder), primitives: opensslEngine() }
  const state = blankHsm()
  const record = (_position: number, bytes: Uint8Array): void => {
    evolveHsm(state, got('an event', decodeHsmFact(payloadOf(bytes))))
  }
  const begun = performance.now()
  got('replay', await inspectLog(env, { ...OWNER, replay: { fromSnapshot: () => false, record } }))
  return (EVENTS * 1000) / (performance.now() - begun)
}

/** Interleaves one payload from `rare` with every nine from `common`. */
const mix = (rare: ReadonlyArray<Uint8Array>, common: ReadonlyArray<Uint8Array>): ReadonlyArray<Uint8Array> =>
  rare.flatMap((each, i) => [each, ...Array.from({ length: 9 }, (_, j) => at(common, 9 * i + j))])

export type SampleEvents = Readonly<Record<'sessions' | 'mixed' | 'keys', ReadonlyArray<Uint8Array>>>

/** Real events from the HSMs of a stopped instance. */
export const sampleEvents = async (data: string): Promise<SampleEvents> => {
  const own = (await ownPayloads(data)).map((payload) => ({ payload, type: typeOf(payload) }))
  const of = (types: ReadonlySet<HsmEvent['type']>): ReadonlyArray<Uint8Array> =>
    own.filter(({ type }) => types.has(type)).map(({ payload }) => payload)
  const [sessions, keys] = [of(OF_SESSIONS), of(OF_KEYS)]
  return { sessions, keys, mixed: mix(keys, sessions) }
}

/** Measures long logs of real events. The first replay of each log only warms up the compiler. */
export const replaySpeed = async ({ sessions, mixed, keys }: SampleEvents, folder: string): Promise<ReplaySpeed> => {
  const speedOf = async (name: string, payloads: ReadonlyArray<Uint8Array>): Promise<number> => {
    const log = join(folder, name)
    const env = { disk: levelDisk(log), primitives: opensslEngine() }
    await appendEvents(got('a new log', await openEventStore(env, { ...OWNER, create: true })), payloads, EVENTS)
    await fold(log)
    return fold(log)
  }
  return {
    events: EVENTS,
    sessions: await speedOf('sessions', sessions),
    mixed: await speedOf('mixed', mixed),
    keys: await speedOf('keys', keys),
  }
}
