import test from 'ava'
import { figuresText } from '../../src/hsmlab/bench-text.ts'
import { terminalText } from '../../src/hsmlab/write-text.ts'
import type { Figures, HandshakeRate, Rate } from '@hsmlab/bench'
import { hsmlab } from '../support/run-hsmlab.ts'

/** The median of each round's ratio. It can be far from the ratio of the two medians. */
const OF_THE_ROUNDS = 7

const loss = { pausesMillis: [160], returnsMillis: [40], retried: 3, failed: 0 }
const figures: Figures = {
  machine: { cores: 2, processor: 'a processor', node: '20.0.0', loadBefore: 0 },
  rounds: 1,
  secondsEach: 1,
  rates: [],
  handshakes: [],
  readyMillis: { first: [900], again: [600] },
  idle: { seconds: 60, whole: 0.0125, metrics: 0.003 },
  ownProgram: {
    runMillis: [900],
    emptyNodeMillis: [40],
    fromStateMillis: [450],
    resetMillis: [150],
    temporaryResetMillis: [80],
    kitResets: {
      keys: 1000,
      emptyMillis: [90],
      afterNoCallMillis: [5],
      afterKmsMillis: [30],
      hsmKeysMillis: [170],
      kmsKeysMillis: [140],
    },
    exploreJobs: 2,
    exploreRunsPerMinute: 200,
  },
  zoneLoss: loss,
  zoneCut: loss,
  kms: [],
  s3: [],
  databases: [],
  manyKeys: [],
  largeCluster: { hsms: 28, addMillis: 200, signaturesPerSecond: 2000, retried: 0, failed: 0, residentBytes: 0 },
  counting: { useMicros: 1, writeMicros: 1 },
  listing: {
    events: 1,
    replayMillis: 1,
    listMillis: 1,
    allMillis: 1,
    headMillis: 1,
    peakBytes: 1,
    largeEvents: 1,
    largePeakBytes: 1,
  },
  resuming: { events: 10, newEvents: 1, smallMillis: 1, millis: 1, listMillis: 1, pagesMillis: 1 },
  growth: { sessionKeys: 1, largeSessionKeys: 10, commands: [{ command: 'backup list', millis: 2, largeMillis: 3 }] },
  report: { keys: 1, reportMillis: 1, replayMillis: 1 },
  story: { events: 1, uses: 1, millis: 1, peakBytes: 1 },
  replay: { events: 1, sessions: 1, mixed: 1, keys: 1 },
  memoryPerThousandKeysBytes: 0,
}

const rowOf = (name: string, more: Partial<Figures>): string | undefined =>
  terminalText(figuresText({ ...figures, ...more }))
    .split('\n')
    .find((line) => line.startsWith(name))
    ?.slice(name.length)
    .trim()

test('the benchmark text compares handshakes with in-process SoftHSM2', (t) => {
  const handshakes: ReadonlyArray<HandshakeRate> = [
    { key: 'ecdsa', ownModule: 1800.4, softHsm: 2000, ratio: OF_THE_ROUNDS, retried: 0 },
    { key: 'rsa', ownModule: 900, retried: 1 },
  ]
  const row = (key: string) => rowOf(`TLS 1.3 handshakes of nginx, ${key}`, { handshakes })
  t.is(row('ECDSA P-256'), '1,800/s, SoftHSM2 in process 2,000/s, ratio 0.90')
  t.is(row('RSA-2048'), '900/s, SoftHSM2 in process -, ratio -; 1 retried')
})

test('the benchmark text compares the OpenSSL engine and provider with a key file', (t) => {
  const others = { engine: 1900, engineRatio: OF_THE_ROUNDS, provider: 1750.6, file: 2500 }
  const rate: HandshakeRate = { key: 'ecdsa', ownModule: 1800, retried: 0, ...others }
  t.is(
    rowOf('The same through the engine cloudhsm, ECDSA P-256', { handshakes: [rate] }),
    '1,900/s, ratio to PKCS#11 1.06; provider 1,751/s, key in a file 2,500/s',
  )
})

test('a missing measurement is printed as a dash', (t) => {
  t.is(rowOf('TLS 1.3 handshakes of nginx, ECDSA P-256', {}), '-')
  t.is(rowOf('P-256 at half load, own module', {}), '-')
})

test('the half-load result is printed with its rate', (t) => {
  const halfLoad = { perSecond: 4000, p50Micros: 190.5, p99Micros: 1710, retried: 2, failed: 0 }
  t.is(
    rowOf('P-256 at half load, own module', { halfLoad }),
    'p50 191 µs, p99 1,710 µs at 4,000/s; 2 retried, 0 failed',
  )
})

test('the cost of TCP is the difference of the two printed latencies', (t) => {
  const row = (networkMicros: number) =>
    rowOf('P-256 over TCP, own module', {
      network: { socketMicros: 427.4, networkMicros, addedMicros: 4, retried: 1, failed: 6 },
    })
  t.is(row(510.6), 'p50 511 µs, over the socket 427 µs: 84 µs more; 1 retried, 6 failed')
  t.is(row(400), 'p50 400 µs, over the socket 427 µs: 27 µs less; 1 retried, 6 failed')
})

