import { join } from 'node:path'
import { NATS_SERVER_HINT } from '@hsmlab/adapter-nats/server'
import { pkcs11Module } from '@hsmlab/pkcs11-module'
import { type BenchNats, startBenchNats } from './bench-nats.ts'
import { startCallers } from './breadth-callers.ts'
import { BREADTH_CASES } from './breadth-cases.ts'
import type { Measurements } from './figures.ts'
import { keyInFile, keyOfEngine, keyOfProvider } from './key-places.ts'
import type { LoadGenerator } from './load.ts'
import { measureBreadth } from './measure-breadth.ts'
import { measureClient } from './measure-client.ts'
import { measureCounting } from './measure-counting.ts'
import { measureDatabases } from './measure-databases.ts'
import { measureDistributed } from './measure-distributed.ts'
import { measureGrowth } from './measure-growth.ts'
import { fullLoad, measureHalfLoad } from './measure-half-load.ts'
import { measureHandshakes } from './measure-handshakes.ts'
import { measureIdle } from './measure-idle.ts'
import { byChaos, measureStarts, measureZoneLoss } from './measure-instance.ts'
import { measureKeyHistory } from './measure-key-history.ts'
import { measureKeyMemory } from './measure-key-memory.ts'
import { measureKms } from './measure-kms.ts'
import { measureLargeCluster } from './measure-large.ts'
import { type ClusterSize, measureManyKeys } from './measure-many-keys.ts'
import { measureListing } from './measure-listing.ts'
import { measureResuming } from './measure-resuming.ts'
import { measureNetwork } from './measure-network.ts'
import { measureOwnProgram } from './measure-own-program.ts'
import { measurePublish } from './measure-publish.ts'
import { ALL_ROWS, measureRates, QUICK_ROWS } from './measure-rates.ts'
import { measureReport } from './measure-report.ts'
import { measureS3 } from './measure-s3.ts'
import { keysInModule, missingForTls } from './nginx.ts'
import { EVENTS, replaySpeed, type SampleEvents, sampleEvents } from './replay-speed.ts'
import { type BenchInstance, startInstance, startSoftHsm, startTemporary } from './targets.ts'
import { warmUp } from './warm-up.ts'

export type Stoppable = Readonly<{ stop: () => Promise<unknown> }>

export type SectionContext = Readonly<{
  /** An empty folder of this section. */
  folder: string
  quick: boolean
  seconds: number
  nats: BenchNats | undefined
  /** Compiles the load generator at the first call of a run. */
  generator: () => Promise<LoadGenerator>
  /** Stops `target` when the section ends. */
  stopAtEnd: <A extends Stoppable | undefined>(target: A) => A
  say: (text: string) => void
  /** Reports that the section cannot run on this machine. Throws if the user has selected the section. */
  skip: (why: string) => void
}>

type Measure = (context: SectionContext) => Promise<Partial<Measurements>>
type Effort = Pick<SectionContext, 'quick' | 'seconds'>

const ROUNDS = 3
const HISTORY_EVENTS = 1_000_000
const STARTS = 5
const REPLAYED_KEYS = 2000
const SAMPLED_LOGINS_MILLIS = 1000
const RESET_KEYS = 1000
const IDLE_SECONDS = { quick: 5, full: 60 }
const MEMORY_KEYS = { quick: 1000, full: 4000 }
const REPORT_KEYS = { quick: 500, full: 5000 }
const GROWTH_KEYS = { quick: 200, full: 3000 }
const ZONE_LOSSES = 6
const FEW_KEYS: ClusterSize = { keys: 1600, records: 0 }
/** The last size is CloudHSM's quota of keys, with a long history. */
const MANY_KEYS: ReadonlyArray<ClusterSize> = [
  FEW_KEYS,
  { keys: 16_000, records: 0 },
  { keys: 16_666, records: 200_000 },
]

const NO_NATS = `No suitable nats-server is installed, and --nats names none: nothing is measured over NATS. ${NATS_SERVER_HINT}`
const NO_MODULE = "This machine lacks hsmlab's PKCS#11 module"
/** The ratios over NATS fluctuate from second to second, so they are measured in more and shorter rounds. */
const DISTRIBUTED_ROUNDS = 7

const times = ({ quick }: Effort, count: number): number => (quick ? 1 : count)

const roundsOf = (effort: Effort) => ({ rounds: times(effort, ROUNDS), millis: effort.seconds * 1000 })
const shortRounds = (effort: Effort, count = ROUNDS) => ({ rounds: times(effort, count), millis: effort.seconds * 500 })
const distributedRounds = (effort: Effort) => shortRounds(effort, DISTRIBUTED_ROUNDS)
const breadthRounds = (effort: Effort) => ({ rounds: times(effort, ROUNDS), millis: effort.seconds * 50 })

