import { randomUUID } from 'node:crypto'
import { setTimeout as after } from 'node:timers/promises'
import { type BareClient, bareClient } from '@hsmlab/adapter-nats/testing'
import { pkcs11Module } from '@hsmlab/pkcs11-module'
import { type NatsFigures, median, type ProcessorTimes, sumSetbacks, type Upkeep } from './figures.ts'
import type { Load, LoadGenerator, Target } from './load.ts'
import type { BenchNats } from './bench-nats.ts'
import { processorMicros, servicePids } from './processor-time.ts'
import { startServer, stopServer } from './run-tool.ts'
import { HSMLAB, type BenchInstance } from './targets.ts'
import { warmUp } from './warm-up.ts'

/** Both instances hold the load generator's keys. */
export type InstancePair = Readonly<{ embedded: BenchInstance; overNats: BenchInstance }>
type Rounds = Readonly<{ rounds: number; millis: number }>
type TimedResult<A> = Readonly<{ result: A; micros: ProcessorTimes }>
type Round = Readonly<{ bareMicros: number; embedded: TimedResult<Load>; overNats: TimedResult<Load> }>

/** About the size of a frame with one signature. */
const MESSAGE = new Uint8Array(112)
const THREADS = 8
/** Each of the three HSM nodes has its own JIT compiler, and receives only a third of the calls. */
const WARM_UP_CALLS = 30_000
const STEP_MILLIS = 1000
/** A proxy becomes idle two seconds after its last program disconnects. */
const UNTIL_IDLE_MILLIS = 3000
const UPKEEP_MILLIS = 3000
const FRAMES = ['hsmlab.hsm.*.*.frames', 'hsmlab.proxy.*.*.frames']

const roundTrips = async (client: BareClient, subject: string, millis: number): Promise<ReadonlyArray<number>> => {
  const micros: number[] = []
  const end = performance.now() + millis
  for (let begun = performance.now(); begun < end; begun = performance.now()) {
    await client.request(subject, MESSAGE)
    micros.push((performance.now() - begun) * 1000)
  }
  return micros
}

const eachOf = (figure: (name: keyof ProcessorTimes) => number): ProcessorTimes => ({
  embedded: figure('embedded'),
  proxy: figure('proxy'),
  server: figure('server'),
  hsmNodes: figure('hsmNodes'),
})

const timerOf = ({ embedded, overNats }: InstancePair, { serverPid }: BenchNats) => {
  const pids = {
    embedded: [embedded.pid],
    proxy: servicePids(overNats.pid, 'client-proxy'),
    server: serverPid === undefined ? [] : [serverPid],
    hsmNodes: servicePids(overNats.pid, 'hsm-node'),
  }
  return async <A>(work: () => Promise<A>): Promise<TimedResult<A>> => {
    const before = eachOf((name) => processorMicros(pids[name]))
    const result = await work()
    return { result, micros: eachOf((name) => processorMicros(pids[name]) - before[name]) }
  }
}

const perSignature = (rounds: ReadonlyArray<Round>): ProcessorTimes =>
  eachOf((name) =>
    median(
      rounds
        .map((round) => round[name === 'embedded' ? name : 'overNats'])
        .map(({ result, micros }) => micros[name] / result.done),
    ),
  )

const figuresOf = (
  one: ReadonlyArray<Round>,
  many: ReadonlyArray<Round>,
): Omit<NatsFigures, 'withProgram' | 'idle'> => ({
  oneThread: {
    bareMicros: median(one.map(({ bareMicros }) => bareMicros)),
    embeddedMicros: median(one.map(({ embedded }) => embedded.result.p50Micros)),
    overNatsMicros: median(one.map(({ overNats }) => overNats.result.p50Micros)),
    ratio: median(
      one.map(
        ({ bareMicros, embedded, overNats }) => overNats.result.p50Micros / (bareMicros + embedded.result.p50Micros),
      ),
    ),
    processorMicros: perSignature(one),
  },
  eightThreads: {
    embeddedPerSecond: median(many.map(({ embedded }) => embedded.result.perSecond)),
    overNatsPerSecond: median(many.map(({ overNats }) => overNats.result.perSecond)),
    ratio: median(many.map(({ embedded, overNats }) => overNats.result.perSecond / embedded.result.perSecond)),
    processorMicros: perSignature(many),
  },
  ...sumSetbacks([...one, ...many].flatMap(({ embedded, overNats }) => [embedded.result, overNats.result])),
})

/** Compares signatures over NATS with embedded ones and with a bare request to another process, and measures the upkeep of a proxy. */
export const measureDistributed = async (
  load: LoadGenerator,
  instances: InstancePair,
  nats: BenchNats,
  { rounds, millis }: Rounds,
): Promise<NatsFigures> => {
  const module = pkcs11Module()
  const sign = (instance: Target, threads: number, duration: number, perSecond?: number): Promise<Load> =>
    load.run(
      module === undefined ? instance : { ...instance, module },
      'ecdsa',
      'threads',
      threads,
      duration,
      perSecond,
    )
  const subject = `hsmlab.bench.${randomUUID()}`
  const args = [HSMLAB, 'bench', '--echo', subject, ...nats.args]
  const { child } = await startServer(process.execPath, args, nats.variables, (output) => output !== '')
  const client = await bareClient(nats.access).catch(async (error: unknown) => {
    await stopServer(child)
    throw error
  })
  const timed = timerOf(instances, nats)

  const measure = async (threads: number): Promise<ReadonlyArray<Round>> => {
    for (const instance of [instances.embedded, instances.overNats]) {
      await warmUp(async (step) => (await sign(instance, threads, step)).perSecond, WARM_UP_CALLS)
    }
    const done: Round[] = []
    while (done.length < rounds) {
      const bareMicros = threads === 1 ? median(await roundTrips(client, subject, millis)) : Number.NaN
      const embedded = await timed(() => sign(instances.embedded, threads, millis))
      done.push({ bareMicros, embedded, overNats: await timed(() => sign(instances.overNats, threads, millis)) })
    }
    return done
  }
  /** Frames are counted afterwards, because an extra subscriber adds load to the server. */
  const upkeep = async (): Promise<Upkeep> => {
    const { micros } = await timed(() => after(UPKEEP_MILLIS))
    const counted = client.count(FRAMES)
    await after(UPKEEP_MILLIS)
    const seconds = UPKEEP_MILLIS / 1000
    return { framesPerSecond: counted() / seconds, processorMicrosPerSecond: eachOf((name) => micros[name] / seconds) }
  }

  try {
    const many = await measure(THREADS)
    await warmUp(async (step) => ((await roundTrips(client, subject, step)).length * 1000) / step, WARM_UP_CALLS)
    const one = await measure(1)
    const [withProgram] = await Promise.all([
      after(STEP_MILLIS).then(upkeep),
      sign(instances.overNats, 1, 2 * (UPKEEP_MILLIS + STEP_MILLIS), 1),
    ])
    await after(UNTIL_IDLE_MILLIS)
    return { ...figuresOf(one, many), withProgram, idle: await upkeep() }
  } finally {
    await client.close()
    await stopServer(child)
  }
}
