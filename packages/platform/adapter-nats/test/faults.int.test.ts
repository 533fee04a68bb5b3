import { rm } from 'node:fs/promises'
import { join } from 'node:path'
import test from 'ava'
import { subject } from '@hsmlab/ports'
import * as E from 'fp-ts/lib/Either.js'
import { jetstreamManager, jetstream } from '@nats-io/jetstream'
import { connect, headers } from '@nats-io/transport-node'
import { busFor, followUntil, publish, serverFor, tagOf, withNats } from './support/real-server.ts'

const log = subject('log', 'cluster-a', 'hsm-a')
const at = subject('hsm', 'hsm-a', 'hello')
const entry = (position: number) => ({ from: position, to: position, message: Uint8Array.of(position) })
const echo = (message: Uint8Array): Promise<Uint8Array> => Promise.resolve(message)

/** Resolves when `condition` holds. */
const until = async (condition: () => boolean): Promise<void> => {
  while (!condition()) await new Promise((resolve) => void setTimeout(resolve, 5))
}

test(
  'a request in flight when the server dies has an unknown outcome, and the next request finds no responder',
  withNats(async (t) => {
    const server = await serverFor(t)
    const [near, far] = [await busFor(t, server), await busFor(t, server)]
    const asked = new Promise<void>((resolve) => {
      far.serve(at, () => {
        resolve()
        return new Promise(() => undefined)
      })
    })
    await far.flush()
    const asking = near.request(at, Uint8Array.of(1), 60_000)
    await asked
    await server.kill()
    t.is(tagOf(await asking), 'OutcomeUnknown')
    await until(() => !near.isConnected())
    t.is(tagOf(await near.request(at, Uint8Array.of(1), 60_000)), 'NoResponder')
  }),
)

test(
  'requests, datagrams and the feed work again after the server is killed and restarted',
  withNats(async (t) => {
    const server = await serverFor(t)
    const [near, far] = [await busFor(t, server), await busFor(t, server)]
    const heard: number[] = []
    far.serve(at, echo)
    far.listen(at, ([first = 0]) => void heard.push(first))
    const following = followUntil(far, log, 0, 3)
    for (const position of [0, 1]) t.is(await publish(near, log, entry(position)), 'right')

    await server.kill()
    await until(() => !near.isConnected())
    near.send(at, Uint8Array.of(9))
    t.is(tagOf(await near.publish(log, entry(2))), 'FeedUnavailable')
    await server.restart()
    await until(() => near.isConnected() && far.isConnected())
    await far.flush()

    t.deepEqual(await near.request(at, Uint8Array.of(5), 10_000), E.right(Uint8Array.of(5)))
    near.send(at, Uint8Array.of(7))
    await near.flush()
    await far.flush()
    t.true(heard.includes(7))
    for (const position of [2, 3]) t.is(await publish(near, log, entry(position)), 'right')
    t.deepEqual(await following, [0, 1, 2, 3])
  }),
)

test(
  'a publication that the server acknowledges too late is read back and stored only once',
  withNats(async (t) => {
    const server = await serverFor(t)
    const near = await busFor(t, server)
    await near.publish(log, entry(0))
    server.freeze()
    const publishing = publish(near, log, entry(1))
    await new Promise((resolve) => void setTimeout(resolve, 300))
    await server.kill()
    await until(() => !near.isConnected())
    await server.restart()
    t.is(await publishing, 'right')
    // The entry may have been stored before the server froze. In that case, nothing has waited for the connection yet.
    await until(() => near.isConnected())
    t.is(await publish(near, log, entry(2)), 'right')
    t.deepEqual(await followUntil(near, log, 0, 2), [0, 1, 2])
  }),
)

