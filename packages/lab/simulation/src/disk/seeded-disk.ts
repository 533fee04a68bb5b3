import * as E from 'fp-ts/lib/Either.js'
import type { Disk, KeyValueStore, Nvram, StoreEntry, StoreFailure } from '@hsmlab/ports'
import type { OrderedBytes } from '@hsmlab/ports/memory'
import { type Chance, chanceOf } from './chance.ts'
import { applyBatch, copyOf, newStoreImage, type StoreImage } from './store-image.ts'
import { EVERYTHING, flipBit, loseRun } from './tamper.ts'

/** Chance of each fault per operation, from 0 to 1. */
export type DiskFaults = Readonly<{
  /**
   * A batch fails because the disk is temporarily full. As with LevelDB, the store acknowledges later batches and returns them in reads,
   * but loses them when it is reopened.
   */
  full: number
  /** The sync of a batch fails, and so do all later batches. The batch may still be on the disk when the store is reopened. */
  error: number
  /** A batch is acknowledged, but stays in the cache until a later sync. */
  syncLie: number
  /** A write to the cell is acknowledged, but stays in the cache until the next write. */
  cellSyncLie: number
  /** The cell cannot be written. */
  cellError: number
  /** One bit of one stored value flips before it is read. */
  rot: number
}>

/** The faults that make a write fail. */
export const WRITE_FAILURES = ['full', 'error', 'cellError'] as const
export type WriteFailure = (typeof WRITE_FAILURES)[number]

export type DiskStep = 'open' | 'read' | 'write' | 'sync' | 'cell'

export type SeededDiskOptions = Readonly<{
  /** Numbers in [0, 1). Each disk has its own stream, so that other faults do not change it. */
  random: () => number
  faults?: Partial<DiskFaults>
  /** Simulates the latency of a disk operation. Default: no latency. */
  wait?: (step: DiskStep) => Promise<void>
}>

/** The whole content of a disk. */
export type DiskImage = Readonly<{ storeImage: StoreImage | undefined; cell: Uint8Array | undefined }>

/** Number of faults by name. */
export type FaultCounts = Readonly<Record<string, number>>

/** A disk that fails at random and on command. The same random numbers give the same faults. */
export interface SeededDisk extends Disk {
  /** Changes the given fault probabilities. */
  readonly setFaults: (faults: Partial<DiskFaults>) => void
  /** Injects this fault into the next write of a batch or of the cell. Returns a function that withdraws it. */
  readonly failNext: (fault: WriteFailure | 'syncLie' | 'cellSyncLie') => () => void
  /** Kills the process. The cache is written to the disk, and in-flight operations never complete. */
  readonly killProcess: () => void
  /** Cuts the power. A random part of the cache is written to the disk, and in-flight operations never complete. */
  readonly losePower: () => void
  /** Flips one bit of a stored key or value. Returns false if the store is empty. */
  readonly rot: (where?: 'key' | 'value') => boolean
  /** Deletes entries in the middle, as a flipped bit in LevelDB's log does. Returns false if there are too few entries. */
  readonly loseMiddle: () => boolean
  readonly deleteStore: () => void
  readonly emptyStore: () => void
  readonly image: () => DiskImage
  /** All entries of the store. Callers must not retain or modify them. */
  readonly stored: () => ReadonlyArray<StoreEntry>
  /** Restores an older copy, or a part of it. The disk must not be open. */
  readonly restore: (image: DiskImage, what?: 'store' | 'cell' | 'both') => void
  readonly faultCounts: () => FaultCounts
}

const NO_FAULTS: DiskFaults = { full: 0, error: 0, syncLie: 0, cellSyncLie: 0, cellError: 0, rot: 0 }

const unavailable: E.Either<StoreFailure, never> = E.left({ _tag: 'StoreUnavailable' })
const RUN_LENGTH = 64

type StoreResult<Result> = E.Either<StoreFailure, Result>

/** Never resolves, because the calling process is dead. */
const never = <Result>(): Promise<Result> => new Promise(() => undefined)

const atOnce = (): Promise<void> => Promise.resolve()

type Machine = {
  readonly chance: Chance
  readonly count: (fault: string) => void
  /** Whether the fault occurs now, either injected or at random. */
  readonly strikes: (fault: keyof DiskFaults) => boolean
  readonly wait: (step: DiskStep) => Promise<void>
  process: number
  storeImage: StoreImage | undefined
  cell: Uint8Array | undefined
  cachedCell: Uint8Array | undefined
  isOpen: boolean
}

