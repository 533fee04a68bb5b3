import { once } from 'node:events'
import { createReadStream } from 'node:fs'
import { PassThrough } from 'node:stream'
import { pipeline } from 'node:stream/promises'
import { createGunzip } from 'node:zlib'
import * as E from 'fp-ts/lib/Either.js'
import { ReadEntry } from 'tar/read-entry'
import { UnpackSync } from 'tar/unpack'
import { isSystemError, systemReason } from '@hsmlab/adapter-node/local'
import { expandSparse } from './expand-sparse.ts'

/** `isUnwritable`: the file may be valid, but the data folder cannot be written. */
export type UnpackFailure = Readonly<{ why: string; isUnwritable?: true }>

/** Right: whether the entry is extracted or skipped. Left: why the archive is refused. */
export type EntryRule = (
  entry: ReadEntry,
  at: Readonly<{ index: number; isGzip: boolean }>,
) => E.Either<string, boolean>

const GZIP_FIRST_BYTE = 0x1f
const UNWRITABLE: ReadonlySet<unknown> = new Set(['ENOSPC', 'EDQUOT', 'EFBIG', 'EROFS'])

/** The library extracts these types like the usual ones. `GNUDumpDir` is a folder in an incremental archive. */
const SAME_TYPES: Partial<Record<ReadEntry['type'], ReadEntry['type']>> = {
  OldFile: 'File',
  ContiguousFile: 'File',
  GNUDumpDir: 'Directory',
}
/** Members that have no file's content. */
const LABELS: ReadonlySet<string> = new Set(['TapeVolumeHeader', 'SolarisACL'])

const leadsOut = (path: string): boolean => path.startsWith('/') || path.split('/').includes('..')

/**
 * Extracts a tar archive, with or without gzip, into the folder `target`, as files of this user. `file` is read once, so it may be a pipe.
 * `foreign` is the reason for a file that is no archive.
 */
export const extract = async (
  file: string,
  target: string,
  rule: EntryRule,
  foreign: string,
): Promise<UnpackFailure | undefined> => {
  let [index, isGzip, hasEnded] = [0, false, false]
  let failure: UnpackFailure | undefined
  let filtered: ReadEntry | undefined
  const fail = (cause: unknown): void => {
    const why = systemReason(cause)
    if (cause instanceof Error && 'code' in cause && UNWRITABLE.has(cause.code)) failure ??= { why, isUnwritable: true }
    if (isSystemError(cause)) failure ??= { why }
    failure ??= { why: index === 0 ? `${foreign}, or is damaged` : `it is damaged or incomplete (${why})` }
  }
  const filter = (path: string, entry: unknown): boolean => {
    if (!(entry instanceof ReadEntry)) return false
    filtered = entry
    entry.type = SAME_TYPES[entry.type] ?? entry.type
    const isWanted = leadsOut(path)
      ? E.left(`its entry ${JSON.stringify(path)} leads out of the data folder`)
      : rule(entry, { index, isGzip })
    if (E.isLeft(isWanted)) failure ??= { why: isWanted.left }
    index += 1
    entry.mode = entry.type === 'Directory' ? 0o700 : ((entry.mode ?? 0) & 0o044) | 0o600
    return failure === undefined && E.isRight(isWanted) && isWanted.right
  }
  const files = new UnpackSync({ cwd: target, filter, strict: true, preserveOwner: false, noMtime: true })
  // The library skips a member of an unknown type without calling the filter.
  files.on('ignoredEntry', (entry: ReadEntry) => {
    if (entry === filtered || LABELS.has(entry.type)) return
    const why = `its entry ${JSON.stringify(entry.path)} has a type that hsmlab cannot read (${entry.type}). Unpack it with tar, and read that folder`
    failure ??= { why }
  })
  files.on('error', fail).on('eof', () => (hasEnded = true))
  try {
    const source = createReadStream(file)
    await once(source, 'readable')
    const start = source.read() as Buffer | null
    if (start !== null) source.unshift(start)
    isGzip = start?.[0] === GZIP_FIRST_BYTE
    // gzip verifies its checksum at the end, so the whole file is read before it is accepted.
    await pipeline(
      source,
      isGzip ? createGunzip({ chunkSize: 1 << 18 }) : new PassThrough(),
      expandSparse,
      async (chunks: AsyncIterable<Buffer>) => {
        for await (const chunk of chunks) {
          if (!hasEnded) files.write(chunk)
          if (failure !== undefined) throw new Error(failure.why)
        }
      },
    )
    files.end()
    // Without its end marker, an archive that is cut between two entries looks whole.
    if (!hasEnded) fail(new Error('its end is missing'))
  } catch (cause) {
    fail(cause)
  }
  return failure
}