test(
  'a lost feed is recreated, and its followers receive later entries',
  withNats(async (t) => {
    const server = await serverFor(t)
    const near = await busFor(t, server)
    const got: number[] = []
    near.follow(log, 0, ({ to }) => Promise.resolve(void got.push(to)))
    for (const position of [0, 1, 2]) await near.publish(log, entry(position))
    await until(() => got.length === 3)

    const nats = await connect({ servers: server.url })
    t.teardown(() => nats.close())
    const manager = await jetstreamManager(nats)
    await manager.streams.delete('hsmlab-feed')
    t.is(await publish(near, log, entry(3)), 'right')
    await until(() => got.length === 4)
    t.deepEqual(got, [0, 1, 2, 3])
  }),
)

test(
  'a follower finds its first position in a long stream, even if runs were published out of order',
  withNats(async (t) => {
    const server = await serverFor(t)
    const near = await busFor(t, server)
    await Promise.all(Array.from({ length: 60 }, (_, position) => near.publish(log, entry(position))))
    await Promise.all([30, 31].map((position) => near.publish(log, { ...entry(position), message: Uint8Array.of(0) })))
    await near.publish(log, entry(60))
    t.deepEqual(await followUntil(near, log, 58, 60), [58, 59, 60])
    t.is((await followUntil(near, log, 40, 60))[0], 40)
    t.is((await followUntil(near, log, 33, 60)).length, 28)
  }),
)

test(
  'a full feed refuses new entries and keeps the existing entries',
  withNats(async (t) => {
    const server = await serverFor(t)
    const near = await busFor(t, server, { feedBytesMax: 20_000 })
    const big = { from: 1, to: 1, message: new Uint8Array(30_000) }
    t.is(await publish(near, log, entry(0)), 'right')
    t.is(tagOf(await near.publish(log, big)), 'FeedFull')
    t.is(await publish(near, log, entry(1)), 'right')
    t.deepEqual(await followUntil(near, log, 0, 1), [0, 1])
  }),
)

test(
  'malformed messages on any subject do not disturb the bus',
  withNats(async (t) => {
    const server = await serverFor(t)
    const [near, hostile] = [await busFor(t, server), await connect({ servers: server.url })]
    t.teardown(() => hostile.close())
    near.serve(at, echo)
    const heard: number[] = []
    near.listen(at, (message) => void heard.push(message.length))
    await near.flush()

    const badRun = headers()
    badRun.set('Hsmlab-Run', '5-1e9')
    for (const bytes of [new Uint8Array(), Uint8Array.of(255, 0, 13, 10), new Uint8Array(100_000).fill(13)]) {
      hostile.publish(`hsmlab.${at}`, bytes)
      hostile.publish(`hsmlab.${at}`, bytes, { reply: 'nowhere', headers: badRun })
      hostile.publish(`hsmlab-feed.${log}`, bytes)
      hostile.publish(`hsmlab-feed.${log}`, bytes, { headers: badRun })
    }
    await hostile.flush()
    await near.flush()

    t.deepEqual(await near.request(at, Uint8Array.of(5), 10_000), E.right(Uint8Array.of(5)))
    t.is(heard.length, 7)
    for (const position of [0, 1]) t.is(await publish(near, log, entry(position)), 'right')
    t.deepEqual(await followUntil(near, log, 0, 1), [0, 1])
    t.deepEqual(await followUntil(near, log, 1, 1), [1])
  }),
)

test(
  'a forged run that claims positions does not hide the real run from followers',
  withNats(async (t) => {
    const server = await serverFor(t)
    const [near, hostile] = [await busFor(t, server), await connect({ servers: server.url })]
    t.teardown(() => hostile.close())
    const claims = ['0-9007199254740990', '1-1', '2-2', '0-0']
    for (const claim of claims) {
      const forged = headers()
      forged.set('Hsmlab-Run', claim)
      hostile.publish(`hsmlab-feed.${log}`, Uint8Array.of(66), { headers: forged })
    }
    await hostile.flush()
    for (const position of [0, 1, 2]) t.is(await publish(near, log, entry(position)), 'right')
    for (const from of [0, 1, 2]) {
      const got: number[] = []
      await new Promise<void>((resolve) => {
        const stop = near.follow(log, from, ({ to, message: [first = 66] }) => {
          if (first !== 66) got.push(to)
          if (first === 2) resolve(stop())
          return Promise.resolve()
        })
      })
      t.deepEqual(got, [0, 1, 2].slice(from))
    }
  }),
)

