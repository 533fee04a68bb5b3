import { createReadStream } from 'node:fs'
import { join } from 'node:path'
import { pipeline } from 'node:stream/promises'
import { createGunzip } from 'node:zlib'
import * as E from 'fp-ts/lib/Either.js'
import { ReadEntry } from 'tar/read-entry'
import { UnpackSync } from 'tar/unpack'
import { isSystemError, readFileIfAny, systemReason } from '@hsmlab/adapter-node/local'
import { parseJson } from '@hsmlab/event-sourcing'
import { isState } from '../data-folder/data-contents.ts'
import { FORMAT, Manifest, MANIFEST_NAME } from './manifest.ts'

const FOREIGN = 'it is not a file of hsmlab save'

/** The manifest and the settings of clients are read into memory. Real ones have a few hundred bytes. */
const TEXT_BYTES_MAX = 2 ** 20

/** `isUnwritable`: the file may be valid, but the data folder cannot be written. */
export type UnpackFailure = Readonly<{ why: string; isUnwritable?: true }>

const isText = (path: string): boolean => path === MANIFEST_NAME || /^etc\/[^/]+\.cfg$/.test(path)

/** Why an entry of the archive is not unpacked. */
const objectionTo = ({ path, type, size }: ReadEntry, isFirst: boolean): string | undefined => {
  const quoted = JSON.stringify(path)
  if (isFirst && (path !== MANIFEST_NAME || type !== 'File')) return FOREIGN
  if (isText(path) && size > TEXT_BYTES_MAX) return `its entry ${quoted} is larger than 1 MiB`
  if (isFirst) return undefined
  const names = path.split('/')
  if (path.startsWith('/') || names.includes('..')) return `its entry ${quoted} leads out of the data folder`
  if (type !== 'File' && type !== 'Directory') return `its entry ${quoted} is a link or a device`
  return isState(names[0] ?? '') ? undefined : `its entry ${quoted} is not data of this version of hsmlab`
}

const UNWRITABLE: ReadonlySet<unknown> = new Set(['ENOSPC', 'EDQUOT', 'EFBIG', 'EROFS'])

const failureOf = (cause: unknown, entries: number): UnpackFailure => {
  const why = systemReason(cause)
  if (cause instanceof Error && 'code' in cause && UNWRITABLE.has(cause.code)) return { why, isUnwritable: true }
  if (isSystemError(cause)) return { why }
  return { why: entries === 0 ? `${FOREIGN}, or is damaged` : `it is damaged or incomplete (${why})` }
}

/** Unpacks a saved state into the empty folder `draft`, as files of this user. After a failure, `draft` may contain some files. */
export const unpack = async (file: string, draft: string): Promise<E.Either<UnpackFailure, Manifest>> => {
  let entries = 0
  let failure: UnpackFailure | undefined
  const filter = (_path: string, entry: unknown): boolean => {
    if (!(entry instanceof ReadEntry)) return false
    const why = objectionTo(entry, entries === 0)
    if (why !== undefined) failure ??= { why }
    entries += 1
    entry.mode = entry.type === 'Directory' ? 0o700 : ((entry.mode ?? 0) & 0o044) | 0o600
    return failure === undefined
  }
  const files = new UnpackSync({ cwd: draft, filter, strict: true, preserveOwner: false, noMtime: true })
  files.on('error', (cause: unknown) => (failure ??= failureOf(cause, entries)))
  try {
    // gzip verifies its checksum at the end, so the whole file is read before it is accepted.
    await pipeline(
      createReadStream(file),
      createGunzip({ chunkSize: 1 << 18 }),
      async (chunks: AsyncIterable<Buffer>) => {
        for await (const chunk of chunks) {
          files.write(chunk)
          if (failure !== undefined) throw new Error(failure.why)
        }
      },
    )
    files.end()
  } catch (cause) {
    failure ??= failureOf(cause, entries)
  }
  const manifest = Manifest.decode(parseJson(await readFileIfAny(join(draft, MANIFEST_NAME))))
  if (E.isRight(manifest) && manifest.right.format > FORMAT)
    return E.left({ why: 'a newer hsmlab wrote it, so upgrade hsmlab' })
  if (failure !== undefined) return E.left(failure)
  return E.isRight(manifest) ? manifest : E.left({ why: FOREIGN })
}
