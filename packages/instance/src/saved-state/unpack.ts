import { join } from 'node:path'
import * as E from 'fp-ts/lib/Either.js'
import type { ReadEntry } from 'tar/read-entry'
import { readFileIfAny } from '@hsmlab/adapter-node/local'
import { parseJson } from '@hsmlab/base'
import { isState, topOf } from '../data-folder/data-contents.ts'
import { type EntryRule, extract, type UnpackFailure } from './extract.ts'
import { FORMAT, Manifest, MANIFEST_NAME } from './manifest.ts'

const FOREIGN = 'it is not a file of hsmlab save'

/** The manifest, the list of services and the settings of clients are read into memory. Real ones have a few hundred bytes. */
const TEXT_BYTES_MAX = 2 ** 20

const isText = (path: string): boolean =>
  [MANIFEST_NAME, 'keys/elsewhere'].includes(path) || /^etc\/[^/]+\.cfg$/.test(path)

/** Refuses an entry that no data folder has. `name` is its path in that folder. */
export const entryProblem = (
  { path, type, size }: ReadEntry,
  name: string,
  isFile = type === 'File',
): string | undefined => {
  if (isText(name) && size > TEXT_BYTES_MAX) return `its entry ${JSON.stringify(path)} is larger than 1 MiB`
  return isFile || type === 'Directory' ? undefined : `its entry ${JSON.stringify(path)} is a link or a device`
}

/** The entries of a saved state. Only gzip has a checksum of the contents. */
export const stateRule: EntryRule = (entry, { index, isGzip }) => {
  const { path, type } = entry
  if (index === 0 && (path !== MANIFEST_NAME || type !== 'File' || !isGzip)) return E.left(FOREIGN)
  const why = entryProblem(entry, path)
  if (why !== undefined) return E.left(why)
  return index === 0 || isState(topOf(path))
    ? E.right(true)
    : E.left(`its entry ${JSON.stringify(path)} is not data of this version of hsmlab`)
}

/** Decodes the manifest of a saved state that was extracted to `draft`, perhaps with a `failure`. */
export const manifestIn = async (
  draft: string,
  failure?: UnpackFailure,
): Promise<E.Either<UnpackFailure, Manifest>> => {
  const manifest = Manifest.decode(parseJson(await readFileIfAny(join(draft, MANIFEST_NAME))))
  if (E.isRight(manifest) && manifest.right.format > FORMAT)
    return E.left({ why: 'a newer hsmlab wrote it, so upgrade hsmlab' })
  if (failure !== undefined) return E.left(failure)
  return E.isRight(manifest) ? manifest : E.left({ why: FOREIGN })
}

/** Unpacks a saved state into the empty folder `draft`, as files of this user. After a failure, `draft` may contain some files. */
export const unpack = async (file: string, draft: string): Promise<E.Either<UnpackFailure, Manifest>> =>
  manifestIn(draft, await extract(file, draft, stateRule, FOREIGN))
