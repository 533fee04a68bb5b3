import { setImmediate as nextTurn } from 'node:timers/promises'
import * as E from 'fp-ts/lib/Either.js'
import { tryAsync } from '@hsmlab/base'
import type { Disk, KeyValueStore, StoreEntry, StoreFailure, StoreOperation } from '@hsmlab/ports'
import { storeFailure } from './failure.ts'
import { readImage, removeLogFiles, writeImage } from './image-files.ts'
import { levelDisk } from './level-disk.ts'
import { applyBatch, emptyImage, growthOf, type LogImage } from './log-image.ts'

type Result<A> = Promise<E.Either<StoreFailure, A>>

/** Ensures that memory has room for this many more bytes, if need be by moving the logs to the disk. */
export type MakeRoom = (bytes: number) => Result<void>

/** The open store. It gets a LevelDB when its log moves. */
type Handle = { isOpen: boolean; level?: KeyValueStore }

/** A long read gives other work a turn after this many entries or bytes. */
const RUN_ENTRIES = 1000
const RUN_BYTES = 1 << 19

const visitInRuns = async (
  entries: ReadonlyArray<StoreEntry>,
  visit: (run: ReadonlyArray<StoreEntry>) => boolean | void,
): Promise<void> => {
  let [from, bytes] = [0, 0]
  for (const [at, { value }] of entries.entries()) {
    bytes += value.length
    if (at + 1 < entries.length && at + 1 - from < RUN_ENTRIES && bytes < RUN_BYTES) continue
    if (from > 0) await nextTurn()
    if (visit(entries.slice(from, at + 1)) === false) return
    from = at + 1
    bytes = 0
  }
}

/**
 * One log that is either in memory or in the LevelDB of its folder, never in both. It can move to the disk while its store is open. Calls
 * wait during a move, and a move that fails leaves the log where it was, so the owner of the store notices nothing.
 */
export class MovableLog {
  readonly #directory: string
  readonly #level: Disk
  readonly #makeRoom: MakeRoom
  #image: LogImage | undefined
  #handle: Handle | undefined
  #moving: Promise<unknown> | undefined

  /** Without an image, the log is on the disk. */
  constructor(directory: string, image: LogImage | undefined, makeRoom: MakeRoom) {
    this.#directory = directory
    this.#level = levelDisk(directory)
    this.#image = image
    this.#makeRoom = makeRoom
  }

  readonly disk: Disk = {
    open: (create) =>
      this.#either(
        (image) => this.#open(image, create),
        () => this.#level.open(create),
      ),
    nvram: {
      read: () =>
        this.#either(
          ({ cell }) => E.right(cell?.slice()),
          () => this.#level.nvram.read(),
        ),
      write: (cell) => {
        const copy = new Uint8Array(cell)
        return this.#either(
          (image) => E.right(void (image.cell = copy)),
          () => this.#level.nvram.write(copy),
        )
      },
    },
  }

  /** The live content. `undefined`: the log is on the disk. */
  image(): LogImage | undefined {
    return this.#image
  }

  isMoving(): boolean {
    return this.#moving !== undefined
  }

  /** Resolves when no move is in progress. */
  async idle(): Promise<void> {
    while (this.#moving !== undefined) await this.#moving
  }

  /** Forgets the content in memory. The store must be closed, and can be created again. */
  async clear(): Promise<void> {
    await this.idle()
    if (this.#image !== undefined) this.#image = emptyImage()
  }

  moveToDisk(): Result<void> {
    return this.#move(async () => {
      if (this.#image === undefined) return E.right(undefined)
      // An earlier attempt may have left files.
      await removeLogFiles(this.#directory)
      const store = await writeImage(this.#image, this.#level)
      if (E.isLeft(store)) return removeLogFiles(this.#directory).then(() => store)
      this.#image = undefined
      if (store.right === undefined) return E.right(undefined)
      if (this.#handle === undefined) return store.right.close()
      this.#handle.level = store.right
      return E.right(undefined)
    })
  }

  /** Call this before the first use of `disk`. The log stays on the disk if it is damaged, or larger than the bytes that are `free`. */
  moveToMemory(free: () => number): Result<void> {
    return this.#move(async () => {
      const image = await readImage(this.#directory, this.#level, free())
      if (image === undefined || image.bytes > free()) return E.right(undefined)
      this.#image = image
      return E.right(await removeLogFiles(this.#directory))
    })
  }

  #move(work: () => Result<void>): Result<void> {
    const before = this.#moving
    const moved: Result<void> = Promise.resolve(before)
      .then(work)
      .catch((cause: unknown) => E.left(storeFailure(cause)))
      .finally(() => {
        if (this.#moving === moved) this.#moving = undefined
      })
    this.#moving = moved
    return moved
  }

  async #either<A>(
    inMemory: (image: LogImage) => E.Either<StoreFailure, A> | Result<A>,
    onDisk: () => Result<A>,
  ): Result<A> {
    while (this.#moving !== undefined) await this.#moving
    return this.#image === undefined ? onDisk() : inMemory(this.#image)
  }

  #open(image: LogImage, create: boolean): E.Either<StoreFailure, KeyValueStore> {
    if (this.#handle !== undefined) return E.left({ _tag: 'StoreLocked' })
    if (image.entries === undefined && !create) return E.left({ _tag: 'StoreMissing' })
    applyBatch(image, [])
    const handle: Handle = { isOpen: true }
    this.#handle = handle
    const closed = E.left({ _tag: 'StoreUnavailable' } as const)
    const call = <A>(
      inMemory: (image: LogImage) => A | Promise<A>,
      onDisk: (store: KeyValueStore) => Result<A>,
    ): Result<A> =>
      this.#either(
        (live) => (handle.isOpen ? tryAsync(async () => inMemory(live), storeFailure) : closed),
        async () => (handle.level === undefined ? closed : onDisk(handle.level)),
      )
    const write = (operations: ReadonlyArray<StoreOperation>) =>
      call(
        (live) => applyBatch(live, operations),
        (store) => store.batch(operations),
      )
    return E.right({
      batch: async (operations) => {
        const room = this.#image === undefined ? E.right(undefined) : await this.#makeRoom(growthOf(operations))
        return E.isLeft(room) ? room : write(operations)
      },
      get: (key) =>
        call(
          ({ entries }) => entries?.get(key),
          (store) => store.get(key),
        ),
      iterate: (range, visit) =>
        call(
          ({ entries }) => visitInRuns(entries?.range(range) ?? [], visit),
          (store) => store.iterate(range, visit),
        ),
      close: () =>
        this.#either(
          () => {
            if (handle.isOpen) this.#handle = undefined
            return E.right(void (handle.isOpen = false))
          },
          async () => handle.level?.close() ?? E.right(undefined),
        ),
    })
  }
}
