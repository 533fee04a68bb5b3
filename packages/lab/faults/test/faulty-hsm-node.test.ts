import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { utf8Bytes, utf8Text } from '@hsmlab/base'
import type { AvailabilityZone, HsmId } from '@hsmlab/domain'
import { type DeviceStorage, type Disk, subject } from '@hsmlab/ports'
import { memoryDisk } from '@hsmlab/ports/memory'
import { faultyHsmNode } from '../src/index.ts'
import { faultsOf, heard, PROXY, sendMany, rooms } from './support/faulty-services.ts'

const ZONE = 'us-east-1a' as AvailabilityZone
const A = 'hsm-aaaaaaaaaaa' as HsmId
const B = 'hsm-bbbbbbbbbbb' as HsmId
const PUT = [{ type: 'put', key: Uint8Array.of(1), value: Uint8Array.of(2) }] as const

const hsmNodeIn = () => {
  const { clock, bus, ports } = rooms()
  return { clock, bus, hsmNode: faultyHsmNode(ZONE, ports, () => 'foreign') }
}

const storageOf = (): DeviceStorage => ({
  list: async () => [],
  remove: async () => undefined,
  home: () => ({ disk: memoryDisk(), deviceKey: memoryDisk().nvram }),
})

const engine = { sign: () => E.right(Uint8Array.of(1)) } as never

const wallOf = (hsmNode: ReturnType<typeof faultyHsmNode>): number => hsmNode.ports.clock.wallMicros()

const tagOf = async (written: Promise<E.Either<{ _tag: string }, unknown>>): Promise<string> => {
  const answer = await written
  return E.isLeft(answer) ? answer.left._tag : 'written'
}

test('one HSM is paused while its neighbour keeps running', async (t) => {
  const { clock, bus, hsmNode } = hsmNodeIn()
  const got = heard(bus, PROXY)
  const [a, b] = [hsmNode.device(A, engine), hsmNode.device(B, engine)]
  hsmNode.set(faultsOf({ fault: 'pause-hsm', hsm: A }))
  a.bus.send(PROXY, Uint8Array.of(1))
  b.bus.send(PROXY, Uint8Array.of(2))
  await clock.advance(100)
  t.deepEqual(got, [2])
  hsmNode.set(faultsOf())
  await clock.advance(0)
  t.deepEqual(got, [2, 1])
})

test('a fault also affects HSMs that are created later', async (t) => {
  const { clock, bus, hsmNode } = hsmNodeIn()
  const got = heard(bus, PROXY)
  hsmNode.set(faultsOf({ fault: 'cut', places: ZONE }))
  sendMany(hsmNode.device(B, engine).bus, PROXY, 3)
  await clock.advance(0)
  t.deepEqual(got, [])
})

test('HSMs of one zone are cut from each other only when an HSM is named', async (t) => {
  const { clock, bus, hsmNode } = hsmNodeIn()
  const peer = subject(`hsm.${ZONE}.${B}.peer`)
  const got = heard(bus, peer)
  hsmNode.set(faultsOf({ fault: 'cut', places: ZONE }))
  sendMany(hsmNode.device(A, engine).bus, peer, 1)
  hsmNode.set(faultsOf({ fault: 'cut', places: A }))
  hsmNode.device(A, engine).bus.send(peer, Uint8Array.of(9))
  await clock.advance(0)
  t.deepEqual(got, [0])
})

test('a wall clock can be set forward, set back and stopped, and intervals stay right', async (t) => {
  const { clock, hsmNode } = hsmNodeIn()
  const begin = wallOf(hsmNode)
  hsmNode.set(faultsOf({ fault: 'clock-skew', place: ZONE, millis: 3_600_000 }))
  t.is(wallOf(hsmNode) - begin, 3_600_000_000)
  hsmNode.set(faultsOf({ fault: 'clock-skew', place: ZONE, millis: -3_600_000 }))
  t.is(wallOf(hsmNode) - begin, -3_600_000_000)
  hsmNode.set(faultsOf({ fault: 'clock-freeze', place: ZONE }))
  await clock.advance(1000)
  hsmNode.set(faultsOf({ fault: 'clock-freeze', place: ZONE }))
  t.is(wallOf(hsmNode), begin)
  t.is(hsmNode.ports.clock.monotonicMillis(), 1000)
  hsmNode.set(faultsOf({ fault: 'clock-freeze', place: 'us-east-1b' }))
  t.is(wallOf(hsmNode) - begin, 1_000_000)
})

