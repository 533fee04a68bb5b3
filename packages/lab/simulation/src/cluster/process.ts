import type { CryptoEngine } from '@hsmlab/crypto'
import type { Clock, DeviceStorage, Disk, KeyValueStore, Logger, Nvram, Random } from '@hsmlab/ports'
import * as E from 'fp-ts/lib/Either.js'
import type { Zone } from '../bus/network.ts'
import type { Endpoint } from '../bus/seeded-bus.ts'
import { randomOf, type World } from './world.ts'

/** The ports of one process. They stop working when the process dies. */
export type Process = Readonly<{
  bus: Endpoint
  clock: Clock
  random: Random
  engine: CryptoEngine
  logger: Logger
  isAlive: () => boolean
  /** Pauses the process as SIGSTOP does. Returns a function that resumes it as SIGCONT does. */
  pause: () => () => void
  /** Resolves when the process is not paused. */
  awake: () => Promise<void>
  /** Kills the process as SIGKILL does: it gets no more timers, messages or replies. */
  kill: () => void
}>

export type ProcessOptions = Readonly<{
  /** Counts the starts of the process. Each start has its own random numbers. */
  incarnation: number
  /** The offset of the process's wall clock, in microseconds. */
  wallShiftMicros: () => number
}>

export const startProcess = (world: World, name: string, zone: Zone, options: ProcessOptions): Process => {
  const bus = world.bus.join(name, zone)
  const random = randomOf(world, `${name}/${options.incarnation}`)
  const startedAt = world.clock.monotonicMillis()
  let alive = true
  return {
    bus,
    random,
    engine: world.engine(random),
    logger: world.logger.with({ process: name }),
    clock: {
      wallMicros: () => world.clock.wallMicros() + options.wallShiftMicros(),
      monotonicMillis: () => world.clock.monotonicMillis() - startedAt,
      after: (delayMillis, run) =>
        world.clock.after(delayMillis, () =>
          bus.happen(() => {
            if (alive) run()
          }),
        ),
    },
    isAlive: () => alive,
    pause: bus.pause,
    awake: () => new Promise((resolve) => bus.happen(resolve)),
    kill: () => {
      alive = false
      bus.die()
    },
  }
}

const never = <Result>(): Promise<Result> => new Promise(() => undefined)

type Mortal = Pick<Process, 'isAlive' | 'awake'>

/** Runs `task` for a process. The task is deferred while the process is paused, and never resolves if the process is dead. */
const mortal =
  ({ isAlive, awake }: Mortal) =>
  async <Failure, Result>(task: () => Promise<E.Either<Failure, Result>>): Promise<E.Either<Failure, Result>> => {
    if (!isAlive()) return await never()
    const result = await task()
    await awake()
    return isAlive() ? result : await never()
  }

const mortalCell = (cell: Nvram, process: Mortal): Nvram => {
  const guard = mortal(process)
  return { read: () => guard(() => cell.read()), write: (bytes) => guard(() => cell.write(bytes)) }
}

const mortalStore = (store: KeyValueStore, process: Mortal): KeyValueStore => {
  const guard = mortal(process)
  return {
    batch: (operations) => guard(() => store.batch(operations)),
    get: (key) => guard(() => store.get(key)),
    iterate: (range, visit) => guard(() => store.iterate(range, visit)),
    close: () => guard(() => store.close()),
  }
}

/** The disk of one process. After the process dies, its calls have no effect. */
export const mortalDisk = (disk: Disk, process: Mortal): Disk => ({
  open: async (create) =>
    E.map((store: KeyValueStore) => mortalStore(store, process))(await mortal(process)(() => disk.open(create))),
  nvram: mortalCell(disk.nvram, process),
})

/** The disks of one process on a machine. After the process dies, its calls have no effect. */
export const mortalStorage = (storage: DeviceStorage, process: Mortal): DeviceStorage => ({
  list: async () => (process.isAlive() ? await storage.list() : await never()),
  home: (name) => {
    const { disk, deviceKey } = storage.home(name)
    return { disk: mortalDisk(disk, process), deviceKey: mortalCell(deviceKey, process) }
  },
  remove: async (name) => (process.isAlive() ? await storage.remove(name) : await never()),
})
