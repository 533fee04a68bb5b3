import { type FSWatcher, watch } from 'node:fs'
import { readdir } from 'node:fs/promises'
import { join, posix, sep } from 'node:path'
import { intactHeadCell } from '@hsmlab/adapter-leveldb'
import { claimedHead } from '@hsmlab/event-store'
import type { Service } from '../services/service.ts'

/** The end of a log according to its head file. `repair`: the newest folder that a repair has left beside it, or an empty string. */
export type LogHead = Readonly<{ log: string; records: number; hash: string; repair: string }>

const namesIn = async (folder: string): Promise<ReadonlyArray<string>> =>
  (await readdir(folder).catch((): string[] => [])).sort()

/** A zone has a log for each HSM. */
const logsOf = async (root: string, { zone, logFolders = [] }: Service): Promise<ReadonlyArray<string>> => {
  if (zone === undefined) return logFolders
  const hsms = logFolders.map(async (folder) => (await namesIn(join(root, folder))).map((hsm) => join(folder, hsm)))
  return (await Promise.all(hsms)).flat()
}

const headOf = async (root: string, log: string): Promise<ReadonlyArray<LogHead>> => {
  const cell = await intactHeadCell(join(root, log, 'head'))
  const head = cell && claimedHead(cell)
  if (head === undefined) return []
  // Listed after the head was read: a repair creates its folder before it replaces the head.
  const repair = (await namesIn(join(root, log))).findLast((name) => name.startsWith('damaged-')) ?? ''
  const hash = Buffer.from(head.hash).toString('base64url')
  return [{ log: log.replaceAll(sep, posix.sep), records: head.revision, hash, repair }]
}

/**
 * The ends of the logs that `services` have in the data folder `root`. No log is opened, so the services may run. A log whose head
 * file is missing or damaged is left out: its service reports that damage.
 */
export const logHeads = async (root: string, services: ReadonlyArray<Service>): Promise<ReadonlyArray<LogHead>> => {
  const logs = (await Promise.all(services.map((service) => logsOf(root, service)))).flat()
  return (await Promise.all(logs.map((log) => headOf(root, log)))).flat()
}

/**
 * Watches the folders of a service's logs. `changed` resolves at their first change, or after `millisMax`. It resolves at once if a folder
 * cannot be watched, so that the caller falls back to polling.
 */
export const watchHeads = async (
  root: string,
  service: Service,
  millisMax: number,
): Promise<Readonly<{ changed: Promise<void>; close: () => void }>> => {
  const watchers: FSWatcher[] = []
  const { promise: changed, resolve: notify } = Promise.withResolvers<void>()
  const timer = setTimeout(notify, millisMax).unref()
  try {
    for (const folder of new Set([...(service.logFolders ?? []), ...(await logsOf(root, service))]))
      watchers.push(watch(join(root, folder), { persistent: false }, () => notify()).on('error', notify))
  } catch {
    notify()
  }
  const close = (): void => {
    clearTimeout(timer)
    for (const watcher of watchers) watcher.close()
  }
  return { changed, close }
}
