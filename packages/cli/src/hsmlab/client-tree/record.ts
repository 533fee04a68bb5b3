import { createHash } from 'node:crypto'
import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import * as E from 'fp-ts/lib/Either.js'
import * as t from 'io-ts'
import { isSystemError, writeWholeFile } from '@hsmlab/adapter-node/local'
import { parseJson } from '@hsmlab/base'
import { RECORD_NAME } from '@hsmlab/cloudhsm-cli'
import { PROGRAM_FOLDER } from './tree-files.ts'

const RecordCodec = t.strict({
  version: t.string,
  /** The SHA-256 of every version that hsmlab has written to each path. Any other content is a change by the user. */
  files: t.record(t.string, t.readonlyArray(t.string)),
  /** The absolute paths of the folders that hsmlab created. */
  folders: t.readonlyArray(t.string),
})

/** The manifest of the files and folders that hsmlab has installed below a prefix. */
export type TreeRecord = t.TypeOf<typeof RecordCodec>

export const digestOf = (content: Uint8Array): string => createHash('sha256').update(content).digest('hex')

const isAbsent = (cause: unknown): boolean =>
  isSystemError(cause) && (cause.code === 'ENOENT' || cause.code === 'ENOTDIR')

/** Returns the digest of a file, or `undefined` if the file does not exist. Rejects if it cannot be read. */
export const digestOfFile = async (path: string): Promise<string | undefined> => {
  try {
    return digestOf(await readFile(path))
  } catch (cause) {
    if (isAbsent(cause)) return undefined
    throw cause
  }
}

const recordPath = (prefix: string): string => join(prefix, PROGRAM_FOLDER, RECORD_NAME)

/** `undefined`: the record is missing or invalid. Then no file counts as installed by hsmlab, so none is overwritten or removed. */
export const readRecord = async (prefix: string): Promise<TreeRecord | undefined> => {
  try {
    const record = RecordCodec.decode(parseJson(await readFile(recordPath(prefix), 'utf8')))
    return E.isRight(record) ? record.right : undefined
  } catch (cause) {
    if (isAbsent(cause)) return undefined
    throw cause
  }
}

/** The folder of the record must exist. */
export const writeRecord = (prefix: string, record: TreeRecord): Promise<void> =>
  writeWholeFile(recordPath(prefix), `${JSON.stringify(record, undefined, 2)}\n`, 0o644)

/** The record's path relative to the prefix. The record is removed last. */
export const RECORD_PATH = `${PROGRAM_FOLDER}/${RECORD_NAME}`
