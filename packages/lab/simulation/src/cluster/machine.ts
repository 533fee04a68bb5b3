import { type HsmSettings, type HsmNode, passwordCache, startHsmNode } from '@hsmlab/hsm-node'
import type { X25519KeyPair } from '@hsmlab/crypto'
import type { AvailabilityZone, HsmId } from '@hsmlab/domain'
import { type DeviceHome, type DeviceStorage, sleep } from '@hsmlab/ports'
import { simulatedHardware } from '../certificates/simulated-certificates.ts'
import { type DiskFaults, type DiskImage, type DiskStep, type SeededDisk, seededDisk } from '../disk/seeded-disk.ts'
import { rngFrom, numbersFrom } from '../random/rng.ts'
import { type Between, nothingBetween } from './between.ts'
import { mortalStorage, type Process, startProcess } from './process.ts'
import type { World } from './world.ts'

/** Shortest and longest time of a disk operation, in milliseconds. */
const DISK_MILLIS: Readonly<Record<DiskStep, readonly [number, number]>> = {
  open: [0.5, 2],
  read: [0.05, 0.3],
  write: [0.05, 0.3],
  sync: [0.2, 2],
  cell: [0.2, 1],
}

type Device = Readonly<{ log: SeededDisk; deviceKey: SeededDisk }>

/** Content of a machine's disks, by HSM. */
export type MachineImage = ReadonlyMap<string, Readonly<{ log: DiskImage; deviceKey: DiskImage }>>

/**
 * - `gone`: all files are lost, including device keys.
 * - `emptied`, `deleted`: the stores are emptied or deleted.
 * - `rotten`: one bit is flipped.
 * - `holed`: entries are missing in the middle.
 * - `rolled-back`: the stores are reset to the start of the history.
 */
export type Damage = 'gone' | 'emptied' | 'deleted' | 'rotten' | 'holed' | 'rolled-back'

/** Returns false if there was nothing to damage. */
const damageDisk = (disk: SeededDisk, how: Damage, older: DiskImage | undefined): boolean => {
  switch (how) {
    case 'gone':
      return true
    case 'emptied':
      disk.emptyStore()
      return true
    case 'deleted':
      disk.deleteStore()
      return true
    case 'rotten':
      return disk.rot()
    case 'holed':
      return disk.loseMiddle()
    case 'rolled-back':
      if (older !== undefined) disk.restore(older, 'store')
      return older !== undefined
  }
}

/** The configuration of a machine. */
export type MachineOptions = Readonly<{
  zone: AvailabilityZone
  hsmNodeKey: X25519KeyPair
  /** Raw X25519 public key of the controller. */
  controllerKey: Uint8Array
  settings: HsmSettings
  /** Adds faults to the log disks, for tests that break them on purpose. */
  brokenDisk?: Partial<DiskFaults>
  between?: Between | undefined
}>

/** The machine of one Availability Zone, with its hsm-node and the disks of its HSMs. */
export interface Machine {
  readonly zone: AvailabilityZone
  readonly hsmNode: () => HsmNode | undefined
  /** Boots a stopped machine. `hsmNode` is defined once it has booted. */
  readonly start: () => void
  /** Kills the process. The machine's disk cache survives. */
  readonly killProcess: () => void
  readonly losePower: () => void
  /** Pauses the process, and returns a function that resumes it. A process that dies in between stays dead. */
  readonly pause: () => () => void
  /** Cuts the power and damages the log disks of the HSMs. Returns false if there was nothing to damage. */
  readonly damage: (how: Damage) => boolean
  readonly image: () => MachineImage
  /** Saves a copy of the disks for a later rollback. */
  readonly remember: () => void
  /** Writes an image to the disks of a machine that has never run. */
  readonly restore: (image: MachineImage) => void
  /** The log disks, by HSM. */
  readonly disks: () => ReadonlyMap<string, SeededDisk>
  /** The last known durable length of each log. */
  readonly durableHeads: () => ReadonlyMap<string, number>
  /** Moves the wall clock by a positive or negative number of microseconds. */
  readonly shiftWall: (micros: number) => void
  /** Stops the wall clock, and returns a function that restarts it. The clock does not catch up afterwards. */
  readonly freezeWall: () => () => void
  /** Slows the disks down by this factor. 1 is normal speed. */
  readonly setDiskSlowness: (factor: number) => void
}

/** The manufacturer's keys, shared by all HSMs. */
const BACKUP_AUTHORITIES = { manufacturerKey: new Uint8Array(32).fill(1), awsKey: new Uint8Array(32).fill(2) }

