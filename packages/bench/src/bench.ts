import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import * as E from 'fp-ts/lib/Either.js'
import { NATS_SERVER_HINT } from '@hsmlab/adapter-nats/server'
import { pkcs11Module } from '@hsmlab/pkcs11-module'
import type { LocalError } from '@hsmlab/protocol/local'
import { type BenchNats, startBenchNats } from './bench-nats.ts'
import type { DistributedFigures, Figures, HandshakeRate } from './figures.ts'
import { keyInFile, keyOfEngine, keyOfProvider } from './key-places.ts'
import { loadGenerator } from './load.ts'
import { watchMachine } from './machine.ts'
import { measureCounting } from './measure-counting.ts'
import { measureDatabases } from './measure-databases.ts'
import { measureDistributed } from './measure-distributed.ts'
import { fullLoad, measureHalfLoad } from './measure-half-load.ts'
import { type HandshakeRounds, measureHandshakes } from './measure-handshakes.ts'
import { measureIdle } from './measure-idle.ts'
import { byChaos, measureStarts, measureZoneLoss } from './measure-instance.ts'
import { measureKeyHistory } from './measure-key-history.ts'
import { measureKeyMemory } from './measure-key-memory.ts'
import { measureKms } from './measure-kms.ts'
import { measureLargeCluster } from './measure-large.ts'
import { type ClusterSize, measureManyKeys } from './measure-many-keys.ts'
import { measureListing } from './measure-listing.ts'
import { measureNetwork } from './measure-network.ts'
import { measureOwnProgram } from './measure-own-program.ts'
import { measurePublish } from './measure-publish.ts'
import { ALL_ROWS, measureRates, QUICK_ROWS } from './measure-rates.ts'
import { measureS3 } from './measure-s3.ts'
import { type KeyHolder, keysInModule, missingForTls } from './nginx.ts'
import { replaySpeed, sampleEvents } from './replay-speed.ts'
import { BenchFailure } from './run-tool.ts'
import { type BenchInstance, startInstance, startSoftHsm, startTemporary } from './targets.ts'
import { warmUp } from './warm-up.ts'

export type BenchOptions = Readonly<{
  /** Duration of each measurement. */
  seconds: number
  /** Measure fewer rows, each once. */
  quick: boolean
  /** Use these NATS servers instead of a new one. */
  nats?: BenchNats | undefined
}>

type Say = (text: string) => void
type Closers = Array<() => Promise<unknown>>
type Stoppable = Readonly<{ stop: () => Promise<unknown> }>

const ROUNDS = 3
const HISTORY_EVENTS = 1_000_000
const STARTS = 5
const REPLAYED_KEYS = 2000
const RESET_KEYS = 1000
const IDLE_SECONDS = { quick: 5, full: 60 }
const MEMORY_KEYS = { quick: 1000, full: 4000 }
const ZONE_LOSSES = 6
const FEW_KEYS: ClusterSize = { keys: 1600, records: 0 }
/** The last size is CloudHSM's quota of keys, with a long history. */
const MANY_KEYS: ReadonlyArray<ClusterSize> = [
  FEW_KEYS,
  { keys: 16_000, records: 0 },
  { keys: 16_666, records: 200_000 },
]

const NO_NATS = 'No suitable nats-server is installed, and --nats names none'
/** The ratios over NATS fluctuate from second to second, so they are measured in more and shorter rounds. */
const DISTRIBUTED_ROUNDS = 7

const stopper =
  (closers: Closers) =>
  <A extends Stoppable | undefined>(target: A): A => {
    if (target !== undefined) closers.push(() => target.stop())
    return target
  }

const overNats = (folder: string, { args, variables }: BenchNats): Promise<BenchInstance> =>
  startInstance(join(folder, 'nats'), args, variables)

const distributedRounds = ({ seconds, quick }: BenchOptions) => ({
  rounds: quick ? 1 : DISTRIBUTED_ROUNDS,
  millis: seconds * 500,
})

