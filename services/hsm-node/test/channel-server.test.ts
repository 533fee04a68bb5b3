import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { utf8Bytes } from '@hsmlab/base'
import { quickEngine } from '@hsmlab/crypto/testing'
import { CKR, nameOf } from '@hsmlab/pkcs11'
import { subject } from '@hsmlab/ports'
import { memoryBus, memoryLogger, seededRandom, virtualClock } from '@hsmlab/ports/memory'
import {
  BEAT_ROW_OPERATION,
  encodeBeat,
  encodePasswordRequest,
  OPERATION,
  type SessionReply,
  type SessionRequest,
  subjects,
} from '@hsmlab/protocol'
import { type ChannelServerOptions, serveChannels } from '../src/channel/channel-server.ts'
import { PROOF_MILLIS, PROXY_TIMEOUT_MILLIS, UNHEARD_MILLIS } from '../src/channel/heartbeats.ts'
import { zoneAddresses } from '../src/node/addresses.ts'
import type { HsmEnv } from '../src/device/hsm-env.ts'
import type { Answer } from '../src/operations/reply.ts'
import { handshakeMessage, shakeHands } from './shake-hands.ts'

const HSM = 'hsm-aaaaaaaaaaa'
const PLACE = { hsmId: HSM, availabilityZone: 'us-east-1a' }
const CLUSTER = 'cluster-aaaaaaaaaaa'
const empty = new Uint8Array(0)

const lab = (options: Partial<ChannelServerOptions> = {}) => {
  const clock = virtualClock({ settle: () => new Promise((resolve) => void setImmediate(resolve)) })
  const bus = memoryBus({ clock })
  const random = seededRandom('channels')
  const engine = quickEngine({ random })
  const staticKey = engine.x25519.generate()
  const ended: string[] = []
  const asked: SessionRequest[] = []
  const channels: string[] = []
  const inUse = new Set<string>()
  const answer = (channelId: string, request: SessionRequest): Answer => {
    channels.push(channelId)
    asked.push({ ...request, body: request.body.slice() })
    return E.right(request.body.slice())
  }
  const server = serveChannels({ bus, clock, random, engine, logger: memoryLogger() } as unknown as HsmEnv, {
    clusterId: CLUSTER,
    ...PLACE,
    eniIp: '10.0.0.10',
    addresses: zoneAddresses(),
    staticKey,
    hello: () => empty,
    answer,
    beat: () => ({ membershipVersion: 1, position: 1, serving: true, outstanding: 0 }),
    isInUse: (id) => inUse.has(id),
    ended: (id) => void ended.push(id),
    ...options,
  })
  const settled = async <A>(promise: Promise<A>): Promise<A> => {
    let done = false
    const watch = async (): Promise<void> => {
      await promise
      done = true
    }
    void watch()
    for (let i = 0; i < 2000 && !done; i += 1) await clock.advance(1)
    if (!done) throw new Error('no answer')
    return promise
  }
  const named = { clusterId: CLUSTER, ...PLACE, staticKey: staticKey.publicKey }
  const connect = async () => shakeHands({ bus, engine, settled }, named)
  const connected = async () => {
    const created = await connect()
    if (created === undefined) throw new Error('the HSM takes no channel')
    return created
  }
  const replay = () => handshakeMessage({ bus, engine, settled }, named)
  return { bus, clock, server, settled, connect, connected, replay, ended, asked, channels, inUse }
}

const ckrOf = ({ ckr }: SessionReply): string => nameOf(CKR, ckr)

test('replayed handshakes do not evict active channels, and expire soon', async (t) => {
  const { bus, clock, settled, connected, replay, channels, ended } = lab({ channelsMax: 4 })
  const honest = await connected()
  await settled(honest.post(OPERATION.random, 1, empty))
  const heard = replay()
  for (let i = 0; i < 10; i += 1) await settled(bus.request(subject(subjects.handshake(PLACE)), heard, 1000))
  t.is(ckrOf(await settled(honest.post(OPERATION.random, 1, empty))), 'CKR_OK')
  const late = await connected()
  t.is(ckrOf(await settled(late.post(OPERATION.random, 1, empty))), 'CKR_OK')
  t.false(ended.includes(channels[0] ?? ''))
  await clock.advance(PROOF_MILLIS + 100)
  t.is(ended.length, 10)
})

