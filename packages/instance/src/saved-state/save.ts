import { createWriteStream, existsSync, rmSync, statSync } from 'node:fs'
import { mkdtemp, rm, stat, writeFile } from 'node:fs/promises'
import { dirname, join, normalize, relative, resolve, sep } from 'node:path'
import { pipeline } from 'node:stream/promises'
import { createGzip } from 'node:zlib'
import * as E from 'fp-ts/lib/Either.js'
import { create } from 'tar/create'
import {
  checkOutputs,
  connectControl,
  instancePaths,
  isSystemError,
  lostLogsProblem,
  NOT_RUNNING,
  packageVersion,
  runMarkerName,
  system,
  systemErrorMessage,
  systemReason,
  withControl,
  COMPOSE_BACKUP_HINT,
  isOfContainers,
} from '@hsmlab/adapter-node/local'
import { findMissingData, type MissingData, servicesElsewhere } from '@hsmlab/audit'
import type { Problem } from '@hsmlab/operator-api'
import { isState } from '../data-folder/data-contents.ts'
import { unusableKeyFile } from '../data-folder/instance-folder.ts'
import { flushRecords } from './flush-records.ts'
import { FORMAT, type Manifest, MANIFEST_NAME } from './manifest.ts'
import { type Mirror, mirrorOf, passesWhile } from './mirror.ts'
import { renewAccess } from './renew-access.ts'
import { isHalfMoved } from './restore-draft.ts'

export type SaveOptions = Readonly<{
  dataDirectory: string
  file: string
  /** Saves this checkpoint of a running instance instead of the present state. Logs in memory then stay there. */
  checkpoint?: string | undefined
  /** Receives the number of bytes packed so far, and the total. */
  onProgress?: (done: number, total: number) => void
}>

/** `file` is an absolute path. `missing` is set if the saved state is incomplete. */
export type SavedState = Readonly<{
  file: string
  dataDirectory: string
  bytes: number
  missing?: ReadonlyArray<MissingData>
}>

/** These passes copy most of the data while the instance keeps running. */
const FREE_PASSES = 3
const SETTLE_MILLIS_MAX = 30_000

/** Suspends the instance's writes, and resolves to a function that resumes them. Has no effect on a stopped instance or on containers. */
const holdWrites = async (dataDirectory: string): Promise<() => Promise<void>> => {
  const control = await connectControl(dataDirectory)
  if (E.isLeft(control)) return async () => undefined
  const path = instancePaths(dataDirectory).hold(process.pid)
  await writeFile(path, '')
  const held = control.right.call('holdWrites', { pid: process.pid })
  return async () => {
    await rm(path, { force: true })
    // A hold is optional: without it, the files are copied until they no longer change.
    void (await held)
    control.right.close()
  }
}

/** Ensures that all logs are in the data folder. A temporary instance has them in memory. */
const writeLogs = async (dataDirectory: string): Promise<E.Either<Problem, unknown>> => {
  const lost = lostLogsProblem(dataDirectory)
  if (lost === undefined) return E.right(undefined)
  const written = await withControl(dataDirectory, ({ call }) => call('writeLogs', {}))
  return E.isLeft(written) && written.left.code === NOT_RUNNING ? E.left(lost) : written
}

/** Resolves to true when the mirror is crash-consistent. Every service can recover from such a state. */
const settle = async (mirror: Mirror, dataDirectory: string): Promise<boolean> => {
  if (await passesWhile(mirror, (passes) => passes < FREE_PASSES)) return true
  const release = await holdWrites(dataDirectory)
  const deadline = performance.now() + SETTLE_MILLIS_MAX
  try {
    return await passesWhile(mirror, () => performance.now() < deadline)
  } finally {
    await release()
  }
}

/** Packs the mirror in `draft` without the keys that were removed from it, and resolves to the path of the archive. */
const pack = async (draft: string, mirror: Mirror, { dataDirectory, onProgress }: SaveOptions): Promise<string> => {
  const manifest: Manifest = { format: FORMAT, version: packageVersion(), dataDirectory }
  await writeFile(join(draft, MANIFEST_NAME), `${JSON.stringify(manifest)}\n`)
  const sizes = new Map(
    [...mirror.entries()].filter(([path]) => dirname(path) !== 'keys' || existsSync(join(draft, path))),
  )
  const total = [...sizes.values()].reduce((sum, size) => sum + size, 0)
  let done = 0
  const onWriteEntry = ({ path }: Readonly<{ path: string }>): void =>
    onProgress?.((done += sizes.get(normalize(path)) ?? 0), total)
  const archive = join(draft, 'archive')
  await pipeline(
    create({ cwd: draft, portable: true, noDirRecurse: true, strict: true, onWriteEntry }, [
      MANIFEST_NAME,
      ...sizes.keys(),
    ]),
    // Most of the data is encrypted, so gzip is used only for its checksum and to compress pages of zeros.
    createGzip({ level: 1 }),
    createWriteStream(archive, { mode: 0o600, flush: true }),
  )
  return archive
}

const refuse = (code: string, message: string): E.Either<Problem, never> => E.left({ code, message })

const unwritable = (file: string, cause: unknown): E.Either<Problem, never> =>
  refuse('NotSaved', `${file} cannot be written: ${systemReason(cause)}. Choose another file.`)

const mirrorCheckpoint = async (
  draft: string,
  dataDirectory: string,
  name: string,
): Promise<E.Either<Problem, Mirror>> => {
  const copy = await withControl(dataDirectory, ({ call }) => call('copyCheckpoint', { name }))
  if (E.isLeft(copy)) return copy
  const mirror = mirrorOf(copy.right.folder, draft, isState)
  await mirror.pass()
  await rm(copy.right.folder, { recursive: true, force: true })
  return E.right(mirror)
}