const handshakesOf = async (
  folder: string,
  instance: BenchInstance,
  ownModule: KeyHolder | undefined,
  softHsm: KeyHolder | undefined,
  rounds: HandshakeRounds,
  say: Say,
): Promise<ReadonlyArray<HandshakeRate>> => {
  const missing = ownModule === undefined ? 'our own PKCS#11 module' : await missingForTls()
  if (ownModule === undefined || missing !== undefined) {
    say(`This machine lacks ${missing}: no TLS handshakes.\n`)
    return []
  }
  say('TLS handshakes …\n')
  const places = {
    own: keysInModule(ownModule),
    softHsm: softHsm && keysInModule(softHsm),
    engine: await keyOfEngine(join(folder, 'engines'), instance),
    provider: await keyOfProvider(join(folder, 'modules'), instance),
    file: keyInFile,
  }
  return measureHandshakes(folder, places, rounds)
}

const measure = async (options: BenchOptions, folder: string, closers: Closers, say: Say): Promise<Figures> => {
  const { seconds, quick } = options
  const times = (count: number): number => (quick ? 1 : count)
  const machine = watchMachine()
  const stopAtEnd = stopper(closers)
  const load = await loadGenerator(folder)

  say('start to ready …\n')
  const { instance, readyMillis } = await measureStarts(folder, times(STARTS))
  const embedded = stopAtEnd(instance)
  say('an idle instance …\n')
  const idle = await measureIdle(embedded, quick ? IDLE_SECONDS.quick : IDLE_SECONDS.full)
  const softHsm = stopAtEnd(await startSoftHsm(join(folder, 'softhsm')))
  if (softHsm === undefined) say('SoftHSM2 or p11-kit is not installed: nothing to compare with.\n')
  const servers = options.nats ?? stopAtEnd(await startBenchNats())
  if (servers === undefined) say(`${NO_NATS}: nothing is measured over NATS. ${NATS_SERVER_HINT}\n`)
  const nats = servers && stopAtEnd(await overNats(folder, servers))
  const rounds = { rounds: times(ROUNDS), millis: seconds * 1000, rows: quick ? QUICK_ROWS : ALL_ROWS }
  const module = pkcs11Module()
  const ownModule = module === undefined ? undefined : { ...embedded, module }
  const temporary = stopAtEnd(module === undefined ? undefined : { ...(await startTemporary()), module })
  const targets = { embedded, ownModule, temporary, softHsm, softHsmInProcess: softHsm?.inProcess, overNats: nats }
  const rates = await measureRates(load, targets, rounds, say)
  await temporary?.stop()
  if (nats !== undefined) say('signatures over NATS …\n')
  const distributed =
    servers &&
    nats &&
    (await measureDistributed(load, { embedded, overNats: nats }, servers, distributedRounds(options)))
  await nats?.stop()
  const full = fullLoad(rates)
  if (full !== undefined) say('half load …\n')
  const halfLoad =
    ownModule === undefined || full === undefined ? undefined : await measureHalfLoad(load, ownModule, full, rounds)
  say('signatures over TCP …\n')
  const network = module === undefined ? undefined : await measureNetwork(load, join(folder, 'tcp'), module, rounds)
  const holder = ownModule && { ...ownModule, env: { HSMLAB_PKCS11_SOCKET: embedded.socket } }
  const tlsRounds = { rounds: rounds.rounds, seconds }
  const handshakes = await handshakesOf(join(folder, 'tls'), embedded, holder, softHsm?.inProcess, tlsRounds, say)

  say('zones die …\n')
  // A returning HSM replays its records since the last snapshot, and their number would depend on the earlier measurements.
  const fresh = stopAtEnd(await startInstance(join(folder, 'zones')))
  await load.makeKeys(fresh)
  await warmUp(async (step) => (await load.run(fresh, 'ecdsa', 'threads', 1, step)).perSecond)
  const zoneLoss = await measureZoneLoss(load, fresh, byChaos('kill-az'), times(ZONE_LOSSES))
  say('zones are cut off …\n')
  const zoneCut = await measureZoneLoss(load, fresh, byChaos('cut'), times(ZONE_LOSSES))
  await fresh.stop()
  say('KMS …\n')
  const kms = await measureKms(embedded, { rounds: rounds.rounds, millis: rounds.millis / 2 })
  say('S3 …\n')
  const s3 = await measureS3(embedded, join(folder, 's3'), { rounds: rounds.rounds, millis: rounds.millis / 2 })
  say('databases …\n')
  const databases = await measureDatabases(embedded, { rounds: rounds.rounds, seconds })
  if (databases.length === 0) say('pgbench is not installed: no databases.\n')
  say('replay …\n')
  await load.fill(embedded, REPLAYED_KEYS)
  await embedded.stop()
  const samples = await sampleEvents(embedded.data)
  const replay = await replaySpeed(samples, join(folder, 'replay'))
  say('hsmlab events …\n')
  const listing = await measureListing(samples, join(folder, 'listing'), quick ? 2 : 10)
  const counting = await measureCounting(join(folder, 'counting'))
  say('the history of a key …\n')
  const story = await measureKeyHistory(join(folder, 'story'), quick ? HISTORY_EVENTS / 10 : HISTORY_EVENTS)
  say('a cluster full of keys …\n')
  const manyKeys = await measureManyKeys(load, join(folder, 'many-keys'), quick ? [FEW_KEYS] : MANY_KEYS)
  say('the memory of keys …\n')
  const memoryKeys = quick ? MEMORY_KEYS.quick : MEMORY_KEYS.full
  const memoryPerThousandKeysBytes = await measureKeyMemory(load, join(folder, 'memory'), memoryKeys)
  if (servers !== undefined) say('events that are published …\n')
  const publish = servers && (await measurePublish(servers.access, rounds.millis))
  say('a cluster of many HSMs …\n')
  const largeCluster = await measureLargeCluster(load, join(folder, 'large'), rounds.millis)
  say('hsmlab run, saved states, resets and chaos explore …\n')
  const ownProgram = await measureOwnProgram(load, join(folder, 'own'), {
    starts: times(STARTS),
    resetKeys: RESET_KEYS,
  })
  const { rounds: roundsRun } = rounds
  return {
    machine: machine(),
    rounds: roundsRun,
    secondsEach: seconds,
    rates,
    ...(distributed === undefined ? {} : { distributed }),
    ...(halfLoad === undefined ? {} : { halfLoad }),
    ...(network === undefined ? {} : { network }),
    handshakes,
    readyMillis,
    idle,
    ownProgram,
    zoneLoss,
    zoneCut,
    replay,
    listing,
    story,
    counting,
    kms,
    s3,
    databases,
    manyKeys,
    ...(publish === undefined ? {} : { publish }),
    largeCluster,
    memoryPerThousandKeysBytes,
  }
}

