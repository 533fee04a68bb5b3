import { randomBytes } from 'node:crypto'
import { type FileHandle, mkdir, readdir, rm } from 'node:fs/promises'
import { join, resolve } from 'node:path'
import * as E from 'fp-ts/lib/Either.js'
import type { ByteFiles, StoreFailure } from '@hsmlab/ports'
import { handOverFile, system, withFile } from '../system/index.ts'
import { discardUnnamed } from './unnamed-files.ts'
import { isSystemError, systemReason } from '../local/system-reason.ts'

/** The number of files that are created in advance as a batch, so that one sync of the folder covers all of them. */
const SPARE_FILES = 16
const ID = /^[\da-f]{20}$/
const FOLDER = /^[\da-f]{2}$/
const FOLDER_DIGITS = 2

const failureOf = (cause: unknown): StoreFailure => {
  const code = cause instanceof Error && 'code' in cause ? cause.code : undefined
  if (code === 'ENOENT') return { _tag: 'StoreMissing', cause }
  const _tag = code === 'ENOSPC' || code === 'EDQUOT' ? 'StoreFull' : 'StoreUnavailable'
  return { _tag, cause, ...(isSystemError(cause) && { reason: systemReason(cause) }) }
}

const attempt = async <A>(run: () => Promise<A>): Promise<E.Either<StoreFailure, A>> => {
  try {
    return E.right(await run())
  } catch (cause) {
    return E.left(failureOf(cause))
  }
}

type Spare = Readonly<{ id: string; handle: FileHandle }>

const writeAll = async (handle: FileHandle, parts: ReadonlyArray<Uint8Array>): Promise<void> => {
  const size = parts.reduce((sum, part) => sum + part.length, 0)
  let { bytesWritten: end } = await handle.writev(parts)
  if (end === size) return
  // A write may be partial, for example on a nearly full disk.
  const bytes = Buffer.concat(parts, size)
  while (end < size) end += (await handle.write(bytes, end)).bytesWritten
}

const readAll = async (handle: FileHandle, at: number, length: number): Promise<Uint8Array> => {
  const bytes = Buffer.allocUnsafe(length)
  let end = 0
  while (end < length) {
    const { bytesRead } = await handle.read(bytes, end, length - end, at + end)
    if (bytesRead === 0) break
    end += bytesRead
  }
  return bytes.subarray(0, end)
}

/**
 * Stores files below `directory`, private to this user. They are spread over 256 folders, because a folder with a million entries is slow.
 * The first digits of an id select the folder.
 */
export const nodeByteFiles = (directory: string): ByteFiles => {
  const root = resolve(directory)
  const folderOf = (id: string): string => join(root, id.slice(0, FOLDER_DIGITS))
  const pathOf = (id: string): string => join(folderOf(id), id.slice(FOLDER_DIGITS))
  const spares: Spare[] = []
  let isClosed = false
  let making: Promise<void> | undefined

  const makeSpares = async (): Promise<void> => {
    const first = randomBytes(1).toString('hex')
    const folder = join(root, first)
    if ((await mkdir(folder, { recursive: true, mode: 0o700 })) !== undefined) await system.files.sync(root)
    const created: Spare[] = []
    try {
      for (let count = 0; count < SPARE_FILES; count += 1) {
        const id = `${first}${randomBytes(9).toString('hex')}`
        created.push(await handOverFile(pathOf(id), 'wx', async (handle) => ({ id, handle })))
      }
      await system.files.sync(folder)
      spares.push(...created)
    } catch (cause) {
      await Promise.all(created.map(drop))
      throw cause
    }
  }
  /** A file that cannot be removed now is removed at the next start, because nothing references it. */
  const drop = async ({ id, handle }: Spare): Promise<void> => {
    await handle.close().catch(() => undefined)
    await rm(pathOf(id), { force: true }).catch(() => undefined)
  }
  const refill = (): Promise<void> =>
    (making ??= makeSpares().finally(() => {
      making = undefined
    }))
  const take = async (): Promise<Spare> => {
    for (;;) {
      // Nothing would close the spare files of a later batch.
      if (isClosed) throw new Error(`the files in ${root} are closed`)
      const found = spares.shift()
      if (found === undefined) {
        await refill()
        continue
      }
      // If this fails, the next caller tries again and gets the reason.
      if (spares.length === 0) refill().catch(() => undefined)
      return found
    }
  }

  return {
    write: async (fill) => {
      const taken = await attempt(take)
      if (E.isLeft(taken)) return taken
      const { id, handle } = taken.right
      let isKept = false
      try {
        const filled = await fill({ id, append: (parts) => attempt(() => writeAll(handle, parts)) })
        if (E.isLeft(filled)) return filled
        const kept = await attempt(() => handle.datasync().then(() => handle.close()))
        isKept = E.isRight(kept)
        return E.isLeft(kept) ? kept : filled
      } finally {
        if (!isKept) await drop(taken.right)
      }
    },
    read: (id, at, length) => attempt(() => withFile(pathOf(id), 'r', (handle) => readAll(handle, at, length))),
    remove: async (ids) => {
      for (const id of ids) await rm(pathOf(id), { force: true }).catch(() => undefined)
    },
    removeUnnamed: (isNamed) =>
      attempt(async () => {
        const unnamed: string[] = []
        await mkdir(root, { recursive: true, mode: 0o700 })
        for (const first of (await readdir(root)).filter((name) => FOLDER.test(name))) {
          for (const rest of await readdir(join(root, first))) {
            const id = `${first}${rest}`
            if (ID.test(id) && !isNamed(id)) unnamed.push(join(first, rest))
          }
        }
        await discardUnnamed(root, unnamed)
        return unnamed.length
      }),
    close: async () => {
      isClosed = true
      await making?.catch(() => undefined)
      await Promise.all(spares.splice(0).map(drop))
    },
  }
}
