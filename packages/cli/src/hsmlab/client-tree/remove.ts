import { readdir, rm, rmdir } from 'node:fs/promises'
import { basename, dirname, join, resolve } from 'node:path'
import * as E from 'fp-ts/lib/Either.js'
import { isSystemError } from '@hsmlab/adapter-node/local'
import { certificateIn, settingsHomeOf, settingsIn } from '@hsmlab/cloudhsm-cli'
import type { Problem } from '@hsmlab/operator-api'
import { type Outcome, commandResult } from '../outcome.ts'
import { providerPathOf, unregisterProvider } from './key-storage-provider.ts'
import { unlinkOpenssl } from './openssl-links.ts'
import { digestOfFile, readRecord, RECORD_PATH, type TreeRecord } from './record.ts'
import { LOG_FOLDER, nameIn } from './tree-files.ts'
import { treeProblem } from './tree-problem.ts'

/** Removes a folder if it exists and is empty. */
const removeIfEmpty = async (path: string): Promise<void> => {
  try {
    await rmdir(path)
  } catch (cause) {
    const isFine = isSystemError(cause) && ['ENOTEMPTY', 'EEXIST', 'ENOENT', 'ENOTDIR', 'EBUSY'].includes(cause.code)
    if (!isFine) throw cause
  }
}

/** All files below a folder. */
const filesIn = async (folder: string): Promise<ReadonlyArray<string>> => {
  try {
    const entries = await readdir(folder, { withFileTypes: true, recursive: true })
    return entries.filter((entry) => !entry.isDirectory()).map((entry) => join(entry.parentPath, entry.name))
  } catch (cause) {
    if (isSystemError(cause) && (cause.code === 'ENOENT' || cause.code === 'ENOTDIR')) return []
    throw cause
  }
}

/** Files that users and programs add to a client: certificates, settings and logs. Other software may share the folder. */
const ADDED = /^(?:cloudhsm-|customerCA)/

/** Removes the unmodified files, and resolves to the modified files. */
export const removeUnchanged = async (prefix: string, files: TreeRecord['files']): Promise<ReadonlyArray<string>> => {
  const changed: string[] = []
  for (const [path, digests] of Object.entries(files)) {
    const found = await digestOfFile(resolve(prefix, path))
    if (found === undefined) continue
    if (digests.includes(found)) await rm(resolve(prefix, path))
    else changed.push(path)
  }
  return changed
}

/** Removes the unmodified files of `record`. Resolves to the remaining files, in the format of `nameIn`. */
export const removeRecorded = async (prefix: string, record: TreeRecord): Promise<ReadonlyArray<string>> => {
  const left = new Set(await removeUnchanged(prefix, record.files))
  await rm(join(prefix, RECORD_PATH), { force: true })
  // Innermost first.
  for (const folder of record.folders.toReversed()) await removeIfEmpty(folder)
  const home = settingsHomeOf(prefix)
  const isBelow = (top: string, folder: string): boolean => nameIn(top, folder) !== folder
  const created = record.folders.filter((folder) => isBelow(prefix, folder) || isBelow(home, folder))
  const shared = [dirname(settingsIn(home, 'cli')), dirname(certificateIn(home)), join(home, LOG_FOLDER.path)]
  for (const folder of [...created, ...shared]) {
    for (const file of await filesIn(folder)) {
      if (created.includes(folder) || ADDED.test(basename(file))) left.add(nameIn(prefix, file))
    }
  }
  return [...left].toSorted()
}

/** A key storage provider that somebody has replaced stays registered, as its file stays. */
const unregisterOwn = async (prefix: string, { files }: TreeRecord): Promise<E.Either<Problem, void>> => {
  const library = providerPathOf(prefix)
  if (library === undefined) return E.right(undefined)
  const found = await digestOfFile(library)
  return found !== undefined && files[library]?.includes(found) ? unregisterProvider(library) : E.right(undefined)
}

/** Implements `hsmlab install-client --remove`. */
export const removeClient = async (prefix: string): Promise<Outcome> => {
  try {
    const record = await readRecord(prefix)
    if (record === undefined) {
      const message = `hsmlab has installed no client in ${prefix}. Name its folder with --prefix.`
      return E.left({ code: 'NotInstalled', message })
    }
    const unregistered = await unregisterOwn(prefix, record)
    if (E.isLeft(unregistered)) return unregistered
    await unlinkOpenssl(prefix)
    const kept = await removeRecorded(prefix, record)
    const others = kept.length === 0 ? '' : ` These files are yours, and stay: ${kept.join(', ')}`
    return E.right(commandResult({ prefix, kept }, `Removed the client from ${prefix}.${others}`))
  } catch (cause) {
    return E.left(treeProblem(prefix, 'removed from', cause))
  }
}
