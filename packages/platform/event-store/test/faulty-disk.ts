import * as E from 'fp-ts/lib/Either.js'
import type { Disk, KeyValueStore, StoreFailure, StoreOperation } from '@hsmlab/ports'

type Write = Readonly<{ what: 'batch' | 'cell'; operations: ReadonlyArray<StoreOperation> }>

/** Called before each write. A returned failure replaces the write's result, and a promise delays the write. */
export type Interference = (write: Write) => StoreFailure | undefined | Promise<StoreFailure | undefined>

/** Wraps `disk` so that its writes can be failed or delayed. */
export const interfering = (disk: Disk, interfere: Interference): Disk => {
  const store = (inner: KeyValueStore): KeyValueStore => ({
    ...inner,
    batch: async (operations) => {
      const failure = await interfere({ what: 'batch', operations })
      return failure === undefined ? await inner.batch(operations) : E.left(failure)
    },
  })
  return {
    open: async (create) => {
      const opened = await disk.open(create)
      return E.isLeft(opened) ? opened : E.right(store(opened.right))
    },
    nvram: {
      read: disk.nvram.read,
      write: async (cell) => {
        const failure = await interfere({ what: 'cell', operations: [] })
        return failure === undefined ? await disk.nvram.write(cell) : E.left(failure)
      },
    },
  }
}

export type DiskCall = 'open' | 'get' | 'iterate' | 'batch' | 'close' | 'readCell' | 'writeCell'

export const IO_ERROR: StoreFailure = { _tag: 'StoreUnavailable', cause: 'EIO' }

/** Wraps `disk` so that any call can be failed. A failed call has no effect, except that `close` still releases the lock. */
export const failing = (disk: Disk, failureOf: (call: DiskCall) => StoreFailure | undefined): Disk => {
  const unlessFailed = async <A>(
    call: DiskCall,
    run: () => Promise<E.Either<StoreFailure, A>>,
  ): Promise<E.Either<StoreFailure, A>> => {
    const failure = failureOf(call)
    return failure === undefined ? run() : E.left(failure)
  }
  const store = (inner: KeyValueStore): KeyValueStore => ({
    get: (key) => unlessFailed('get', () => inner.get(key)),
    iterate: (range, visit) => unlessFailed('iterate', () => inner.iterate(range, visit)),
    batch: (operations) => unlessFailed('batch', () => inner.batch(operations)),
    close: async () => {
      const closed = await inner.close()
      return unlessFailed('close', async () => closed)
    },
  })
  return {
    open: async (create) => E.map(store)(await unlessFailed('open', () => disk.open(create))),
    nvram: {
      read: () => unlessFailed('readCell', () => disk.nvram.read()),
      write: (cell) => unlessFailed('writeCell', () => disk.nvram.write(cell)),
    },
  }
}

type FailedRun<Result> = Readonly<{ failed: DiskCall; result: Result; disk: Disk }>

/** Calls `run` once for each of its calls to a new disk, and fails that call with `IO_ERROR`. */
export const withEachFailure = async <Result>(
  newDisk: () => Disk | Promise<Disk>,
  run: (disk: Disk) => Promise<Result>,
): Promise<ReadonlyArray<FailedRun<Result>>> => {
  const runs: Array<FailedRun<Result>> = []
  for (;;) {
    const [disk, calls] = [await newDisk(), [] as DiskCall[]]
    const position = runs.length
    const result = await run(failing(disk, (call) => (calls.push(call) === position + 1 ? IO_ERROR : undefined)))
    const failed = calls[position]
    if (failed === undefined) return runs
    runs.push({ failed, result, disk })
  }
}

/** A promise that stays pending until `release` is called. */
export const gate = () => {
  let release = (): void => undefined
  const opened = new Promise<undefined>((resolve) => {
    release = () => resolve(undefined)
  })
  return { opened, release: () => release() }
}
