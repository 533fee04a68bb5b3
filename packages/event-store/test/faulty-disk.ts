import * as E from 'fp-ts/lib/Either.js'
import type { Disk, KeyValueStore, StoreFailure, StoreOperation } from '@hsmlab/ports'

type Write = Readonly<{ what: 'batch' | 'cell'; operations: ReadonlyArray<StoreOperation> }>

/** Called before each write. A returned failure replaces the write's result, and a promise delays the write. */
export type Interference = (write: Write) => StoreFailure | undefined | Promise<StoreFailure | undefined>

/** Wraps `disk` so that its writes can be failed or delayed. */
export const interfering = (disk: Disk, interfere: Interference): Disk => {
  const store = (inner: KeyValueStore): KeyValueStore => ({
    ...inner,
    batch: (operations) => async () => {
      const failure = await interfere({ what: 'batch', operations })
      return failure === undefined ? await inner.batch(operations)() : E.left(failure)
    },
  })
  return {
    open: (create) => async () => {
      const opened = await disk.open(create)()
      return E.isLeft(opened) ? opened : E.right(store(opened.right))
    },
    nvram: {
      read: disk.nvram.read,
      write: (cell) => async () => {
        const failure = await interfere({ what: 'cell', operations: [] })
        return failure === undefined ? await disk.nvram.write(cell)() : E.left(failure)
      },
    },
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
