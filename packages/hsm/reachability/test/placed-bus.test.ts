import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { utf8Bytes } from '@hsmlab/base'
import { RSA_FIXTURES } from '@hsmlab/crypto/noble'
import { quickEngine } from '@hsmlab/crypto/testing'
import type { HsmId } from '@hsmlab/domain'
import type { ClientPlace } from '@hsmlab/domain/cluster'
import { type Bus, subject } from '@hsmlab/ports'
import { memoryBus, memoryLogger, seededRandom, virtualClock } from '@hsmlab/ports/memory'
import { PROXY_ID_SIZE, subjects } from '@hsmlab/protocol'
import { forgetRoutesExcept, placedBus, serveReachability } from '../src/index.ts'

const random = seededRandom(7)
const engine = quickEngine({ random, rsaKeys: RSA_FIXTURES })
const controllerPair = engine.ed25519.generate()
const stranger = engine.ed25519.generate()

const hsm = (letter: string, eniIp: string) => ({
  hsmId: `hsm-${letter.repeat(11)}` as HsmId,
  availabilityZone: `us-east-1${letter}`,
  eniIp,
})
const [one, two] = [hsm('a', '10.0.1.5'), hsm('b', '10.0.2.5')]
const placeIn = (subnetId: string): ClientPlace => ({ subnetId, groups: ['cluster'] })

/** A bus with two HSMs that answer every request, and a controller whose rules are a table. */
const network = () => {
  const clock = virtualClock()
  const bus = memoryBus({ clock })
  const logger = memoryLogger()
  const env = { bus, clock, engine, logger, random, lastKnown: new Map<string, string>() }
  for (const each of [one, two]) {
    for (const at of [subjects.hello(each), subjects.helloAt(each.eniIp), subjects.handshake(each)])
      bus.serve(subject(at), async () => utf8Bytes(each.hsmId))
  }
  const rules = new Map<string, ReadonlyArray<typeof one>>()
  const listeners = new Set<() => void>()
  const serve = ({ privateKey } = controllerPair) =>
    serveReachability(env, {
      signingKey: privateKey,
      reachableFrom: ({ subnetId }) => rules.get(subnetId) ?? [],
      onChange: (listener) => {
        listeners.add(listener)
        return () => void listeners.delete(listener)
      },
    })
  const allow = (subnetId: string, ...hsms: ReadonlyArray<typeof one>): void => {
    rules.set(subnetId, hsms)
    for (const listener of listeners) listener()
  }
  const client = (place: ClientPlace | undefined) =>
    placedBus(env, { places: place === undefined ? [] : [place], controllerKey: controllerPair.publicKey }).bus
  /** Whether a request gets a response. A dropped request times out after 10 ms. */
  const answers = async (from: Bus, at: string): Promise<boolean> => {
    const reply = from.request(subject(at), new Uint8Array(PROXY_ID_SIZE), 10)
    await clock.advance(10)
    const answer = await reply
    if (E.isLeft(answer) && answer.left._tag !== 'RequestTimedOut') throw new Error(answer.left._tag)
    return E.isRight(answer)
  }
  return { ...env, serve, allow, client, answers }
}

test('a client without a network location uses the unwrapped bus', (t) => {
  const { bus, client } = network()
  t.is(client(undefined), bus)
})

test('each client reaches the HSMs of its own network location, by id and by address', async (t) => {
  const { clock, serve, allow, client, answers } = network()
  serve()
  allow('subnet-1', one)
  allow('subnet-2', two)
  const [first, second] = [client(placeIn('subnet-1')), client(placeIn('subnet-2'))]
  await clock.advance(0)
  t.deepEqual([await answers(first, subjects.hello(one)), await answers(first, subjects.hello(two))], [true, false])
  t.deepEqual([await answers(second, subjects.hello(one)), await answers(second, subjects.hello(two))], [false, true])
  t.true(await answers(first, subjects.helloAt(one.eniIp)))
  t.false(await answers(first, subjects.helloAt(two.eniIp)))
})

test('a change takes effect as soon as the controller has it', async (t) => {
  const { clock, serve, allow, client, answers } = network()
  serve()
  const bus = client(placeIn('subnet-1'))
  await clock.advance(300)
  t.false(await answers(bus, subjects.hello(one)))
  allow('subnet-1', one, two)
  await clock.advance(0)
  t.true(await answers(bus, subjects.hello(one)))
  allow('subnet-1', two)
  await clock.advance(0)
  t.false(await answers(bus, subjects.hello(one)))
  t.true(await answers(bus, subjects.hello(two)))
})

