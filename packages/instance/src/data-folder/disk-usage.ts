import { existsSync, lstatSync, readdirSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { setImmediate } from 'node:timers/promises'
import { systemClock } from '@hsmlab/adapter-node'
import { fileSystemSpace } from '@hsmlab/adapter-node/local'
import { bytesText, DISK_HINT, type DiskUsage, INODES_HINT, START_BYTES, START_INODES } from '@hsmlab/operator-api'
import { type Clock, inTime } from '@hsmlab/ports'

const PAUSE_MILLIS_MIN = 5000
/** The pause after a measurement grows with the number of files, so that polling a large folder costs no more than polling a small one. */
const PAUSE_MILLIS_PER_FILE = 10
const WAIT_MILLIS_MAX = 500
const FILES_PER_TURN = 128
const BLOCK_BYTES = 512

/** A watcher gets each change of the status, and the exact free space of a shared disk changes all the time. */
const rounded = (bytes: number): number => Number(bytes.toPrecision(3))

const spaceAt = (path: string): DiskUsage => {
  const { freeBytes, freeInodes, ...totals } = fileSystemSpace(path)
  return {
    ...(freeBytes !== undefined && { freeBytes: rounded(freeBytes) }),
    ...(freeInodes !== undefined && { freeInodes: rounded(freeInodes) }),
    ...totals,
  }
}

/**
 * Counts like `du`: allocated blocks, no targets of symbolic links, and a file once although checkpoints link to it. The calls are
 * synchronous, because asynchronous ones would queue with the signatures and writes in the thread pool.
 */
const sizeOf = async (root: string): Promise<Readonly<{ bytes: number; files: number }>> => {
  const [paths, linked] = [[`${root}/`], new Set<bigint>()]
  let [bytes, files] = [0, 0]
  for (let path = paths.pop(); path !== undefined; path = paths.pop()) {
    if ((files += 1) % FILES_PER_TURN === 0) await setImmediate()
    // Logs remove files while they compact.
    const stats = lstatSync(path, { bigint: true, throwIfNoEntry: false })
    if (stats === undefined || linked.has(stats.ino)) continue
    if (stats.isDirectory()) for (const name of readdirSync(path)) paths.push(join(path, name))
    else if (stats.nlink > 1) linked.add(stats.ino)
    bytes += Number(stats.blocks) * BLOCK_BYTES
  }
  return { bytes, files }
}

/**
 * Measures the data folder on demand. The free space is always current. The size is cached, and is measured again in the background. Only
 * a call after a long time without calls waits for that, and gets the previous size, or none, if the folder has too many files.
 */
export const diskMeter = (root: string, clock: Clock = systemClock): (() => Promise<DiskUsage>) => {
  let [size, dueMillis]: [DiskUsage, number] = [{}, -Infinity]
  const measure = async (): Promise<void> => {
    dueMillis = Infinity
    const found = await sizeOf(root).catch(() => undefined)
    size = found?.bytes ? { folderBytes: rounded(found.bytes) } : {}
    dueMillis = clock.monotonicMillis() + Math.max((found?.files ?? 0) * PAUSE_MILLIS_PER_FILE, PAUSE_MILLIS_MIN)
  }
  let firstWait: Promise<unknown> | undefined
  return async () => {
    const now = clock.monotonicMillis()
    if (now > dueMillis + PAUSE_MILLIS_MIN) firstWait = inTime(clock, WAIT_MILLIS_MAX, measure())
    else if (now >= dueMillis) void measure()
    await firstWait
    return { ...size, ...spaceAt(root) }
  }
}

/** Adds the free and the needed space to the message of a failed start, if the disk has too little, and otherwise `otherHint`. */
export const withSpaceNeeded = (message: string, root: string, otherHint?: string): string => {
  if (!existsSync(root) && dirname(root) !== root) return withSpaceNeeded(message, dirname(root), otherHint)
  const { freeBytes = Infinity, freeInodes = Infinity } = spaceAt(root)
  if (freeInodes < START_INODES && freeBytes >= START_BYTES)
    return `${message}\nThe disk has ${freeInodes} free inodes, and a start needs up to ${START_INODES}. ${INODES_HINT}`
  return freeBytes >= START_BYTES
    ? `${message}${otherHint === undefined ? '' : ` ${otherHint}`}`
    : `${message}\nThe disk has ${bytesText(freeBytes)} free, and a start needs up to ${bytesText(START_BYTES)}. ${DISK_HINT}`
}