test('a full or broken disk refuses every write of its HSM, and keeps its content', async (t) => {
  const { hsmNode } = hsmNodeIn()
  const { disk, deviceKey } = hsmNode.storage(storageOf()).home(A)
  const opened = await disk.open(true)
  if (E.isLeft(opened)) return t.fail()
  const store = opened.right
  await store.batch(PUT)
  for (const [fault, tag] of [
    ['disk-full', 'StoreFull'],
    ['disk-error', 'StoreUnavailable'],
  ] as const) {
    hsmNode.set(faultsOf({ fault, place: A }))
    t.is(await tagOf(store.batch([{ type: 'del', key: Uint8Array.of(1) }])), tag)
    t.is(await tagOf(disk.nvram.write(Uint8Array.of(1))), tag)
    t.is(await tagOf(deviceKey.write(Uint8Array.of(1))), tag)
    t.is(await tagOf(disk.open(false)), tag)
    t.deepEqual(await store.get(Uint8Array.of(1)), E.right(Uint8Array.of(2)))
  }
  hsmNode.set(faultsOf({ fault: 'disk-full', place: B }))
  t.is(await tagOf(store.batch(PUT)), 'written')
})

test('a slow disk delays each write', async (t) => {
  const { clock, hsmNode } = hsmNodeIn()
  const disk: Disk = hsmNode.storage(storageOf()).home(A).disk
  const opened = await disk.open(true)
  if (E.isLeft(opened)) return t.fail()
  hsmNode.set(faultsOf({ fault: 'disk-slow', place: ZONE, millis: 300 }))
  const writing = opened.right.batch(PUT)
  await clock.advance(299)
  t.deepEqual(await opened.right.get(Uint8Array.of(1)), E.right(undefined))
  await clock.advance(1)
  t.true(E.isRight(await writing))
})

test('a write that a slow disk has delayed ends with the fault', async (t) => {
  const { clock, hsmNode } = hsmNodeIn()
  const opened = await hsmNode.storage(storageOf()).home(A).disk.open(true)
  if (E.isLeft(opened)) return t.fail()
  hsmNode.set(faultsOf({ fault: 'disk-slow', place: ZONE, millis: 60_000 }))
  void opened.right.batch(PUT)
  await clock.advance(1)
  hsmNode.set(faultsOf())
  await clock.advance(1)
  t.deepEqual(await opened.right.get(PUT[0].key), E.right(PUT[0].value))
})

test('a slow crypto processor does one operation at a time', async (t) => {
  const { clock, hsmNode } = hsmNodeIn()
  const { engine: slow } = hsmNode.device(A, engine)
  const call = () => slow.sign(undefined as never, undefined as never, new Uint8Array(0))
  t.deepEqual(call(), E.right(Uint8Array.of(1)), 'at once without a fault')
  hsmNode.set(faultsOf({ fault: 'slow-hsm', place: A, millis: 100 }))
  let done = 0
  for (let i = 0; i < 3; i += 1) void Promise.resolve(call()).then(() => (done += 1))
  await clock.advance(250)
  t.is(done, 2)
  await clock.advance(50)
  t.is(done, 3)
})

