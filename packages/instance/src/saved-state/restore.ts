import { existsSync, rmSync } from 'node:fs'
import { mkdir, readdir, readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import * as E from 'fp-ts/lib/Either.js'
import { instancePaths, isSystemError, system, systemReason, takePidFile } from '@hsmlab/adapter-node/local'
import { parseJson } from '@hsmlab/base'
import type { Problem } from '@hsmlab/operator-api'
import { clearDataFolder, isState, PID_FILE, topOf } from '../data-folder/data-contents.ts'
import { contentsOf } from '../data-folder/own-files.ts'
import { describeStartFailure } from '../start-failure.ts'
import { renewAccess } from './renew-access.ts'
import {
  discardDraft,
  draftOf,
  isMarkedComplete,
  markComplete,
  moveIn,
  moveOut,
  putCacheBack,
  setCacheAside,
  settleDraft,
} from './restore-draft.ts'
import { unpack } from './unpack.ts'

/** `isTemporary`: the data need not survive a power cut. */
export type RestoreOptions = Readonly<{
  file: string
  dataDirectory: string
  isTemporary: boolean
  /** Can refuse the unpacked state, before it is moved into the data folder. */
  check?: (draft: string) => Promise<Problem | undefined>
}>

/** Rewrites the paths of certificates and logs in the clients' settings. `from` may be a path of another operating system. */
const movePaths = async (draft: string, from: string, to: string): Promise<void> => {
  const moved = (quoted: string): string => {
    const path = parseJson(quoted)
    if (typeof path !== 'string' || !path.startsWith(from)) return quoted
    const [first, ...names] = path.slice(from.length).split(/[\\/]/)
    return first === '' ? JSON.stringify(join(to, ...names)) : quoted
  }
  const folder = join(draft, 'etc')
  for (const name of existsSync(folder) ? await readdir(folder) : []) {
    if (!name.endsWith('.cfg')) continue
    const text = await readFile(join(folder, name), 'utf8')
    await writeFile(join(folder, name), text.replaceAll(/"(?:[^"\\\n]|\\.)*"/g, moved))
  }
}

/** File systems batch concurrent syncs into one commit. */
const SYNCS_AT_ONCE = 32

const syncAllIn = async (folder: string): Promise<void> => {
  const paths = await readdir(folder, { recursive: true })
  while (paths.length > 0)
    await Promise.all(paths.splice(0, SYNCS_AT_ONCE).map((path) => system.files.sync(join(folder, path))))
}

const unwritable = ({ file, dataDirectory }: RestoreOptions, why: string): Problem => ({
  code: 'DataFolderUnwritable',
  message: `hsmlab cannot unpack ${file} into ${dataDirectory}: ${why}. Make room there, or name another folder with --data.`,
})

const restoreBy = async (draft: string, options: RestoreOptions): Promise<Problem | undefined> => {
  const { file, dataDirectory, isTemporary } = options
  const unusable = (why: string): Problem => ({
    code: 'SavedStateUnusable',
    message: `hsmlab cannot start from ${file}: ${why}. Name a file that hsmlab save has written.`,
  })
  await mkdir(draft, { mode: 0o700 })
  const manifest = await unpack(file, draft)
  if (E.isLeft(manifest)) {
    const { why, isUnwritable } = manifest.left
    return isUnwritable === true ? unwritable(options, why) : unusable(why)
  }
  if (!existsSync(instancePaths(draft).controllerKeys)) return unusable('it has no keys of an instance')
  // Files of earlier versions have the original's secrets, and two copies must not control each other either.
  const renewed = await renewAccess(draft)
  if (E.isLeft(renewed)) return unusable(renewed.left)
  const refused = await options.check?.(draft)
  if (refused !== undefined) return refused
  await movePaths(draft, manifest.right.dataDirectory, dataDirectory)
  if (!isTemporary) await syncAllIn(draft)
  await setCacheAside(dataDirectory)
  await markComplete(dataDirectory)
  if (!isTemporary) await system.files.sync(draft)
  await moveIn(dataDirectory)
  if (!isTemporary) await system.files.sync(dataDirectory)
  return undefined
}

/** The logs of a failed start stay, because they explain the failure. */
const LOGS = ['hsmlab.log', 'log']

/** Removes the state, and the files that a start has added. `before`: the earlier names in the folder, none of which has state of hsmlab. */
const undo = async (root: string, before: ReadonlyArray<string>): Promise<void> => {
  // A full disk may refuse even a rename. The state is then removed where it is.
  if (isMarkedComplete(root)) await moveOut(root, before).catch(() => undefined)
  await putCacheBack(root)
  await discardDraft(root)
  // Other commands may be trying to take the folder.
  const ofCommands = (await readdir(root)).filter((name) => /^(?:pid\.|up-)/.test(name))
  await clearDataFolder(root, [...before.filter((name) => !isState(name)), ...LOGS, ...ofCommands])
}

/** Right: the names that the data folder had before. */
const fill = async (options: RestoreOptions): Promise<E.Either<Problem, ReadonlyArray<string>>> => {
  const { dataDirectory: root } = options
  const held = await takePidFile(join(root, PID_FILE))
  if (E.isLeft(held)) {
    const message =
      held.left._tag === 'PidFileHeld'
        ? `The data folder ${root} is held by process ${held.left.pid}, and --from does not overwrite data. To start a copy beside it, use --data NEW_FOLDER --port 0.`
        : describeStartFailure(held.left, root)
    return E.left({ code: held.left._tag, message })
  }
  // A second Ctrl-C exits at once.
  const atExit = (): void => {
    if (!isMarkedComplete(root)) rmSync(draftOf(root), { recursive: true, force: true, maxRetries: 3 })
  }
  process.once('exit', atExit)
  try {
    await settleDraft(root)
    const before = await readdir(root)
    const { own, obstacles } = contentsOf(root)
    if ([...own, ...obstacles].map(topOf).some(isState)) {
      const fix = 'Start on that data without --from, name a new folder with --data, or remove it with: hsmlab reset'
      return E.left({ code: 'DataFolderNotEmpty', message: `--from does not overwrite the data in ${root}. ${fix}` })
    }
    const problem = await restoreBy(draftOf(root), options).catch(async (cause: unknown) => {
      await undo(root, before)
      throw cause
    })
    if (problem === undefined) return E.right(before)
    await discardDraft(root)
    return E.left(problem)
  } catch (cause) {
    if (!isSystemError(cause)) throw cause
    return E.left(unwritable(options, systemReason(cause)))
  } finally {
    process.off('exit', atExit)
    await held.right.release()
  }
}

/** Undoes the restore, unless another process has taken over the folder. Resolves to a sentence on the result. */
const undoAfterStart = async (root: string, before: ReadonlyArray<string>): Promise<string> => {
  const kept = `The restored data stays in ${root}, so start it without --from.`
  // On a full disk the pid file cannot be written, and a start that has thrown still holds it.
  const held = await takePidFile(join(root, PID_FILE))
  if (E.isLeft(held) && held.left._tag === 'PidFileHeld' && held.left.pid !== process.pid) return kept
  try {
    if (!isMarkedComplete(root)) return kept
    await undo(root, before)
    return 'Nothing was restored, so keep --from when you try again.'
  } catch (cause) {
    return `The restored data could not be removed from ${root}: ${systemReason(cause)}. Remove it with: hsmlab reset`
  } finally {
    if (E.isRight(held)) await held.right.release()
  }
}

/** Fills a data folder without state from a file of `hsmlab save`, and calls `start`. If either fails, the folder has no state again. */
export const restore = async <A>(
  options: RestoreOptions,
  start: () => Promise<E.Either<Problem, A>>,
): Promise<E.Either<Problem, A>> => {
  const { dataDirectory: root, isTemporary } = options
  const before = await fill(options)
  if (E.isLeft(before)) return before
  const started = await start().catch(async (cause: unknown) => {
    await undoAfterStart(root, before.right)
    throw cause
  })
  if (E.isRight(started)) {
    await discardDraft(root)
    return started
  }
  const result = await undoAfterStart(root, before.right)
  return isTemporary ? started : E.left({ ...started.left, message: `${started.left.message}\n${result}` })
}

/** Cleans up after a restore that was killed, before a start without `--from`. */
export const settleKilledRestore = async (root: string): Promise<Problem | undefined> => {
  const held = await takePidFile(join(root, PID_FILE))
  if (E.isLeft(held)) return { code: held.left._tag, message: describeStartFailure(held.left, root) }
  try {
    await settleDraft(root)
    return undefined
  } finally {
    await held.right.release()
  }
}