test('each ratio of a PKCS#11 row divides two printed rates', (t) => {
  const rate = (perSecond: number) => ({ perSecond, p50Micros: 1, p99Micros: 2, retried: 2, failed: 1 })
  const login: Rate = {
    operation: 'login',
    mode: 'threads',
    workers: 1,
    embedded: rate(10.4),
    ownModule: { ...rate(30), ratio: OF_THE_ROUNDS },
    temporary: rate(50),
    ownModuleOverNats: { ...rate(5), ratio: OF_THE_ROUNDS },
    softHsm: { ...rate(19.6), ratio: OF_THE_ROUNDS },
  }
  const cells = (row: Rate) => rowOf('logout and login', { rates: [row] })?.split(/ {2,}/)
  t.is(cells(login)?.join('|'), '1 thread|10|1|2|20|1|0.50|30|1|1.50|50|2.50|-|-|5|0.25')
  t.is(rowOf('All calls of the table above', { rates: [login] }), '10 retried, 5 failed')
  const stalled = { ...login, softHsm: { ...rate(0.2), ratio: OF_THE_ROUNDS } }
  t.is(cells(stalled)?.join('|'), '1 thread|10|1|2|0|1|-|30|1|-|50|-|-|-|5|-')
})

test('the ratios over NATS divide the printed figures', (t) => {
  const processorMicros = { embedded: 1, proxy: 1, server: 1, hsmNodes: 1 }
  const upkeep = { framesPerSecond: 1, processorMicrosPerSecond: processorMicros }
  const common = { ratio: OF_THE_ROUNDS, processorMicros }
  const distributed = {
    oneThread: { ...common, bareMicros: 570, embeddedMicros: 410, overNatsMicros: 1073 },
    eightThreads: { ...common, embeddedPerSecond: 4884, overNatsPerSecond: 3352 },
    retried: 0,
    failed: 0,
    withProgram: upkeep,
    idle: upkeep,
  }
  t.is(rowOf('Its ratio to bare request plus embedded', { distributed }), '1.09')
  t.is(rowOf('Its ratio to embedded', { distributed }), '0.69')
})

test('the throughput of S3 is the printed rate times the size', (t) => {
  const put = { operation: 'PUT', bytes: 64 * 2 ** 20, encryption: 'SSE-S3', perSecond: 0.8549, ratio: 0.36 } as const
  t.deepEqual(rowOf('PUT', { s3: [put] })?.split(/ {2,}/), ['64 MiB', 'SSE-S3', '0.85', '54.4', '0.36'])
})

test('the loss of a zone is printed with its retried and its failed calls', (t) => {
  t.regex(rowOf('A zone dies while one thread signs', {}) ?? '', /; 3 retried, 0 failed$/)
})

test('a reset is printed for both kinds of instance', (t) => {
  t.is(rowOf('Reset to a checkpoint', {}), '150 ms; a temporary instance 80 ms')
  t.is(rowOf('Reset with 1,000 keys', {}), 'HSM keys 170 ms; KMS keys 140 ms')
})

test('the costs of an idle instance and of its metrics are printed in percent of a core', (t) => {
  t.regex(rowOf('An idle instance', {}) ?? '', /1\.25 % of a core over 60 s; collecting metrics 0\.30 %/)
})

test('a run of one section prints only its rows', (t) => {
  const { machine, rounds, secondsEach } = figures
  const client = {
    perSecond: 3000,
    ownModulePerSecond: 4000,
    ratio: OF_THE_ROUNDS,
    retried: 0,
    importMillis: [90, 20, 30],
    emptyNodeMillis: [40],
  }
  const tables = terminalText(figuresText({ machine, rounds, secondsEach, client })).split('\n\n').slice(0, -1)
  t.deepEqual(
    tables.flatMap((table) => table.replaceAll(/ {2,}/g, '|').split('\n')),
    [
      'MEASURE|FIGURE',
      'P-256 from hsmlab/client, 8 calls|3,000/s, own module with 8 threads 4,000/s, ratio 0.75',
      'Import of hsmlab/client|30 ms; an empty Node process 40 ms',
    ],
  )
})

test('the breadth table names each baseline, and a missing figure is a dash with a reason', (t) => {
  const { machine, rounds, secondsEach } = figures
  const compared = { micros: 1234.5, baseline: 'doFinal', baselineMicros: 0.25, costRatio: 4938 } as const
  const breadth: Figures['breadth'] = [
    { operation: 'aes-cbc-stream', size: 2 ** 20, client: 'java', ...compared },
    { operation: 'list', size: 10, client: 'p11Kit', micros: 90, notMeasured: 'no baseline' },
    { operation: 'hmac', size: 16_000, client: 'java', notMeasured: 'no JDK' },
  ]
  const tables = terminalText(figuresText({ machine, rounds, secondsEach, breadth })).split('\n\n').slice(0, -1)
  t.deepEqual(
    tables.flatMap((table) => table.replaceAll(/ {2,}/g, '|').split('\n')),
    [
      'BREADTH, WORST FIRST|SIZE|CLIENT|BASELINE|µs|BASELINE µs|COST RATIO',
      'AES-CBC, cipher stream|1 MiB|Java|doFinal|1,230|0.25|4,940',
      'list keys with labels|10 keys|p11-kit|-|90|-|-',
      'NOT MEASURED|SIZE|CLIENT|REASON',
      'list keys with labels|10 keys|p11-kit|no baseline',
      'HMAC-SHA256|16,000 B|Java|no JDK',
    ],
  )
})

test('bench --only refuses an unknown section and lists the known ones', async (t) => {
  for (const name of ['clients', '', 'constructor']) {
    const { code, errors } = await hsmlab('unused', `bench --only kms,${name}`)
    t.is(code, 2)
    t.true(errors.includes(`There is no section "${name}". Choose from: start, idle,`), errors)
  }
})