test('a revoked rule cuts an open channel in both directions, and the channel survives', async (t) => {
  const { bus, clock, serve, allow, client, answers } = network()
  serve()
  allow('subnet-1', one)
  const placed = client(placeIn('subnet-1'))
  await clock.advance(0)
  const received: string[] = []
  const frames = subject(subjects.proxyFrames('00'.repeat(PROXY_ID_SIZE), one.availabilityZone))
  placed.listen(frames, () => void received.push('client'))
  bus.listen(subject(subjects.hsmFrames(one)), () => void received.push('hsm'))
  t.true(await answers(placed, subjects.handshake(one)))
  const both = async (): Promise<ReadonlyArray<string>> => {
    received.length = 0
    placed.send(subject(subjects.hsmFrames(one)), new Uint8Array(1))
    bus.send(frames, new Uint8Array(1))
    await clock.advance(0)
    return [...received]
  }
  t.deepEqual(await both(), ['hsm', 'client'])
  allow('subnet-1')
  await clock.advance(0)
  t.deepEqual(await both(), [])
  allow('subnet-1', one)
  await clock.advance(0)
  t.deepEqual(await both(), ['hsm', 'client'])
})

test('the last response applies while the controller is down, until a restarted controller responds', async (t) => {
  const { clock, serve, allow, client, answers } = network()
  const end = serve()
  allow('subnet-1', one)
  const bus = client(placeIn('subnet-1'))
  await clock.advance(0)
  end()
  await clock.advance(60_000)
  t.true(await answers(bus, subjects.hello(one)))
  t.false(await answers(bus, subjects.hello(two)))
  allow('subnet-1', two)
  serve()
  await clock.advance(100)
  t.false(await answers(bus, subjects.hello(one)))
  t.true(await answers(bus, subjects.hello(two)))
})

test('a response that the controller did not sign is ignored', async (t) => {
  const { clock, logger, serve, allow, client, answers } = network()
  allow('subnet-1', one)
  serve(stranger)
  const bus = client(placeIn('subnet-1'))
  await clock.advance(1000)
  t.false(await answers(bus, subjects.hello(one)))
  t.true(logger.lines.some(({ level }) => level === 'warn'))
})

test('the controller is polled about once a second', async (t) => {
  const { bus, clock, serve, client } = network()
  let questions = 0
  const { request } = bus
  Object.assign(bus, {
    request: (...args: Parameters<typeof request>) => {
      questions += 1
      return request(...args)
    },
  })
  serve()
  client(placeIn('subnet-1'))
  await clock.advance(10_000)
  t.true(questions >= 9 && questions <= 12, String(questions))
})

test('a client that starts without the controller has the last routes, and not a withdrawn one', async (t) => {
  const { clock, serve, allow, client, answers } = network()
  const stop = serve()
  allow('subnet-1', one, two)
  client(placeIn('subnet-1'))
  await clock.advance(10)
  allow('subnet-1', two)
  await clock.advance(10)
  stop()
  const restarted = client(placeIn('subnet-1'))
  await clock.advance(0)
  t.false(await answers(restarted, subjects.hello(one)))
  t.true(await answers(restarted, subjects.hello(two)))
})

test('a client that starts without the controller reaches no HSM if all its routes were revoked', async (t) => {
  const { clock, serve, allow, client, answers } = network()
  const stop = serve()
  allow('subnet-1', one)
  const first = client(placeIn('subnet-1'))
  await clock.advance(10)
  t.true(await answers(first, subjects.hello(one)))
  allow('subnet-1')
  await clock.advance(10)
  stop()
  const restarted = client(placeIn('subnet-1'))
  await clock.advance(0)
  t.false(await answers(restarted, subjects.hello(one)))
})

test('a stored route does not apply before the controller was asked, or if it is altered, moved or forgotten', async (t) => {
  const { clock, lastKnown, serve, allow, client, answers } = network()
  const stop = serve()
  allow('subnet-1', one)
  client(placeIn('subnet-1'))
  await clock.advance(10)
  t.false(await answers(client(placeIn('subnet-1')), subjects.hello(one)))
  stop()
  const reaches = async (subnetId: string): Promise<boolean> => {
    const restarted = client(placeIn(subnetId))
    await clock.advance(0)
    return answers(restarted, subjects.hello(one))
  }
  const [name, value] = [...lastKnown][0]!
  lastKnown.set(name.replace('subnet-1', 'subnet-2'), value)
  t.deepEqual([await reaches('subnet-1'), await reaches('subnet-2')], [true, false])
  lastKnown.set(name, value.replace(one.eniIp, two.eniIp))
  t.false(await reaches('subnet-1'))
  forgetRoutesExcept(lastKnown, [placeIn('subnet-1')])
  t.deepEqual([...lastKnown.keys()], [name])
})
