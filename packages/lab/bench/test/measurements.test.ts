import test from 'ava'
import type { Rate } from '../src/figures.ts'
import type { Load, LoadGenerator } from '../src/load.ts'
import { fullLoad, measureHalfLoad } from '../src/measure-half-load.ts'
import { connectionsIn } from '../src/measure-handshakes.ts'
import { compareWays } from '../src/measure-network.ts'
import { measureRates } from '../src/measure-rates.ts'
import { warmUp } from '../src/warm-up.ts'

const generatorOf = (run: LoadGenerator['run']): LoadGenerator => ({
  program: 'p11-bench',
  makeKeys: async () => undefined,
  makePair: async () => undefined,
  removeKeys: async () => undefined,
  fill: async () => undefined,
  churn: async () => undefined,
  run,
})

test('each row warms up every instance with its own operation, and does not count that round', async (t) => {
  const warm = new Set<string>()
  const load = generatorOf(async ({ pin }, operation) => {
    const perSecond = warm.has(`${pin} ${operation}`) ? 100 : 1
    warm.add(`${pin} ${operation}`)
    return { done: 1, retried: 0, failed: 0, perSecond, p50Micros: 1, p99Micros: 1, longestMicros: 1 }
  })
  const targets = {
    embedded: { pin: 'p11-kit' },
    ownModule: { pin: 'own', module: 'own.so' },
    temporary: { pin: 'temporary', module: 'own.so' },
    overNats: { pin: 'nats' },
    ownModuleOverNats: { pin: 'own over nats', module: 'own.so' },
    softHsm: undefined,
    softHsmInProcess: undefined,
  }
  const rows = [
    ['login', 'threads', 1],
    ['gcm', 'threads', 1],
  ] as const
  const rates = await measureRates(load, targets, { rounds: 1, millis: 1, rows }, () => undefined)
  t.deepEqual(
    rates.map((rate) =>
      [rate.embedded, rate.ownModule, rate.temporary, rate.overNats, rate.ownModuleOverNats].map(
        (each) => each?.perSecond,
      ),
    ),
    [
      [100, 100, 100, 100, 100],
      [undefined, 100, 100, undefined, 100],
    ],
  )
})

test('the cost of TCP is computed from the latency difference within each round', async (t) => {
  const near = [100, 300, 200]
  const far = [150, 310, 230]
  const run: LoadGenerator['run'] = async ({ socket }) => ({
    done: 1,
    retried: 2,
    failed: 1,
    perSecond: 1,
    p50Micros: (socket === undefined ? far : near).shift() ?? 0,
    p99Micros: 1,
    longestMicros: 1,
  })
  const load = generatorOf(run)
  const ways = { socket: { socket: 'x', pin: '' }, network: { pin: '' } }
  const network = await compareWays(load, ways, { rounds: 3, millis: 1 })
  t.deepEqual(network, { socketMicros: 200, networkMicros: 230, addedMicros: 30, retried: 12, failed: 6 })
})

test('half load is half the rate of eight threads through our own module', async (t) => {
  const embedded = { perSecond: 1, p50Micros: 1, p99Micros: 1, retried: 0, failed: 0 }
  const rate = (workers: number, perSecond: number): Rate => ({
    operation: 'ecdsa',
    mode: 'threads',
    workers,
    embedded,
    ownModule: { ...embedded, perSecond },
  })
  t.is(fullLoad([rate(1, 5000), rate(8, 9001)]), 9001)
  t.is(fullLoad([rate(1, 5000)]), undefined)

  const requests: Array<number | undefined> = []
  const p99s = [900, 5000, 1000]
  const run: LoadGenerator['run'] = async (_target, _operation, _mode, _workers, _millis, perSecond) => {
    requests.push(perSecond)
    const load: Load = {
      done: 1,
      retried: 2,
      failed: 1,
      perSecond: 1,
      p50Micros: 200,
      p99Micros: p99s.pop() ?? 0,
      longestMicros: 1,
    }
    return load
  }
  const load = generatorOf(run)
  const measured = await measureHalfLoad(load, { socket: '', pin: '' }, 9001, { rounds: 3, millis: 10 })
  t.deepEqual(measured, { perSecond: 4501, p50Micros: 200, p99Micros: 1000, retried: 6, failed: 3 })
  t.deepEqual(requests, [4501, 4501, 4501])
})

test('the connection count is parsed from openssl s_time, and other output is an error', (t) => {
  const printed =
    'Collecting connection statistics for 2 seconds\ntttt\n\n1358 connections in 0.70s; 1940.00 connections/user sec, bytes read 0\n1358 connections in 3 real seconds, 0 bytes read per connection\n'
  t.is(connectionsIn(printed), 1358)
  t.throws(() => connectionsIn('ERROR'), { message: /s_time printed ERROR/ })
})

test('a warm-up makes the same number of calls on a slow and on a fast machine, and ends if no call succeeds', async (t) => {
  const callsAt = async (perSecond: number): Promise<number> => {
    let calls = 0
    await warmUp(async (millis) => {
      calls += (perSecond * millis) / 1000
      return perSecond
    })
    return calls
  }
  t.deepEqual(await Promise.all([200, 4000, 0].map(callsAt)), [3000, 3000, 0])
})