test('a new channel evicts the longest-silent channel, but never one with a login', async (t) => {
  const { settled, connect, connected, channels, ended, inUse, clock } = lab({ channelsMax: 3 })
  const names: string[] = []
  for (let i = 0; i < 3; i += 1) {
    await settled((await connected()).post(OPERATION.random, 1, empty))
    names.push(channels.at(-1) ?? '')
    await clock.advance(10)
  }
  inUse.add(names[0] ?? '')
  await settled((await connected()).post(OPERATION.random, 1, empty))
  t.deepEqual(ended, [names[1]])
  for (const name of channels) inUse.add(name)
  t.is(await connect(), undefined)
})

test('a proxy gets no heartbeats before its first authentic frame', async (t) => {
  const { clock, connected, settled } = lab()
  const silent = await connected()
  await clock.advance(500)
  t.is(silent.frameSizes.length, 0)
  await settled(silent.post(OPERATION.random, 1, empty))
  await clock.advance(500)
  t.true(silent.beats.length >= 9)
})

test('an idle proxy gets only replies and announcements, and regular heartbeats once it is active again', async (t) => {
  const { clock, connected, server } = lab()
  const proxy = await connected()
  const say = (serving: boolean): void => {
    const body = encodeBeat({ membershipVersion: 1, position: 0, serving, outstanding: 0 })
    proxy.sendFrame([{ requestId: 0, operation: BEAT_ROW_OPERATION, session: 0, body }])
  }
  say(false)
  await clock.advance(1000)
  t.is(proxy.beats.length, 1)
  server.announce()
  await clock.advance(1)
  t.is(proxy.beats.length, 2)
  say(true)
  await clock.advance(1)
  t.is(proxy.beats.length, 3)
  await clock.advance(500)
  t.is(proxy.beats.length, 13)
})

test('heartbeats to a silent proxy stop until it sends again', async (t) => {
  const { clock, connected, settled } = lab()
  const proxy = await connected()
  await settled(proxy.post(OPERATION.random, 1, empty))
  await clock.advance(UNHEARD_MILLIS + 100)
  const before = proxy.beats.length
  await clock.advance(1000)
  t.is(proxy.beats.length, before)
  proxy.sendFrame([{ requestId: 0, operation: BEAT_ROW_OPERATION, session: 0, body: empty }])
  await clock.advance(100)
  t.true(proxy.beats.length > before)
})

test("a silent proxy's channel is closed after exactly one minute", async (t) => {
  const { clock, connected, settled, ended } = lab()
  const proxy = await connected()
  await settled(proxy.post(OPERATION.random, 1, empty))
  await clock.advance(PROXY_TIMEOUT_MILLIS - 100)
  t.is(ended.length, 0)
  proxy.sendFrame([{ requestId: 0, operation: BEAT_ROW_OPERATION, session: 0, body: empty }])
  await clock.advance(PROXY_TIMEOUT_MILLIS - 100)
  t.is(ended.length, 0)
  await clock.advance(300)
  t.is(ended.length, 1)
})

test('a repeated write gets the cached reply, and a repeated read runs again', async (t) => {
  const { connected, settled, asked } = lab()
  const proxy = await connected()
  for (const operation of [OPERATION.createUser, OPERATION.insertKey, OPERATION.adoptKey, OPERATION.openSession]) {
    const before = asked.length
    const first = await settled(proxy.postAs(operation, operation, 1, utf8Bytes('once')))
    const second = await settled(proxy.postAs(operation, operation, 1, utf8Bytes('once')))
    t.deepEqual(first, second)
    t.is(asked.length, before + 1)
  }
  const before = asked.length
  await settled(proxy.postAs(99, OPERATION.findKeys, 1, empty))
  await settled(proxy.postAs(99, OPERATION.findKeys, 1, empty))
  t.is(asked.length, before + 2)
})

