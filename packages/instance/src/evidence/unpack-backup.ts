/**
 * Makes one data folder from a backup. The archive of a composition has the operator's volume in `data`, with all keys, and the volume of
 * each other service in `services/NAME`, with that service's logs. A volume supplies only the paths that its service owns. A service
 * whose volume is missing stays in `keys/elsewhere`, so that every reader reports its logs as not checked.
 */

import { existsSync } from 'node:fs'
import { copyFile, lstat, mkdir, readdir, rename, rm, writeFile } from 'node:fs/promises'
import { dirname, join, posix } from 'node:path'
import * as E from 'fp-ts/lib/Either.js'
import { instancePaths, runMarkerName } from '@hsmlab/adapter-node/local'
import { logsOf, servicesElsewhere } from '@hsmlab/audit'
import { AvailabilityZoneCodec } from '@hsmlab/domain'
import { isOfOneFolder } from '../data-folder/compose-backup.ts'
import { isState, topOf } from '../data-folder/data-contents.ts'
import { namesIn } from '../data-folder/own-files.ts'
import { type EntryRule, extract, type UnpackFailure } from '../saved-state/extract.ts'
import { MANIFEST_NAME } from '../saved-state/manifest.ts'
import { entryProblem, manifestIn, stateRule } from '../saved-state/unpack.ts'
import { composeZoneOf } from '../services/compose-zone.ts'

const FOREIGN = 'it is neither a file of hsmlab save nor a Compose backup'

/** Skipped entries count too, because they take time. The unpacked folder has no limit. */
const ENTRIES_MAX = 200_000
const GIBIBYTES_MAX = 8
const TOO_LARGE = `it has more than ${ENTRIES_MAX.toLocaleString('en')} entries or ${GIBIBYTES_MAX} GiB. If you trust it, unpack it with tar, and read that folder`

/** GNU tar stores a second name of a file as a hard link: in the copy that a repair keeps, and in a folder that is mounted twice. */
const volumesRule = (): EntryRule => {
  const files = new Set<string>()
  let bytes = 0
  /** People also pack the folder that has the volumes. */
  let wrapper: string | undefined
  const unwrapped = (path: string): string =>
    wrapper !== undefined && path.startsWith(wrapper) ? path.slice(wrapper.length) : path
  return (entry, { index }) => {
    bytes += entry.size
    if (index >= ENTRIES_MAX || bytes > GIBIBYTES_MAX * 2 ** 30) return E.left(TOO_LARGE)
    wrapper ??= /^((?:[^/]+\/)??)(?:data|services)\//.exec(posix.normalize(entry.path))?.[1]
    const path = unwrapped(posix.normalize(entry.path))
    // The extraction uses the changed names.
    entry.path = path
    if (entry.type === 'Link') entry.linkpath = unwrapped(posix.normalize(entry.linkpath ?? ''))
    const [, name] = /^(?:data|services\/[^/]+)(?:\/|$)(.*)/s.exec(path) ?? []
    // The tar of macOS stores the extended attributes of `NAME` as `._NAME`.
    if (posix.basename(path).startsWith('._')) return E.right(false)
    // A volume of an HSM node may have no state.
    if (name === undefined || !(isState(topOf(name)) || /^(?:services\/?)?$/.test(name))) return E.right(false)
    const isFile = entry.type === 'File' || (entry.type === 'Link' && files.has(entry.linkpath ?? ''))
    if (isFile) files.add(path)
    const why = entryProblem(entry, name, isFile)
    return why === undefined
      ? E.right(true)
      : E.left(entry.type === 'Link' ? `${why}. Unpack it with tar, and read that folder` : why)
  }
}

/** The name of a service's volume, and the paths that the service owns. */
const volumeOf = (title: string): Readonly<{ name: string; paths: ReadonlyArray<string> }> => {
  const logs = title === 'audit-sink' ? ['audit'] : logsOf(title)
  const zone = logs.find(AvailabilityZoneCodec.is)
  if (zone !== undefined) return { name: `hsm-node-${composeZoneOf(zone.slice(0, -1), zone)}`, paths: [`hsm/${zone}`] }
  return { name: title, paths: logs.flatMap((log) => [log, `heads/${log}`, runMarkerName(log)]) }
}

/** Moves or copies a file or a folder. */
type Transfer = (from: string, to: string) => Promise<void>

const joinVolumes = async (backup: string, copy: string, transfer: Transfer): Promise<UnpackFailure | undefined> => {
  const data = join(backup, 'data')
  if (!existsSync(instancePaths(data).controllerKeys)) return { why: 'it has no keys of an instance in data/keys' }
  // In one folder, only services that have joined from other hosts are elsewhere.
  const titles = isOfOneFolder(backup) ? [] : await servicesElsewhere(data)
  for (const name of namesIn(data).filter(isState)) await transfer(join(data, name), join(copy, name))
  const absent: string[] = []
  for (const title of new Set(titles)) {
    const { name, paths } = volumeOf(title)
    if (!namesIn(join(backup, 'services')).includes(name)) absent.push(title)
    for (const path of paths) {
      const [from, to] = [join(backup, 'services', name, path), join(copy, path)]
      await rm(to, { recursive: true, force: true })
      if (!existsSync(from)) continue
      await mkdir(dirname(to), { recursive: true, mode: 0o700 })
      await transfer(from, to)
    }
  }
  if (titles.length === 0) return undefined
  const list = join(instancePaths(copy).keys, 'elsewhere')
  // The copy of a read-only file is read-only too.
  await rm(list)
  await writeFile(list, absent.join('\n'))
  return undefined
}

/** Fills the empty folder `copy` from the unpacked archive of a composition. Rejects with the system's error. */
export const copyVolumes = async (backup: string, copy: string): Promise<UnpackFailure | undefined> => {
  let failure: UnpackFailure | undefined
  const transfer: Transfer = async (from, to) => {
    const stats = await lstat(from)
    if (stats.isFile()) return copyFile(from, to)
    if (!stats.isDirectory()) return void (failure ??= { why: `${from} is a link or a device` })
    await mkdir(to, { mode: 0o700 })
    for (const name of await readdir(from)) await transfer(join(from, name), join(to, name))
  }
  return (await joinVolumes(backup, copy, transfer)) ?? failure
}

/** Fills the empty folder `copy` from a saved state or the archive of a composition. Rejects with the system's error. */
export const unpackBackup = async (file: string, copy: string): Promise<UnpackFailure | undefined> => {
  let rule: EntryRule | undefined
  const byFirstEntry: EntryRule = (entry, at) =>
    (rule ??= entry.path === MANIFEST_NAME ? stateRule : volumesRule())(entry, at)
  const failure = await extract(file, copy, byFirstEntry, FOREIGN)
  if (rule !== stateRule)
    return failure ?? (namesIn(copy).length === 0 ? { why: FOREIGN } : joinVolumes(copy, copy, rename))
  const manifest = await manifestIn(copy, failure)
  if (E.isLeft(manifest)) return manifest.left
  return existsSync(instancePaths(copy).controllerKeys) ? undefined : { why: 'it has no keys of an instance' }
}