test('an HSM shows clients a foreign certificate during the fault, and then its own again', async (t) => {
  const { clock, bus, hsmNode } = hsmNodeIn()
  const at = subject(`hsm.${ZONE}.${A}.hello`)
  const hello = utf8Bytes('{"clusterCertificate":"own","hsmId":"a"}')
  hsmNode.device(A, engine).bus.serve(at, async () => hello)
  const ask = async (): Promise<unknown> => {
    const asking = bus.request(at, new Uint8Array(0), 100)
    await clock.advance(0)
    const answer = await asking
    return E.isRight(answer) ? utf8Text(answer.right) : answer
  }
  hsmNode.set(faultsOf({ fault: 'wrong-certificate', hsm: A }))
  t.is(await ask(), '{"clusterCertificate":"foreign","hsmId":"a"}')
  hsmNode.set(faultsOf({ fault: 'wrong-certificate', hsm: B }))
  t.is(await ask(), utf8Text(hello))
})

test('only the HSM with the self-test fault computes wrong digests', (t) => {
  const { hsmNode } = hsmNodeIn()
  const digesting = { digest: () => E.right(Uint8Array.of(4, 2)) } as never
  const [a, b] = [hsmNode.device(A, digesting).engine, hsmNode.device(B, digesting).engine]
  const digest = ({ digest: of }: typeof a) => of(undefined as never, new Uint8Array(0))
  hsmNode.set(faultsOf({ fault: 'self-test-failure', hsm: A }))
  t.deepEqual([digest(a), digest(b)], [E.right(Uint8Array.of(5, 2)), E.right(Uint8Array.of(4, 2))])
})

test('only the HSM with the random fault repeats its random numbers', (t) => {
  const { hsmNode } = hsmNodeIn()
  const [a, b] = [hsmNode.device(A, engine).random, hsmNode.device(B, engine).random]
  t.notDeepEqual(a.bytes(16), a.bytes(16))
  hsmNode.set(faultsOf({ fault: 'repeating-random', hsm: A }))
  t.deepEqual(a.bytes(16), a.bytes(16))
  t.notDeepEqual(b.bytes(16), b.bytes(16))
  hsmNode.set(faultsOf())
  t.notDeepEqual(a.bytes(16), a.bytes(16))
})

test('a backup fails the first call of each HSM and then an even share, or only the calls of the HSM that it names', (t) => {
  const { hsmNode } = hsmNodeIn()
  const devices = [hsmNode.device(A, engine), hsmNode.device(B, engine)]
  const failures = () =>
    devices.map(({ failsForBackup }) => Array.from({ length: 8 }, () => (failsForBackup() ? 'x' : '.')).join(''))
  hsmNode.set(faultsOf({ fault: 'backup', percent: 25 }))
  t.deepEqual(failures(), ['x...x...', 'x...x...'])
  hsmNode.set(faultsOf({ fault: 'backup', hsm: B }))
  t.deepEqual(failures(), ['........', 'x....x..'])
})

test('an HSM misses the poll if it is paused, or if its own link to the controller fails', (t) => {
  const { hsmNode } = hsmNodeIn()
  const places = [A]
  for (const [fault, answers] of [
    [{ fault: 'pause-hsm', hsm: A }, false],
    [{ fault: 'cut', places }, false],
    [{ fault: 'cut', places, oneWay: true }, false],
    [{ fault: 'cut', places: ['controller'], from: places, oneWay: true }, false],
    [{ fault: 'cut', places, from: ['proxy'] }, true],
    [{ fault: 'loss', places, percent: 100 }, false],
    [{ fault: 'alter', places, percent: 100 }, false],
    [{ fault: 'duplicate', places, percent: 100 }, true],
    [{ fault: 'latency', places, millis: 1000 }, true],
    [{ fault: 'latency', places, millis: 1001 }, false],
    [{ fault: 'reorder', places, percent: 100, millis: 1001 }, false],
    [{ fault: 'bandwidth', places, kbit: 1 }, false],
    // The poll has met the faults of the zone's link already.
    [{ fault: 'loss', places: [ZONE], percent: 100 }, true],
  ] as const) {
    hsmNode.set(faultsOf(fault))
    t.deepEqual(
      [A, B].map((hsmId) => hsmNode.device(hsmId, engine).answersPoll()),
      [answers, true],
      JSON.stringify(fault),
    )
  }
})
