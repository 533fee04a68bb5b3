import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { subject } from '@hsmlab/ports'
import { KMS_PROXY_ID_PREFIX, subjects } from '@hsmlab/protocol'
import { faultsOf, heard, HSM_A, PROXY, sendMany, rooms } from './support/faulty-services.ts'

const FIRST_TEN = [0, 1, 2, 3, 4, 5, 6, 7, 8, 9]
const HELLO = subject('hsm.us-east-1a.hsm-aaaaaaaaaaa.hello')
const BY_ADDRESS = subject('eni.10.0.1.10.hello')

test('without faults all messages pass', async (t) => {
  const { clock, room } = rooms()
  const { bus } = room('proxy').ports
  const got = heard(bus, HSM_A)
  sendMany(bus, HSM_A, 10)
  await clock.advance(0)
  t.deepEqual(got, FIRST_TEN)
})

test('a cut zone neither sends nor receives until it is healed', async (t) => {
  const { clock, room } = rooms()
  const [proxy, zone] = [room('proxy'), room('us-east-1a')]
  const cut = faultsOf({ fault: 'cut', places: 'us-east-1a' })
  const [atZone, atProxy] = [heard(zone.ports.bus, HSM_A), heard(proxy.ports.bus, PROXY)]
  for (const each of [proxy, zone]) each.set(cut)
  sendMany(proxy.ports.bus, HSM_A, 3)
  sendMany(zone.ports.bus, PROXY, 3)
  await clock.advance(60_000)
  t.deepEqual([atZone, atProxy], [[], []])
  for (const each of [proxy, zone]) each.set(faultsOf())
  sendMany(proxy.ports.bus, HSM_A, 1)
  sendMany(zone.ports.bus, PROXY, 1)
  await clock.advance(0)
  t.deepEqual([atZone, atProxy], [[0], [0]])
})

test("an HSM's frames to KMS are lost when the region is cut, and not when the proxy is", async (t) => {
  const { bus, clock, room } = rooms()
  const [zone, kms] = [room('us-east-1a'), subject(subjects.proxyFrames(`${KMS_PROXY_ID_PREFIX}01`, 'us-east-1a'))]
  const [atKms, atProxy] = [heard(bus, kms), heard(bus, PROXY)]
  for (const [round, places] of ['proxy', 'region'].entries()) {
    zone.set(faultsOf({ fault: 'cut', places }))
    for (const to of [kms, PROXY]) zone.ports.bus.send(to, Uint8Array.of(round))
    await clock.advance(0)
  }
  t.deepEqual([atKms, atProxy], [[0], [1]])
})

test('a zone that is cut one way still receives', async (t) => {
  const { clock, room } = rooms()
  const [proxy, zone] = [room('proxy'), room('us-east-1a')]
  const [atZone, atProxy] = [heard(zone.ports.bus, HSM_A), heard(proxy.ports.bus, PROXY)]
  for (const each of [proxy, zone]) each.set(faultsOf({ fault: 'cut', places: 'us-east-1a', oneWay: true }))
  sendMany(proxy.ports.bus, HSM_A, 2)
  sendMany(zone.ports.bus, PROXY, 2)
  await clock.advance(0)
  t.deepEqual([atZone, atProxy], [[0, 1], []])
})

test('a cut between two places does not affect their other links', async (t) => {
  const { clock, room } = rooms()
  const [proxy, controller, zone] = [room('proxy'), room('controller'), room('us-east-1a')]
  const got = heard(zone.ports.bus, HSM_A)
  for (const each of [proxy, controller]) each.set(faultsOf({ fault: 'cut', places: 'us-east-1a', from: 'controller' }))
  sendMany(controller.ports.bus, HSM_A, 1)
  proxy.ports.bus.send(HSM_A, Uint8Array.of(7))
  await clock.advance(0)
  t.deepEqual(got, [7])
})

for (const at of [HELLO, BY_ADDRESS]) {
  test(`a request to ${at.split('.')[0]} times out if the request or its reply is cut off`, async (t) => {
    const { clock, room } = rooms()
    const [proxy, zone] = [room('proxy'), room('us-east-1a')]
    let answered = 0
    zone.ports.bus.serve(at, async () => Uint8Array.of((answered += 1)))
    const ask = async (): Promise<unknown> => {
      const asking = proxy.ports.bus.request(at, Uint8Array.of(1), 1000)
      await clock.advance(1000)
      return asking
    }
    const timedOut = E.left({ _tag: 'RequestTimedOut' })
    proxy.set(faultsOf({ fault: 'cut', places: 'proxy', from: 'hsm-aaaaaaaaaaa', oneWay: true }))
    t.deepEqual(await ask(), timedOut)
    t.is(answered, 0, 'nobody was asked')
    proxy.set(faultsOf({ fault: 'cut', places: 'us-east-1a', oneWay: true }))
    t.deepEqual(await ask(), timedOut)
    t.is(answered, 1, 'the answer was lost')
    proxy.set(faultsOf())
    t.deepEqual(await ask(), E.right(Uint8Array.of(2)))
  })
}