/** Opens the store once. `view` has the entries that the process sees, including those that will be lost. */
const openHandle = (machine: Machine, storeImage: StoreImage): KeyValueStore => {
  const { process } = machine
  const view = storeImage.contents()
  let condition: 'sound' | 'lying' | 'broken' | 'closed' = 'sound'

  const refused = (): boolean => condition === 'broken' || condition === 'closed'

  const writeAndSync = async (given: Parameters<StoreImage['cache']>[0]): Promise<StoreResult<void>> => {
    await machine.wait('write')
    if (machine.process !== process) return await never()
    if (refused()) return unavailable
    if (condition !== 'lying' && machine.strikes('full')) {
      condition = 'lying'
      return E.left({ _tag: 'StoreFull' })
    }
    const batch = copyOf(given)
    applyBatch(view, batch)
    if (condition === 'lying') {
      machine.count('lie')
      return E.right(undefined)
    }
    storeImage.cache(batch)
    if (machine.strikes('error')) {
      condition = 'broken'
      if (machine.chance.happens(0.5)) storeImage.sync()
      else storeImage.losePower(0)
      return unavailable
    }
    await machine.wait('sync')
    if (machine.process !== process) return await never()
    if (!machine.strikes('syncLie')) storeImage.sync()
    return E.right(undefined)
  }

  const read = async <Result>(look: (bytes: OrderedBytes) => Result): Promise<StoreResult<Result>> => {
    await machine.wait('read')
    if (machine.process !== process) return await never()
    if (condition === 'closed') return unavailable
    if (machine.strikes('rot')) flipBit(view, machine.chance, 'value')
    return E.right(look(view))
  }

  return {
    batch: writeAndSync,
    get: (key) => read((bytes) => bytes.get(key)),
    iterate: (range, visit) =>
      read((bytes) => {
        const entries = bytes.range(range)
        for (let start = 0; start < entries.length; start += RUN_LENGTH) {
          if (visit(entries.slice(start, start + RUN_LENGTH)) === false) return
        }
      }),
    close: async () => {
      if (machine.process !== process) return await never()
      if (condition === 'closed') return E.right(undefined)
      condition = 'closed'
      machine.isOpen = false
      return E.right(undefined)
    },
  }
}

const cellOf = (machine: Machine): Nvram => ({
  read: async () => {
    const { process } = machine
    await machine.wait('cell')
    if (machine.process !== process) return await never()
    return E.right((machine.cachedCell ?? machine.cell)?.slice())
  },
  write: async (cell) => {
    const { process } = machine
    if (machine.strikes('cellError')) return unavailable
    machine.cachedCell = cell.slice()
    await machine.wait('cell')
    if (machine.process !== process) return await never()
    if (machine.strikes('cellSyncLie')) return E.right(undefined)
    machine.cell = machine.cachedCell
    machine.cachedCell = undefined
    return E.right(undefined)
  },
})

/** The disk of a simulated machine. Without faults, it satisfies the contract of `Disk`. */
export const seededDisk = ({ random, faults: initial = {}, wait = atOnce }: SeededDiskOptions): SeededDisk => {
  let faults: DiskFaults = { ...NO_FAULTS, ...initial }
  const ordered = new Set<keyof DiskFaults>()
  const counts = new Map<string, number>()
  const chance = chanceOf(random)
  const count = (fault: string): void => void counts.set(fault, (counts.get(fault) ?? 0) + 1)

  const machine: Machine = {
    chance,
    count,
    strikes: (fault) => {
      const strikes = ordered.delete(fault) || chance.happens(faults[fault])
      if (strikes) count(fault)
      return strikes
    },
    wait,
    process: 0,
    storeImage: undefined,
    cell: undefined,
    cachedCell: undefined,
    isOpen: false,
  }

  /** Releases the lock and discards the view of a dead process. */
  const endProcess = (): void => {
    machine.process += 1
    machine.isOpen = false
  }
  const settleCell = (reached: boolean): void => {
    if (reached) machine.cell = machine.cachedCell ?? machine.cell
    machine.cachedCell = undefined
  }
  const tampered = (change: (bytes: OrderedBytes) => boolean): boolean => {
    let changed = false
    machine.storeImage?.tamper((bytes) => {
      changed = change(bytes)
    })
    return changed
  }

  const open = async (create: boolean): Promise<StoreResult<KeyValueStore>> => {
    const { process } = machine
    await machine.wait('open')
    if (machine.process !== process) return await never()
    if (machine.isOpen) return E.left({ _tag: 'StoreLocked' })
    if (machine.storeImage === undefined && !create) return E.left({ _tag: 'StoreMissing' })
    machine.storeImage ??= newStoreImage()
    machine.isOpen = true
    return E.right(openHandle(machine, machine.storeImage))
  }

  return {
    open,
    nvram: cellOf(machine),
    setFaults: (changed) => {
      faults = { ...faults, ...changed }
    },
    failNext: (fault) => {
      ordered.add(fault)
      return () => void ordered.delete(fault)
    },
    killProcess: () => {
      endProcess()
      machine.storeImage?.sync()
      settleCell(true)
      count('killProcess')
    },
    losePower: () => {
      endProcess()
      const cached = machine.storeImage?.cachedBatches() ?? 0
      machine.storeImage?.losePower(chance.below(cached + 1))
      settleCell(machine.cachedCell !== undefined && chance.happens(0.5))
      count('losePower')
    },
    rot: (where = 'value') => tampered((bytes) => flipBit(bytes, chance, where)),
    loseMiddle: () => tampered((bytes) => loseRun(bytes, chance)),
    deleteStore: () => {
      machine.storeImage = undefined
    },
    emptyStore: () => {
      machine.storeImage = newStoreImage()
    },
    stored: () => machine.storeImage?.contents().range(EVERYTHING) ?? [],
    image: () => ({ storeImage: machine.storeImage?.copy(), cell: (machine.cachedCell ?? machine.cell)?.slice() }),
    restore: (image, what = 'both') => {
      if (what !== 'cell') machine.storeImage = image.storeImage?.copy()
      if (what === 'store') return
      machine.cell = image.cell?.slice()
      machine.cachedCell = undefined
    },
    faultCounts: () => Object.fromEntries(counts),
  }
}
