import { appendFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { system } from '@hsmlab/adapter-node/system'

export const RECORD_COPY = 'COPY'

/** A file beside the database with a second copy of its records. Only a repair reads it. Both methods reject on a failed write. */
export interface RecordCopy {
  readonly replace: (records: ReadonlyArray<Uint8Array>) => Promise<void>
  readonly append: (records: ReadonlyArray<Uint8Array>) => Promise<void>
}

const varintOf = (value: number): ReadonlyArray<number> =>
  value < 0x80 ? [value] : [(value & 0x7f) | 0x80, ...varintOf(value >>> 7)]

const encode = (records: ReadonlyArray<Uint8Array>): Buffer =>
  Buffer.concat(records.flatMap((record) => [Uint8Array.from(varintOf(record.length)), record]))

/** The record copy for `levelDisk(directory)`. It is not synced, because the database provides the durability. */
export const recordCopy = (directory: string): RecordCopy => {
  const path = join(directory, 'log', RECORD_COPY)
  return {
    replace: async (records) => {
      await writeFile(`${path}.new`, encode(records), { mode: 0o600 })
      await system.files.rename(`${path}.new`, path)
    },
    append: (records) => appendFile(path, encode(records), { mode: 0o600 }),
  }
}