test('a missing server is reported as late as an answer would arrive', async (t) => {
  const { clock, room } = rooms()
  const proxy = room('proxy')
  proxy.set(faultsOf({ fault: 'latency', places: 'us-east-1a', millis: 100 }))
  const asking = proxy.ports.bus.request(HELLO, Uint8Array.of(1), 1000)
  await clock.advance(150)
  const early = await Promise.race([asking, Promise.resolve('waits')])
  t.is(early, 'waits')
  await clock.advance(50)
  t.deepEqual(await asking, E.left({ _tag: 'NoResponder' }))
})

test('latency and jitter delay messages and keep their order', async (t) => {
  const { clock, room } = rooms()
  const proxy = room('proxy')
  const got = heard(proxy.ports.bus, HSM_A)
  proxy.set(faultsOf({ fault: 'latency', places: 'us-east-1a', millis: 100, jitter: 200 }))
  sendMany(proxy.ports.bus, HSM_A, 10)
  await clock.advance(99)
  t.deepEqual(got, [])
  await clock.advance(201)
  t.deepEqual(got, FIRST_TEN)
})

test('loss drops about the given share of messages, the same ones for the same seed', async (t) => {
  const runOnce = async (seed: number) => {
    const { clock, room } = rooms(seed)
    const proxy = room('proxy')
    const got = heard(proxy.ports.bus, HSM_A)
    proxy.set(faultsOf({ fault: 'loss', places: 'us-east-1a', percent: 30 }))
    sendMany(proxy.ports.bus, HSM_A, 200)
    await clock.advance(0)
    return got
  }
  const got = await runOnce(1)
  t.true(got.length > 110 && got.length < 170, String(got.length))
  t.deepEqual(await runOnce(1), got)
  t.notDeepEqual(await runOnce(2), got)
})

test('duplicates are complete copies', async (t) => {
  const { clock, room } = rooms()
  const proxy = room('proxy')
  const got = heard(proxy.ports.bus, HSM_A)
  proxy.set(faultsOf({ fault: 'duplicate', places: 'proxy', percent: 100 }))
  sendMany(proxy.ports.bus, HSM_A, 3)
  await clock.advance(0)
  t.deepEqual(got, [0, 0, 1, 1, 2, 2])
})

test('reordered messages arrive later, and none is lost', async (t) => {
  const { clock, room } = rooms()
  const proxy = room('proxy')
  const got = heard(proxy.ports.bus, HSM_A)
  proxy.set(faultsOf({ fault: 'reorder', places: 'proxy', percent: 40, millis: 10 }))
  sendMany(proxy.ports.bus, HSM_A, 10)
  await clock.advance(10)
  t.notDeepEqual(got, FIRST_TEN)
  t.deepEqual(
    got.toSorted((a, b) => a - b),
    FIRST_TEN,
  )
})

test('an altered message differs in one bit, and the bytes of the sender stay the same', async (t) => {
  const { clock, room } = rooms()
  const proxy = room('proxy')
  const got: Uint8Array[] = []
  proxy.ports.bus.listen(HSM_A, (message) => void got.push(message))
  proxy.set(faultsOf({ fault: 'alter', places: 'proxy', percent: 100 }))
  const message = new Uint8Array(50)
  proxy.ports.bus.send(HSM_A, message)
  await clock.advance(0)
  const bits = got
    .flatMap((each) => [...each])
    .reduce((sum, byte) => sum + byte.toString(2).replaceAll('0', '').length, 0)
  t.is(bits, 1)
  t.deepEqual(message, new Uint8Array(50))
})

test('a link with limited bandwidth passes that many bits a second', async (t) => {
  const { clock, room } = rooms()
  const proxy = room('proxy')
  let bytes = 0
  proxy.ports.bus.listen(HSM_A, ({ length }) => void (bytes += length))
  proxy.set(faultsOf({ fault: 'bandwidth', places: 'us-east-1a', kbit: 8 }))
  for (let i = 0; i < 10; i += 1) proxy.ports.bus.send(HSM_A, new Uint8Array(1000))
  await clock.advance(3500)
  t.is(bytes, 3000)
  await clock.advance(7000)
  t.is(bytes, 10_000)
})

