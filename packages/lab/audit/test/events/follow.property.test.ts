import { fc, testProp } from '@fast-check/ava'
import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { eventReader } from '../../src/events/event-reader.ts'
import { eventFollower, type FollowedInstance } from '../../src/events/follow-events.ts'
import type { EventFilter } from '../../src/events/selection.ts'
import type { LogSource, VisitPayload } from '../../src/logs/log-source.ts'
import { absentLog, serviceAway } from '../../src/logs/out-of-reach.ts'
import { unlessStalled } from '../../src/logs/unless-stalled.ts'
import { collector } from '../support/listing.ts'
import { FIRST, logs, memoryLog, SECOND } from '../support/memory-logs.ts'
import { DAMAGE, right } from '../support/results.ts'
import { control, generate, hsm, type Step, user } from '../support/script.ts'

type State = 'running' | 'stored' | 'away' | 'damaged'
type ModelLog = { state: State; records: Array<Readonly<{ name: string | undefined; payload: Uint8Array }>> }

const followed = async (filter: EventFilter = {}) => {
  const model = { logs: new Map<string, ModelLog>(), resets: 0, isDown: false, cause: 'NotRunning' }
  const sourceOf = ([log, { state, records }]: [string, ModelLog]): LogSource => {
    if (state === 'away') return absentLog(log, serviceAway)
    const source = memoryLog(
      log,
      records.map(({ payload }) => payload),
      state === 'damaged' ? { broken: DAMAGE } : {},
    )
    return state === 'running' ? { ...source, length: records.length } : source
  }
  const offerOf = ([log, { state, records }]: [string, ModelLog]) =>
    state === 'running'
      ? { log, length: records.length }
      : ({ log, length: 0, is: state === 'away' ? state : 'stored' } as const)
  const down = () => E.left({ code: model.cause, message: model.cause })
  const instance: FollowedInstance = {
    poll: async () => (model.isDown ? down() : E.right({ resets: model.resets, offers: [...model.logs].map(offerOf) })),
    withLogs: async (use) => (model.isDown ? down() : use(logs([...model.logs].map(sourceOf)))),
  }
  const { events, notes, output } = collector()
  const poll = eventFollower(
    instance,
    right(await eventReader(logs([]), filter, output, { isFollowing: true })),
    output.note,
  )
  const logOf = (log: string): ModelLog => {
    const found = model.logs.get(log) ?? { state: 'running', records: [] }
    model.logs.set(log, found)
    return found
  }
  const append = (log: string, { payloadAt }: Step, at: number, name?: string) =>
    logOf(log).records.push({ name, payload: payloadAt(at) })
  return { model, events, notes, poll, logOf, append }
}

const LOGS = [FIRST, SECOND, 'hsm-ccccccccccc']
const ACTIONS = [
  'write',
  'write',
  'write',
  'routine',
  'poll',
  'poll',
  'running',
  'stored',
  'away',
  'reset',
  'rewrite',
  'down',
] as const
const steps = fc.array(fc.tuple(fc.constantFrom(...ACTIONS), fc.constantFrom(...LOGS), fc.nat(20)), {
  minLength: 1,
  maxLength: 80,
  size: 'max',
})

testProp(
  'a follower lists each event that a poll could see once, in the order of its log',
  [steps],
  async (t, plan) => {
    const { model, events, poll, logOf, append } = await followed()
    const ledger = new Map(LOGS.map((log) => [log, new Set<string>()]))
    const check = async () => {
      await poll()
      for (const [log, { state, records }] of model.logs) {
        if (state !== 'away' && !model.isDown) for (const { name } of records) if (name) ledger.get(log)?.add(name)
        const listed = events.filter((each) => each.log === log).map(({ description }) => description.data['username'])
        t.deepEqual(listed, [...(ledger.get(log) ?? [])])
      }
    }
    for (const [index, [action, log, number]] of plan.entries()) {
      const own = logOf(log)
      if (action === 'reset' || action === 'rewrite') {
        own.records.splice(action === 'reset' ? number % (own.records.length + 1) : -1)
        model.resets += 1
      }
      if (action === 'running' || action === 'stored' || action === 'away') own.state = action
      if (action === 'down') model.isDown = number < 5
      // An HSM takes longer than a poll to start.
      if (action === 'poll' || action === 'running' || action === 'away') await check()
      if (own.state === 'stored') continue
      if (action === 'write' || action === 'rewrite')
        append(log, hsm('UserCreated', user(`u${index}`)), number, `u${index}`)
      if (action === 'routine') append(log, hsm('ChannelOpened', { session: index }), number)
    }
    model.isDown = false
    for (const each of model.logs.values()) each.state = 'running'
    await check()
  },
)

test('a follower reports each outage, reset and damage once, and nothing in between', async (t) => {
  const { model, notes, poll, logOf, append } = await followed()
  const notesAfter = async (_change: unknown) => {
    for (let i = 0; i < 4; i += 1) await poll()
    return notes.splice(0).join('\n')
  }
  t.is(await notesAfter(append(FIRST, generate(1, 'a'), 1)), '')
  t.regex(await notesAfter((logOf(FIRST).state = 'away')), /^Unreachable logs.*: hsm-a+$/)
  t.regex(await notesAfter((logOf(FIRST).state = 'running')), /^Logs that are reachable again: hsm-a+$/)
  t.regex(await notesAfter((model.isDown = true)), /^The instance is unreachable.* NotRunning$/)
  t.regex(await notesAfter((model.cause = 'TokenRefused')), /^The instance is unreachable.* TokenRefused$/)
  t.is(await notesAfter((model.isDown = false)), 'The instance is reachable again.')
  t.regex(await notesAfter((model.resets = 1)), /^The instance was reset.*$/)
  t.regex(await notesAfter(logOf(FIRST).records.pop()), /^The log hsm-a+ was reset.*$/)
  t.regex(await notesAfter((logOf(FIRST).state = 'damaged')), /^Logs whose HSM has stopped.*\nINCOMPLETE.*$/)
  t.regex(await notesAfter(model.logs.clear()), /^Logs that no longer exist: hsm-a+$/)
})

test('a follower waits for its key, and lists a new event although its time is before the start', async (t) => {
  const { events, poll, logOf, append } = await followed({ key: 'later', from: { _tag: 'time', atMicros: 100 } })
  // The damaged log of a deleted HSM will never have further events.
  append('controller', control('HsmDeleted', { hsmId: SECOND }), 1)
  logOf(SECOND).state = 'damaged'
  await poll()
  for (const step of [generate(1, 'other'), generate(2, 'later')]) append(FIRST, step, 50)
  await poll()
  t.deepEqual(
    events.map(({ position }) => position),
    [2],
  )
})

test('a read from a paused service fails, and its late records are ignored', async (t) => {
  let late: VisitPayload | undefined
  const read: LogSource['read'] = (_length, visit) => new Promise(() => (late = visit))
  const source = unlessStalled({ log: 'kms', length: 1, read, live: undefined }, 1)
  t.like(await source.read(undefined, () => true), { left: { code: 'ServiceAway' } })
  t.false(late?.(0, Uint8Array.of()))
})