const inFolder = async <A>(
  work: (folder: string, closers: Closers) => Promise<A>,
): Promise<E.Either<LocalError, A>> => {
  const folder = await mkdtemp(join(tmpdir(), 'hsmlab-bench-'))
  const closers: Closers = []
  try {
    return E.right(await work(folder, closers))
  } catch (error) {
    if (error instanceof BenchFailure) return E.left({ code: 'BenchFailed', message: error.message })
    throw error
  } finally {
    for (const close of closers.reverse()) await close()
    await rm(folder, { recursive: true, force: true })
  }
}

/** Benchmarks a new instance in a temporary folder. */
export const bench = (options: BenchOptions, say: Say): Promise<E.Either<LocalError, Figures>> =>
  inFolder((folder, closers) => measure(options, folder, closers, say))

/** Only compares a new instance over NATS with an embedded instance. */
export const benchDistributed = (options: BenchOptions, say: Say): Promise<E.Either<LocalError, DistributedFigures>> =>
  inFolder(async (folder, closers) => {
    const machine = watchMachine()
    const stopAtEnd = stopper(closers)
    const servers = options.nats ?? stopAtEnd(await startBenchNats())
    if (servers === undefined) throw new BenchFailure(`${NO_NATS}. ${NATS_SERVER_HINT}`)
    const load = await loadGenerator(folder)
    const embedded = stopAtEnd(await startInstance(join(folder, 'embedded')))
    const nats = stopAtEnd(await overNats(folder, servers))
    for (const instance of [embedded, nats]) await load.makeKeys(instance)
    say('signatures over NATS …\n')
    const rounds = distributedRounds(options)
    const distributed = await measureDistributed(load, { embedded, overNats: nats }, servers, rounds)
    return { machine: machine(), rounds: rounds.rounds, secondsEach: rounds.millis / 1000, distributed }
  })