export const newMachine = (world: World, options: MachineOptions): Machine => {
  const { zone } = options
  const devices = new Map<string, Device>()
  const heads = new Map<string, number>()
  /** Like `heads`, but with the last known length for an HSM that stopped by itself. */
  const reached = new Map<string, number>()
  let remembered: Readonly<{ image: MachineImage; heads: ReadonlyMap<string, number> }> | undefined
  let slowness = 1
  let wallShift = 0
  let frozenAt: number | undefined
  const shift = (): number => (frozenAt === undefined ? wallShift : frozenAt - world.clock.wallMicros())
  let incarnation = 0
  let process: Process | undefined
  let hsmNode: HsmNode | undefined

  const newDisk = (name: string, faults: Partial<DiskFaults>): SeededDisk => {
    const rng = rngFrom(`${world.seed}/disk/${name}/time`)
    const wait = (step: DiskStep): Promise<void> =>
      sleep(world.clock, slowness * rng.between(DISK_MILLIS[step][0], DISK_MILLIS[step][1]))
    return seededDisk({ random: numbersFrom(`${world.seed}/disk/${name}`), faults, wait })
  }
  const deviceOf = (name: string): Device =>
    devices.getOrInsertComputed(name, () => ({
      log: newDisk(`${name}/log`, options.brokenDisk ?? {}),
      deviceKey: newDisk(`${name}/key`, {}),
    }))
  const homeOf = (name: string): DeviceHome => {
    const { log, deviceKey } = deviceOf(name)
    return { disk: log, deviceKey: deviceKey.nvram }
  }
  const storage: DeviceStorage = {
    list: () => Promise.resolve([...devices.keys()]),
    home: homeOf,
    remove: (name) => Promise.resolve(void devices.delete(name)),
  }

  const boot = async (running: Process): Promise<void> => {
    const { bus, clock, random, engine, logger, isAlive } = running
    const between = (options.between ?? nothingBetween).hsmNode(
      zone,
      {
        bus,
        clock,
        random,
        engine,
        logger,
        certificates: world.certificates,
        hardware: simulatedHardware,
        settings: options.settings,
        backupAuthorities: BACKUP_AUTHORITIES,
        passwordCache: passwordCache(engine),
      },
      mortalStorage(storage, running),
    )
    const started = await startHsmNode(between.env, {
      ...between.options,
      availabilityZone: zone,
      hsmNodeKey: options.hsmNodeKey,
      controllerKey: options.controllerKey,
    })
    if (isAlive()) hsmNode = started
  }

  const noteHeads = (): void => {
    for (const hsmId of hsmNode?.hsmIds() ?? []) {
      const hsm = hsmNode?.hsm(hsmId)
      const head = hsm?.store.durableHead().revision
      if (head !== undefined) reached.set(hsmId, head)
      // The log length of an HSM that stopped by itself is not visible.
      heads.set(hsmId, head ?? Infinity)
    }
  }

  const die = (stop: (disk: SeededDisk) => void): void => {
    noteHeads()
    process?.kill()
    process = undefined
    hsmNode = undefined
    for (const { log, deviceKey } of devices.values()) {
      stop(log)
      stop(deviceKey)
    }
  }

  const image = (): MachineImage =>
    new Map(
      [...devices].map(([name, { log, deviceKey }]) => [name, { log: log.image(), deviceKey: deviceKey.image() }]),
    )

  return {
    zone,
    hsmNode: () => hsmNode,
    start: () => {
      if (process !== undefined) return
      incarnation += 1
      // This name seeds the random numbers of the process, so changing it changes every history.
      process = startProcess(world, `rack ${zone}`, zone, { incarnation, wallShiftMicros: shift })
      void boot(process)
    },
    killProcess: () => die((disk) => disk.killProcess()),
    losePower: () => die((disk) => disk.losePower()),
    pause: () => process?.pause() ?? (() => undefined),
    damage: (how) => {
      die((disk) => disk.losePower())
      if (how === 'gone') devices.clear()
      let isDamaged = devices.size > 0 || how === 'gone'
      for (const [name, { log }] of devices) {
        const hasGrown = (reached.get(name) ?? 0) > (remembered?.heads.get(name) ?? Infinity)
        const older = hasGrown ? remembered?.image.get(name)?.log : undefined
        isDamaged = damageDisk(log, how, older) && isDamaged
      }
      return isDamaged
    },
    image,
    remember: () => {
      // In-flight records may already be on the disk.
      const head = (hsmId: HsmId): number => hsmNode?.hsm(hsmId)?.store.speculativeHead().revision ?? Infinity
      remembered = { image: image(), heads: new Map(hsmNode?.hsmIds().map((hsmId) => [hsmId, head(hsmId)])) }
    },
    restore: (image) => {
      for (const [name, { log, deviceKey }] of image) {
        const device = deviceOf(name)
        device.log.restore(log)
        device.deviceKey.restore(deviceKey)
      }
    },
    disks: () => new Map([...devices].map(([name, { log }]) => [name, log])),
    durableHeads: () => {
      noteHeads()
      return new Map(heads)
    },
    shiftWall: (micros) => {
      wallShift += micros
    },
    freezeWall: () => {
      frozenAt ??= world.clock.wallMicros() + wallShift
      return () => {
        wallShift = shift()
        frozenAt = undefined
      }
    },
    setDiskSlowness: (factor) => {
      slowness = factor
    },
  }
}