test(
  'buses in different namespaces are isolated',
  withNats(async (t) => {
    const server = await serverFor(t)
    const [one, other] = [await busFor(t, server), await busFor(t, server, { namespace: 'other' })]
    one.serve(at, echo)
    await one.flush()
    t.is(tagOf(await other.request(at, Uint8Array.of(1), 1000)), 'NoResponder')
    await one.publish(log, entry(0))
    await other.publish(log, entry(7))
    t.deepEqual(await followUntil(other, log, 0, 7), [7])
  }),
)

test(
  'a closed bus settles every call and leaves nothing running',
  withNats(async (t) => {
    const server = await serverFor(t)
    const bus = await busFor(t, server)
    const stop = bus.follow(log, 0, () => Promise.resolve())
    bus.serve(at, echo)
    await bus.close()
    await bus.close()
    stop()
    t.false(bus.isConnected())
    bus.send(at, Uint8Array.of(1))
    t.is(tagOf(await bus.request(at, Uint8Array.of(1), 1000)), 'NoResponder')
    t.is(tagOf(await bus.publish(log, entry(0))), 'FeedUnavailable')
  }),
)

test(
  'nothing is published to a server that was restarted without syncing',
  withNats(async (t) => {
    const server = await serverFor(t)
    const bus = await busFor(t, server)
    t.is(await publish(bus, log, entry(0)), 'right')
    await server.restart({ syncInterval: '2m' })
    await until(() => bus.isConnected())
    t.is(tagOf(await bus.publish(log, entry(1))), 'FeedUnavailable')
  }),
)

test(
  'after its stream is deleted, the feed reports a log as empty and accepts it again',
  withNats(async (t) => {
    const server = await serverFor(t)
    const bus = await busFor(t, server)
    for (const position of [0, 1]) t.is(await publish(bus, log, entry(position)), 'right')
    t.deepEqual(await bus.reachOf(log), E.right(2))
    const stranger = await connect({ servers: server.url })
    t.teardown(() => stranger.close())
    await (await jetstreamManager(stranger)).streams.delete('hsmlab-feed')
    t.deepEqual(await bus.reachOf(log), E.right(0))
    const following = followUntil(bus, log, 0, 1)
    for (const position of [0, 1]) t.is(await publish(bus, log, entry(position)), 'right')
    t.deepEqual(await following, [0, 1])
    t.deepEqual(await bus.reachOf(log), E.right(2))
  }),
)

test(
  'after a server restarts with an empty store, the feed reports a log as empty and accepts it again',
  withNats(async (t) => {
    const server = await serverFor(t)
    const bus = await busFor(t, server)
    for (const position of [0, 1]) t.is(await publish(bus, log, entry(position)), 'right')
    await server.kill()
    await until(() => !bus.isConnected())
    t.is(tagOf(await bus.reachOf(log)), 'FeedUnavailable')
    await rm(join(server.folder, 'js'), { recursive: true })
    await server.restart()
    await until(() => bus.isConnected())
    t.deepEqual(await bus.reachOf(log), E.right(0))
    for (const position of [0, 1]) t.is(await publish(bus, log, entry(position)), 'right')
    t.deepEqual(await followUntil(bus, log, 0, 1), [0, 1])
  }),
)

test(
  'the end position of a log is not taken from a message without a run header',
  withNats(async (t) => {
    const server = await serverFor(t)
    const bus = await busFor(t, server)
    t.is(await publish(bus, log, entry(0)), 'right')
    const stranger = await connect({ servers: server.url })
    t.teardown(() => stranger.close())
    await jetstream(stranger).publish(`hsmlab-feed.${log}`, 'garbage')
    t.is(tagOf(await bus.reachOf(log)), 'FeedUnavailable')
  }),
)