/** Copies a consistent state to `draft`. `added` are further names to copy, and `skip` lists paths to leave out. */
export const mirrorPresent = async (
  draft: string,
  dataDirectory: string,
  added: ReadonlyArray<string> = [],
  skip?: () => ReadonlyArray<string>,
): Promise<E.Either<Problem, Mirror>> => {
  // With the marker of a flushed log, a start from the saved state would report a gap.
  const markers = new Set((await flushRecords(dataDirectory)).map(runMarkerName))
  const written = await writeLogs(dataDirectory)
  if (E.isLeft(written)) return written
  const mirror = mirrorOf(
    dataDirectory,
    draft,
    (name) => (isState(name) && !markers.has(name)) || added.includes(name),
    skip,
  )
  // A reset meanwhile returns the logs to memory, and leaves the mirror without them.
  if (!(await settle(mirror, dataDirectory)) || existsSync(instancePaths(dataDirectory).logsInMemory)) {
    return refuse(
      'StillWriting',
      `The files in ${dataDirectory} keep changing. Stop the programs that use hsmlab, and save again.`,
    )
  }
  return E.right(mirror)
}

/** One line for each missing log or set of files, and the fix. */
export const missingDataText = (missing: ReadonlyArray<MissingData>): string =>
  [
    ...missing.map(({ message }) => `  ${message}`),
    'Restore the missing data. To accept the loss, restart hsmlab, repair each log that it reports, and delete the affected objects and volumes.',
    'For details: hsmlab audit verify',
  ].join('\n')

const missingKeysIn = async (draft: string): Promise<ReadonlyArray<MissingData>> => {
  const path = await unusableKeyFile(draft)
  return path === undefined ? [] : [{ log: 'keys', message: `${relative(draft, path)} is missing or damaged.` }]
}

const saveBy = async (draft: string, options: SaveOptions): Promise<E.Either<Problem, SavedState>> => {
  const { dataDirectory, file, checkpoint } = options
  const mirror = await (checkpoint === undefined
    ? mirrorPresent(draft, dataDirectory)
    : mirrorCheckpoint(draft, dataDirectory, checkpoint))
  if (E.isLeft(mirror)) return mirror
  // The mirror is checked, because a running instance changes the original. A checkpoint is a copy that hsmlab has just created.
  const missing = checkpoint === undefined ? [...(await missingKeysIn(draft)), ...(await findMissingData(draft))] : []
  if (missing.length > 0 && statSync(file, { throwIfNoEntry: false })?.size) {
    return refuse(
      'DataMissing',
      `${file} was not replaced, because ${dataDirectory} is incomplete:\n${missingDataText(missing)}\nTo keep the incomplete state as evidence, save it to a new file.`,
    )
  }
  const renewed = await renewAccess(draft)
  if (E.isLeft(renewed))
    return refuse('NotSaved', `${dataDirectory} cannot be saved: ${renewed.left}. Restore that file from a backup.`)
  await system.files.rename(await pack(draft, mirror.right, options), file)
  const { size } = await stat(file)
  return E.right({ file, dataDirectory, bytes: size, ...(missing.length > 0 && { missing }) })
}

/** Writes a consistent snapshot to a file, atomically. The instance may be running or stopped. */
export const saveState = async (options: SaveOptions): Promise<E.Either<Problem, SavedState>> => {
  const { dataDirectory } = options
  const file = resolve(options.file)
  if (!existsSync(instancePaths(dataDirectory).controllerKeys)) {
    return refuse(
      'NoDataFolder',
      `${dataDirectory} has no data of hsmlab that you may read. Choose the data folder with --data.`,
    )
  }
  if (await isHalfMoved(dataDirectory))
    return refuse('NotSaved', `A restore into ${dataDirectory} was interrupted. Complete it with: hsmlab up`)
  const elsewhere = await servicesElsewhere(dataDirectory)
  if (elsewhere.length > 0) {
    const fix = isOfContainers(dataDirectory)
      ? COMPOSE_BACKUP_HINT
      : 'To back it up, stop all services, and copy the data folder or volume of each.'
    return refuse(
      'KeptElsewhere',
      `These services keep their data on other hosts or volumes: ${elsewhere.join(', ')}. ${fix}`,
    )
  }
  if (isState(relative(dataDirectory, file).split(sep)[0] ?? '')) {
    return refuse('NotSaved', `${file} would be among the data that is saved. Choose a file outside ${dataDirectory}.`)
  }
  const found = await stat(file).catch(() => undefined)
  // The archive is renamed to its place, which would remove a device or a pipe. The rename itself reports a folder.
  if (found !== undefined && !found.isFile() && !found.isDirectory())
    return refuse('NotSaved', `${file} is not a regular file. Choose another path.`)
  const replaceable = await checkOutputs([[file, 'saved-state']])
  if (E.isLeft(replaceable)) return refuse('NotSaved', replaceable.left)
  const draft = await mkdtemp(join(dirname(file), '.hsmlab-save-')).then(E.right, E.left)
  if (E.isLeft(draft)) return unwritable(file, draft.left)
  const clear = (): void => rmSync(draft.right, { recursive: true, force: true, maxRetries: 3 })
  process.once('exit', clear)
  try {
    return await saveBy(draft.right, { ...options, file })
  } catch (cause) {
    if (!isSystemError(cause)) throw cause
    // The error of a write to an open file has no path.
    const isOfDestination = cause.path?.startsWith(draft.right) ?? cause.syscall === 'write'
    return isOfDestination
      ? unwritable(file, cause)
      : refuse('NotSaved', `Nothing was saved to ${file}: ${systemErrorMessage(cause)}.`)
  } finally {
    process.off('exit', clear)
    clear()
  }
}