/** The rounds that a run of `sections` reports. */
export const reportedRounds = (sections: ReadonlyArray<string>, effort: Effort) => {
  if (sections.every((section) => section === 'nats')) return distributedRounds(effort)
  return sections.every((section) => section === 'breadth') ? breadthRounds(effort) : roundsOf(effort)
}

const startEmbedded = async ({ folder, stopAtEnd }: SectionContext): Promise<BenchInstance> =>
  stopAtEnd(await startInstance(join(folder, 'data')))

const natsServers = async ({ nats, stopAtEnd }: SectionContext): Promise<BenchNats | undefined> =>
  nats ?? stopAtEnd(await startBenchNats())

const startOverNats = async (
  { folder, stopAtEnd }: SectionContext,
  { args, variables }: BenchNats,
): Promise<BenchInstance> => stopAtEnd(await startInstance(join(folder, 'nats'), args, variables))

const startBaseline = async ({ folder, stopAtEnd, say }: SectionContext) => {
  const softHsm = stopAtEnd(await startSoftHsm(join(folder, 'softhsm')))
  if (softHsm === undefined) say('SoftHSM2 or p11-kit is not installed: nothing to compare with.\n')
  return softHsm
}

const startWarm = async (context: SectionContext): Promise<BenchInstance> => {
  const load = await context.generator()
  const instance = await startEmbedded(context)
  await load.makeKeys(instance)
  await warmUp(async (step) => (await load.run(instance, 'ecdsa', 'threads', 1, step)).perSecond)
  return instance
}

const recordEvents = async (context: SectionContext): Promise<SampleEvents> => {
  const load = await context.generator()
  const instance = await startEmbedded(context)
  await load.run(instance, 'login', 'threads', 1, SAMPLED_LOGINS_MILLIS)
  await load.fill(instance, REPLAYED_KEYS)
  await instance.stop()
  return sampleEvents(instance.data)
}

const start: Measure = async (context) => {
  const { instance, readyMillis } = await measureStarts(context.folder, times(context, STARTS))
  context.stopAtEnd(instance)
  return { readyMillis }
}

const idle: Measure = async (context) => ({
  idle: await measureIdle(await startEmbedded(context), context.quick ? IDLE_SECONDS.quick : IDLE_SECONDS.full),
})

const pkcs11: Measure = async (context) => {
  const { folder, quick, stopAtEnd, say } = context
  const load = await context.generator()
  const embedded = await startEmbedded(context)
  const softHsm = await startBaseline(context)
  const servers = await natsServers(context)
  if (servers === undefined) say(`${NO_NATS}\n`)
  const overNats = servers && (await startOverNats(context, servers))
  const rounds = { ...roundsOf(context), rows: quick ? QUICK_ROWS : ALL_ROWS }
  const module = pkcs11Module()
  const ownModule = module === undefined ? undefined : { ...embedded, module }
  const temporary = stopAtEnd(module === undefined ? undefined : { ...(await startTemporary()), module })
  const ownModuleOverNats = module === undefined ? undefined : overNats && { ...overNats, module }
  const softHsmInProcess = softHsm?.inProcess
  const targets = { embedded, ownModule, temporary, softHsm, softHsmInProcess, overNats, ownModuleOverNats }
  const rates = await measureRates(load, targets, rounds, say)
  await temporary?.stop()
  await overNats?.stop()
  const full = fullLoad(rates)
  if (ownModule === undefined || full === undefined) return { rates }
  say('half load …\n')
  const halfLoad = await measureHalfLoad(load, ownModule, full, rounds)
  say('signatures over TCP …\n')
  return { rates, halfLoad, network: await measureNetwork(load, join(folder, 'tcp'), ownModule.module, rounds) }
}

const client: Measure = async (context) => {
  const module = pkcs11Module()
  if (module === undefined) {
    context.skip(`${NO_MODULE}: nothing to compare hsmlab/client with.`)
    return {}
  }
  const load = await context.generator()
  const target = { ...(await startEmbedded(context)), module }
  return { client: await measureClient(load, target, context.folder, roundsOf(context)) }
}

const breadth: Measure = async (context) => {
  const { folder, stopAtEnd, say } = context
  const load = await context.generator()
  // FIPS mode has no Ed25519.
  const instance = stopAtEnd(await startInstance(join(folder, 'data'), ['--mode', 'NON_FIPS']))
  const callers = stopAtEnd(await startCallers(load, folder, instance, await startBaseline(context)))
  return { breadth: await measureBreadth(callers, BREADTH_CASES, breadthRounds(context), say) }
}

const withNats =
  (measure: (context: SectionContext, servers: BenchNats) => ReturnType<Measure>): Measure =>
  async (context) => {
    const servers = await natsServers(context)
    if (servers !== undefined) return measure(context, servers)
    context.skip(NO_NATS)
    return {}
  }

const nats = withNats(async (context, servers) => {
  const load = await context.generator()
  const instances = { embedded: await startEmbedded(context), overNats: await startOverNats(context, servers) }
  for (const instance of Object.values(instances)) await load.makeKeys(instance)
  return { distributed: await measureDistributed(load, instances, servers, distributedRounds(context)) }
})

