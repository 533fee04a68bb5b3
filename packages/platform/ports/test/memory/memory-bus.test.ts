import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { busContract } from '../../src/contract/bus.ts'
import { subject } from '../../src/bus.ts'
import { memoryBus } from '../../src/memory/memory-bus.ts'
import { virtualClock } from '../../src/memory/virtual-clock.ts'

const turned = (): Promise<void> => new Promise((resolve) => void setImmediate(resolve))

const open = (turn?: (run: () => void) => void) => {
  const clock = virtualClock({ settle: turned })
  return { clock, bus: memoryBus({ clock, ...(turn === undefined ? {} : { turn }) }) }
}

busContract(test, () => {
  const { bus, clock } = open((run) => void setImmediate(run))
  return Promise.resolve({
    near: bus,
    far: bus,
    settle: turned,
    pass: clock.advance,
    close: () => Promise.resolve(),
  })
})

const at = subject('a', 'stream')
const entry = (position: number) => ({ from: position, to: position, message: Uint8Array.of(position) })

test('a feed that has lost a log reports no positions for it', async (t) => {
  const clock = virtualClock()
  const bus = memoryBus({ clock })
  const log = subject('log')
  await bus.publish(log, { from: 0, to: 4, message: Uint8Array.of(1) })
  t.deepEqual(await bus.reachOf(log), E.right(5))
  bus.loseFeed()
  t.deepEqual(await bus.reachOf(log), E.right(0))
})

test('after a loss the feed delivers later entries with their positions', async (t) => {
  const { bus } = open()
  const got: number[] = []
  for (const position of [0, 1]) await bus.publish(at, entry(position))
  bus.loseFeed()
  bus.follow(at, 0, ({ to }) => Promise.resolve(void got.push(to)))
  await turned()
  await bus.publish(at, entry(2))
  await turned()
  bus.loseFeed()
  await bus.publish(at, entry(3))
  await turned()
  t.deepEqual(got, [2, 3])
})

test('a slow follower sees a gap if the feed was lost in the meantime', async (t) => {
  const { bus } = open()
  const got: number[] = []
  for (const position of [0, 1, 2]) await bus.publish(at, entry(position))
  bus.follow(at, 0, async ({ to }) => {
    got.push(to)
    if (to === 0) bus.loseFeed()
    await turned()
  })
  await turned()
  await bus.publish(at, entry(3))
  await turned()
  await turned()
  t.deepEqual(got, [0, 3])
})

test('past its retention the feed drops the oldest entries', async (t) => {
  const clock = virtualClock()
  const bus = memoryBus({ clock, feedRetention: { entriesMax: 3, bytesMax: 1000 } })
  for (const position of [0, 1, 2, 3, 4]) await bus.publish(at, entry(position))
  const got: number[] = []
  bus.follow(at, 0, ({ to }) => Promise.resolve(void got.push(to)))
  await turned()
  t.deepEqual(got, [2, 3, 4])
})

test('a timely response leaves no timer behind', async (t) => {
  const { bus, clock } = open()
  bus.serve(at, (message) => Promise.resolve(message))
  await bus.request(at, Uint8Array.of(1), 1000)
  t.is(clock.pending(), 0)
})

test('one of several servers of a subject responds, and the next takes over when it stops', async (t) => {
  const { bus } = open()
  const first = bus.serve(at, () => Promise.resolve(Uint8Array.of(1)))
  bus.serve(at, () => Promise.resolve(Uint8Array.of(2)))
  t.deepEqual(await bus.request(at, Uint8Array.of(0), 1000), E.right(Uint8Array.of(1)))
  first()
  t.deepEqual(await bus.request(at, Uint8Array.of(0), 1000), E.right(Uint8Array.of(2)))
})

test('an endless exchange of messages does not block the event loop', async (t) => {
  const { bus } = open((run) => void setImmediate(run))
  let messages = 0
  let stopped = false
  bus.listen(at, (message) => {
    messages += 1
    if (!stopped) bus.send(at, message)
  })
  bus.send(at, Uint8Array.of(1))
  await new Promise<void>((resolve) => void setTimeout(resolve, 1))
  stopped = true
  t.true(messages > 100)
})

test('a chain of messages yields to the event loop every millisecond', async (t) => {
  let now = 0
  const clock = { ...virtualClock(), monotonicMillis: () => now }
  const bus = memoryBus({ clock, turn: (run) => void setImmediate(run) })
  let count = 0
  bus.listen(at, () => {
    now += 1
    count += 1
    if (count < 100) bus.send(at, Uint8Array.of(count))
  })
  bus.send(at, Uint8Array.of(0))
  await turned()
  t.true(count < 5, `${count} messages before anything else`)
})
