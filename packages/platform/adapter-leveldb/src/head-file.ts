import { createHash } from 'node:crypto'
import { constants, type FileHandle, mkdir } from 'node:fs/promises'
import { dirname } from 'node:path'
import { handOverFile, needsSync, system, withFile } from '@hsmlab/adapter-node/system'
import { mutex, tryAsync } from '@hsmlab/base'
import type { Nvram, StoreFailure } from '@hsmlab/ports'
import { storeFailure } from './failure.ts'

/**
 * Two slots in separate pages are written alternately, so a write that a power loss interrupts leaves the previous cell intact. A slot is
 * checksum(32) ‖ counter(8) ‖ length(4) ‖ cell. If both slots are valid, the one with the higher counter is newer.
 */
const SLOT_BYTES = 4096
const HEADER_BYTES = 44
export const CELL_BYTES_MAX = SLOT_BYTES - HEADER_BYTES

type Slot = Readonly<{ counter: bigint; cell: Uint8Array }>

/** The first write, counter 1, goes to the first slot. */
const offsetOf = (counter: bigint): number => Number((counter + 1n) % 2n) * SLOT_BYTES

const checksumOf = (bytes: Uint8Array): Buffer => createHash('sha256').update(bytes).digest()

const encodeSlot = ({ counter, cell }: Slot): Buffer => {
  const slot = Buffer.alloc(HEADER_BYTES + cell.length)
  slot.writeBigUInt64BE(counter, 32)
  slot.writeUInt32BE(cell.length, 40)
  slot.set(cell, HEADER_BYTES)
  slot.set(checksumOf(slot.subarray(32)), 0)
  return slot
}

const decodeSlot = (page: Buffer): Slot | undefined => {
  const end = HEADER_BYTES + page.readUInt32BE(40)
  if (end > SLOT_BYTES || !checksumOf(page.subarray(32, end)).equals(page.subarray(0, 32))) return undefined
  return { counter: page.readBigUInt64BE(32), cell: Uint8Array.from(page.subarray(HEADER_BYTES, end)) }
}

/** Returns the newest valid slot. The result is also `undefined` if the very first write was interrupted. */
const newestSlot = (file: Buffer): Slot | undefined => {
  const slots = [0, 1].map((index) => file.subarray(index * SLOT_BYTES, (index + 1) * SLOT_BYTES)).map(decodeSlot)
  const [first, second] = slots
  if (first === undefined || second === undefined) return first ?? second
  return first.counter > second.counter ? first : second
}

const isUntouched = (page: Buffer): boolean => page.every((byte) => byte === 0)

/** `hold` keeps the file open between writes, until `release`. */
export type HeadFile = Nvram & Readonly<{ hold: () => void; release: () => Promise<void> }>

type HeadHandle = { readonly handle: FileHandle; counter: bigint }

const readFile = async (handle: FileHandle): Promise<Buffer> => {
  const file = Buffer.alloc(2 * SLOT_BYTES)
  await handle.read(file, 0, file.length, 0)
  return file
}

const isMissing = (error: unknown): boolean => (error as { code?: unknown }).code === 'ENOENT'

/** Thrown when neither slot is valid, although the first write to the file was completed. */
class BothSlotsDamaged extends Error {}

const currentSlot = (file: Buffer, path: string): Slot | undefined => {
  const slot = newestSlot(file)
  if (slot !== undefined || isUntouched(file.subarray(SLOT_BYTES))) return slot
  throw new BothSlotsDamaged(`both copies in ${path} are damaged`)
}

const headFailure = (error: unknown): StoreFailure =>
  error instanceof BothSlotsDamaged ? { _tag: 'StoreDamaged', cause: error } : storeFailure(error)

/** Creates a missing file at full size, with its folder if needed, and syncs the directory entry before the file is used. */
const openForWriting = async (path: string): Promise<HeadHandle> => {
  await mkdir(dirname(path), { recursive: true, mode: 0o700 })
  const synced = needsSync() ? (system.files.syncedWrites ?? 0) : 0
  return handOverFile(path, constants.O_RDWR | constants.O_CREAT | synced, async (handle) => {
    const { size } = await handle.stat()
    if (size < 2 * SLOT_BYTES) {
      await handle.truncate(2 * SLOT_BYTES)
      if (needsSync()) await handle.sync()
      await system.files.sync(dirname(path))
    }
    return { handle, counter: currentSlot(await readFile(handle), path)?.counter ?? 0n }
  })
}

/** The HSM's NVRAM: one small file, written in place. Each write is synced before it returns. */
export const headFile = (path: string): HeadFile => {
  let opened: HeadHandle | undefined
  let held = false

  const read = async (): Promise<Uint8Array | undefined> => {
    try {
      return currentSlot(await withFile(path, 'r', readFile), path)?.cell
    } catch (error) {
      if (isMissing(error)) return undefined
      throw error
    }
  }

  const close = async (): Promise<void> => {
    const { handle } = opened ?? {}
    opened = undefined
    await handle?.close()
  }

  const write = async (cell: Uint8Array): Promise<void> => {
    if (cell.length > CELL_BYTES_MAX) throw new Error(`a cell holds at most ${CELL_BYTES_MAX} bytes`)
    opened ??= await openForWriting(path)
    try {
      const counter = opened.counter + 1n
      const slot = encodeSlot({ counter, cell })
      const { bytesWritten } = await opened.handle.write(slot, 0, slot.length, offsetOf(counter))
      if (bytesWritten !== slot.length) throw new Error(`${path}: ${bytesWritten} of ${slot.length} bytes were written`)
      if (needsSync() && system.files.syncedWrites === undefined) await opened.handle.datasync()
      opened.counter = counter
    } finally {
      if (!held) await close()
    }
  }

  /** Writes are serialized, because two concurrent writes could tear both slots. */
  const inTurn = mutex()

  return {
    read: () => tryAsync(() => inTurn(read), headFailure),
    write: (cell) => {
      const copy = Uint8Array.from(cell)
      return tryAsync(() => inTurn(() => write(copy)), headFailure)
    },
    hold: () => {
      held = true
    },
    release: () => {
      held = false
      return inTurn(close)
    },
  }
}

/**
 * Reads the newest cell of a head file while another process owns the log. Returns `undefined` if a slot is unreadable, because that slot
 * may be the newest.
 */
export const intactHeadCell = async (path: string): Promise<Uint8Array | undefined> => {
  const file = await withFile(path, 'r', readFile).catch(() => undefined)
  if (file === undefined) return undefined
  const [first, second] = [decodeSlot(file.subarray(0, SLOT_BYTES)), decodeSlot(file.subarray(SLOT_BYTES))]
  const isIntact = first !== undefined && (second !== undefined || first.counter === 1n)
  return isIntact ? newestSlot(file)?.cell : undefined
}