test('a flapping link is up and down in turn', async (t) => {
  const { clock, room } = rooms()
  const proxy = room('proxy')
  const got = heard(proxy.ports.bus, HSM_A)
  proxy.set(faultsOf({ fault: 'flap', places: 'us-east-1a', down: 100, up: 300 }))
  for (let i = 0; i < 80; i += 1) {
    proxy.ports.bus.send(HSM_A, Uint8Array.of(i))
    await clock.advance(10)
  }
  t.is(got.length, 60)
})

test('a feed that is down refuses messages, and delivers the stored ones when it is up again', async (t) => {
  const { clock, room } = rooms()
  const [zone, audit] = [room('us-east-1a'), room('audit')]
  const stream = subject('log.us-east-1a.cluster-a.hsm-aaaaaaaaaaa')
  const got: number[] = []
  audit.set(faultsOf({ fault: 'feed-down' }))
  audit.ports.bus.follow(stream, 0, async ({ to }) => void got.push(to))
  const entry = { from: 0, to: 3, message: Uint8Array.of(1) }
  zone.set(faultsOf({ fault: 'feed-down' }))
  t.like(await zone.ports.bus.publish(stream, entry), { _tag: 'Left', left: { _tag: 'FeedUnavailable' } })
  zone.set(faultsOf())
  t.true(E.isRight(await zone.ports.bus.publish(stream, entry)))
  await clock.advance(1000)
  t.deepEqual(got, [])
  audit.set(faultsOf())
  await clock.advance(1000)
  t.deepEqual(got, [3])
})

test('a process loses the feed when it is cut from everything, but not when it is cut from one place', async (t) => {
  const { room } = rooms()
  const zone = room('us-east-1a')
  const stream = subject('log.us-east-1a.cluster-a.hsm-aaaaaaaaaaa')
  const publish = () => zone.ports.bus.publish(stream, { from: 0, to: 0, message: Uint8Array.of(1) })
  zone.set(faultsOf({ fault: 'cut', places: 'us-east-1a' }))
  t.true(E.isLeft(await publish()))
  zone.set(faultsOf({ fault: 'cut', places: 'us-east-1a', from: 'us-east-1b' }))
  t.true(E.isRight(await publish()))
})

test('followers get every message of the feed over a lossy link', async (t) => {
  const { clock, bus, room } = rooms()
  const audit = room('audit')
  const stream = subject('log.us-east-1a.cluster-a.hsm-aaaaaaaaaaa')
  audit.set(faultsOf({ fault: 'loss', places: 'audit', percent: 60 }))
  const got: number[] = []
  audit.ports.bus.follow(stream, 0, async ({ to }) => void got.push(to))
  for (const to of FIRST_TEN) await bus.publish(stream, { from: to, to, message: Uint8Array.of(to) })
  await clock.advance(200_000)
  t.deepEqual(got, FIRST_TEN)
})

test('a paused service does nothing, and runs its queued work in order when it resumes', async (t) => {
  const { clock, room } = rooms()
  const [proxy, audit] = [room('proxy'), room('audit')]
  const got = heard(proxy.ports.bus, PROXY)
  const sent = heard(audit.ports.bus, HSM_A)
  const results: string[] = []
  proxy.ports.clock.after(50, () => void results.push('timer'))
  const cancel = proxy.ports.clock.after(60, () => void results.push('cancelled'))
  proxy.ports.bus.serve(subject('proxy.here'), async () => Uint8Array.of(1))
  proxy.set(faultsOf({ fault: 'pause-service', service: 'proxy' }))
  sendMany(audit.ports.bus, PROXY, 3)
  sendMany(proxy.ports.bus, HSM_A, 3)
  const asking = audit.ports.bus.request(subject('proxy.here'), Uint8Array.of(1), 5000)
  await clock.advance(1000)
  t.deepEqual([got, sent, results], [[], [], []])
  cancel()
  proxy.set(faultsOf())
  await clock.advance(0)
  t.deepEqual([got, sent, results], [[0, 1, 2], [0, 1, 2], ['timer']])
  t.true(E.isRight(await asking))
})

test('setting the same faults again on a paused service loses no work', async (t) => {
  const { clock, room } = rooms()
  const proxy = room('proxy')
  const got = heard(proxy.ports.bus, PROXY)
  const paused = faultsOf({ fault: 'pause-service', service: 'proxy' })
  proxy.set(paused)
  sendMany(proxy.ports.bus, HSM_A, 1)
  proxy.set(paused)
  await clock.advance(10)
  t.deepEqual(got, [])
})
