import { existsSync } from 'node:fs'
import { mkdir, readdir, readFile, rm, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import * as E from 'fp-ts/lib/Either.js'
import { instancePaths, isSystemError, system, systemReason, takePidFile } from '@hsmlab/adapter-node/local'
import { parseJson } from '@hsmlab/event-sourcing'
import type { Problem } from '@hsmlab/protocol/local'
import { isState, PID_FILE, RESTORE_DRAFT } from '../data-folder/data-contents.ts'
import { describeStartFailure } from '../start-failure.ts'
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
  if ((await readdir(dataDirectory)).some(isState)) {
    const fix = 'Start on that data without --from, name a new folder with --data, or remove it with: hsmlab reset'
    return { code: 'DataFolderNotEmpty', message: `--from does not overwrite the data in ${dataDirectory}. ${fix}` }
  }
  await mkdir(draft, { mode: 0o700 })
  const manifest = await unpack(file, draft)
  if (E.isLeft(manifest)) {
    const { why, isUnwritable } = manifest.left
    return isUnwritable === true ? unwritable(options, why) : unusable(why)
  }
  if (!existsSync(instancePaths(draft).controllerKeys)) return unusable('it has no keys of an instance')
  const refused = await options.check?.(draft)
  if (refused !== undefined) return refused
  await movePaths(draft, manifest.right.dataDirectory, dataDirectory)
  if (!isTemporary) await syncAllIn(draft)
  await rm(instancePaths(dataDirectory).lastKnown, { recursive: true, force: true })
  // The keys are moved first, because a start that finds them detects every missing log.
  const others = (await readdir(draft)).filter((name) => isState(name) && name !== 'keys')
  for (const name of ['keys', ...others]) await system.files.rename(join(draft, name), join(dataDirectory, name))
  if (!isTemporary) await system.files.sync(dataDirectory)
  return undefined
}

/** Fills an empty data folder from a file of `hsmlab save`. If the file is refused, the folder stays empty. */
export const restore = async (options: RestoreOptions): Promise<Problem | undefined> => {
  const { dataDirectory } = options
  const held = await takePidFile(join(dataDirectory, PID_FILE))
  if (E.isLeft(held)) return { code: held.left._tag, message: describeStartFailure(held.left, dataDirectory) }
  const draft = join(dataDirectory, RESTORE_DRAFT)
  try {
    await rm(draft, { recursive: true, force: true })
    return await restoreBy(draft, options)
  } catch (cause) {
    if (!isSystemError(cause)) throw cause
    return unwritable(options, systemReason(cause))
  } finally {
    await rm(draft, { recursive: true, force: true })
    await held.right.release()
  }
}