const feed = withNats(async ({ seconds }, { access }) => ({ publish: await measurePublish(access, seconds * 1000) }))

const tls: Measure = async (context) => {
  const { folder, seconds } = context
  const module = pkcs11Module()
  const missing = await missingForTls()
  if (module === undefined || missing !== undefined) {
    context.skip(`${missing === undefined ? NO_MODULE : `This machine lacks ${missing}`}: no TLS handshakes.`)
    return { handshakes: [] }
  }
  const instance = await startWarm(context)
  const softHsm = await startBaseline(context)
  if (softHsm !== undefined) await (await context.generator()).makeKeys(softHsm)
  const places = {
    own: keysInModule({ ...instance, module, env: { HSMLAB_PKCS11_SOCKET: instance.socket } }),
    softHsm: softHsm && keysInModule(softHsm.inProcess),
    engine: await keyOfEngine(join(folder, 'engines'), instance),
    provider: await keyOfProvider(join(folder, 'modules'), instance),
    file: keyInFile,
  }
  if (places.provider === undefined)
    context.say('The cloudhsm provider is not measured: as on AWS, it needs OpenSSL 3.2 or newer.\n')
  return { handshakes: await measureHandshakes(folder, places, { rounds: times(context, ROUNDS), seconds }) }
}

const zones: Measure = async (context) => {
  const load = await context.generator()
  const instance = await startWarm(context)
  return {
    zoneLoss: await measureZoneLoss(load, instance, byChaos('kill-az'), times(context, ZONE_LOSSES)),
    zoneCut: await measureZoneLoss(load, instance, byChaos('cut'), times(context, ZONE_LOSSES)),
  }
}

const kms: Measure = async (context) => ({ kms: await measureKms(await startEmbedded(context), shortRounds(context)) })

const s3: Measure = async (context) => ({
  s3: await measureS3(await startEmbedded(context), join(context.folder, 'bare'), shortRounds(context)),
})

const databases: Measure = async (context) => {
  const rounds = { rounds: times(context, ROUNDS), seconds: context.seconds }
  const rates = await measureDatabases(await startEmbedded(context), rounds)
  if (rates.length === 0) context.skip('pgbench is not installed: no databases.')
  return { databases: rates }
}

const replay: Measure = async (context) => ({ replay: await replaySpeed(await recordEvents(context), context.folder) })

const events: Measure = async (context) => {
  const [sample, { folder, quick }] = [await recordEvents(context), context]
  return {
    listing: await measureListing(sample, join(folder, 'listing'), quick ? 2 : 10),
    resuming: await measureResuming(sample, join(folder, 'resuming'), quick ? EVENTS / 10 : EVENTS),
  }
}

const audit: Measure = async ({ folder, quick }) => ({
  counting: await measureCounting(join(folder, 'counting')),
  story: await measureKeyHistory(join(folder, 'history'), quick ? HISTORY_EVENTS / 10 : HISTORY_EVENTS),
})

const report: Measure = async (context) => {
  const count = context.quick ? REPORT_KEYS.quick : REPORT_KEYS.full
  const [load, rounds] = [await context.generator(), times(context, ROUNDS)]
  return {
    report: await measureReport(load, context.folder, count, rounds),
    growth: await measureGrowth(
      load,
      join(context.folder, 'growth'),
      context.quick ? GROWTH_KEYS.quick : GROWTH_KEYS.full,
      rounds,
    ),
  }
}

const keys: Measure = async ({ generator, folder, quick }) => ({
  manyKeys: await measureManyKeys(await generator(), join(folder, 'data'), quick ? [FEW_KEYS] : MANY_KEYS),
})

const memory: Measure = async ({ generator, folder, quick }) => {
  const count = quick ? MEMORY_KEYS.quick : MEMORY_KEYS.full
  return { memoryPerThousandKeysBytes: await measureKeyMemory(await generator(), join(folder, 'data'), count) }
}

const hsms: Measure = async (context) => {
  const module = pkcs11Module()
  if (module === undefined) context.say(`${NO_MODULE}: the signatures use p11-kit's slower library.\n`)
  const load = await context.generator()
  return { largeCluster: await measureLargeCluster(load, join(context.folder, 'data'), module, roundsOf(context)) }
}

const testing: Measure = async (context) => {
  const counts = { starts: times(context, STARTS), resetKeys: RESET_KEYS }
  return { ownProgram: await measureOwnProgram(await context.generator(), context.folder, counts) }
}

/** The sections, in the order of a run. Each starts its own instances, so its figures do not depend on the sections before it. */
export const SECTIONS = {
  start,
  idle,
  pkcs11,
  client,
  breadth,
  nats,
  feed,
  tls,
  zones,
  kms,
  s3,
  databases,
  replay,
  events,
  audit,
  report,
  keys,
  memory,
  hsms,
  testing,
}

export type Section = keyof typeof SECTIONS