test('an operation that throws, synchronously or later, does not affect others', async (t) => {
  const { connected, settled } = lab({
    answer: (_channel, { operation }) => {
      if (operation === OPERATION.sign) throw new Error('at once')
      return operation === OPERATION.verify ? Promise.reject(new Error('later')) : E.right(empty)
    },
  })
  const proxy = await connected()
  t.is(ckrOf(await settled(proxy.post(OPERATION.sign, 1, empty))), 'CKR_GENERAL_ERROR')
  t.is(ckrOf(await settled(proxy.post(OPERATION.verify, 1, empty))), 'CKR_GENERAL_ERROR')
  t.is(ckrOf(await settled(proxy.post(OPERATION.random, 1, empty))), 'CKR_OK')
})

test('too many outstanding requests, or too many unsent replies, give the busy code', async (t) => {
  const held = new Promise<Answer>(() => undefined)
  const { connected, clock } = lab({
    answer: (_channel, { operation }) => (operation === OPERATION.sign ? held : E.right(new Uint8Array(300_000))),
  })
  const proxy = await connected()
  const requests = (operation: number, count: number, first: number): ReadonlyArray<SessionRequest> =>
    Array.from({ length: count }, (_, i) => ({ requestId: first + i, operation, session: 1, body: empty }))
  const beyond = proxy.replyTo(1025)
  proxy.sendFrame(requests(OPERATION.sign, 1025, 1))
  t.like(await beyond, { hsmReturn: 187 })
  const large = requests(OPERATION.hsmInfo, 200, 2000)
  const other = await connected()
  const replies = large.map(({ requestId }) => other.replyTo(requestId))
  other.sendFrame(large)
  await clock.advance(10)
  const codes = (await Promise.all(replies)).map(({ hsmReturn }) => hsmReturn)
  t.true(codes.filter((code) => code === 0).length > 40)
  t.true(codes.includes(187))
})

test("frames never exceed the bus's message size limit", async (t) => {
  const { connected, clock, settled } = lab({
    answer: (_channel, { operation }) =>
      E.right(
        new Uint8Array(operation === OPERATION.getKey ? 1_200_000 : operation === OPERATION.hsmInfo ? 450_000 : 0),
      ),
  })
  const proxy = await connected()
  t.is(ckrOf(await settled(proxy.post(OPERATION.getKey, 1, empty))), 'CKR_FUNCTION_FAILED')
  const many = [...Array(50_000).keys()].map((i) => ({
    requestId: i + 10,
    operation: i % 10_000 === 0 ? OPERATION.hsmInfo : OPERATION.random,
    session: 1,
    body: empty,
  }))
  const replies = many.map(({ requestId }) => proxy.replyTo(requestId))
  proxy.sendFrame(many)
  await clock.advance(10)
  t.is((await Promise.all(replies)).length, 50_000)
  t.true(Math.max(...proxy.frameSizes) < 1_000_000)
})

test('a password is wiped from memory whatever the outcome of its request', async (t) => {
  const bodies: Uint8Array[] = []
  const { connected, settled } = lab({
    answer: (_channel, request) => {
      bodies.push(request.body)
      return request.operation === OPERATION.login ? Promise.resolve(E.right(empty)) : E.right(empty)
    },
  })
  const proxy = await connected()
  const password = utf8Bytes('canary-password')
  const body = encodePasswordRequest({ commandId: 'a', role: 'crypto-user', username: 'user1', password })
  for (const operation of [OPERATION.login, OPERATION.createUser, OPERATION.changePassword]) {
    await settled(proxy.postAs(operation, operation, 1, body))
  }
  t.is(bodies.length, 3)
  for (const each of bodies) t.true(each.every((byte) => byte === 0))
})

test('forged frames, replayed frames and frames for unknown channels are dropped and counted', async (t) => {
  const { bus, server, connected, settled, clock, asked } = lab()
  const captured: Uint8Array[] = []
  bus.listen(subject(subjects.hsmFrames(PLACE)), (frame) => void captured.push(frame.slice()))
  const proxy = await connected()
  await settled(proxy.post(OPERATION.openSession, 0, empty))
  const [frame] = captured
  if (frame === undefined) return t.fail('no frame was sent')
  const altered = Uint8Array.from(frame, (byte, i) => (i === frame.length - 1 ? byte ^ 1 : byte))
  for (const each of [frame, altered, empty, frame.subarray(0, 9)]) bus.send(subject(subjects.hsmFrames(PLACE)), each)
  await clock.advance(10)
  t.is(server.dropped(), 4)
  t.is(asked.length, 1)
})
