import { readdir, stat } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'

const ENTRIES_MAX = 2000
const IGNORED = new Set(['.git', '.hsmlab', '.pytest_cache', '__pycache__', 'node_modules'])

/** The modification times of the files nearest to the current folder. This is only a hint, so unreadable entries are skipped. */
const modificationTimes = async (): Promise<ReadonlyMap<string, number>> => {
  const times = new Map<string, number>()
  const paths = ['.']
  for (const path of paths) {
    const stats = await stat(path).catch(() => undefined)
    if (stats?.isFile() === true) times.set(path, stats.mtimeMs)
    const names = stats?.isDirectory() === true ? await readdir(path).catch(() => []) : []
    // The instances of the search live in the temporary folder, which may be under the current one.
    const isOwn = (name: string): boolean => name.startsWith('hsmlab-') && resolve(path) === resolve(tmpdir())
    const kept = names.filter((name) => !IGNORED.has(name) && !isOwn(name)).slice(0, ENTRIES_MAX - paths.length)
    paths.push(...kept.map((name) => join(path, name)))
  }
  return times
}

/** Runs `work`, and calls `onWrite` with a file under the current folder that changed meanwhile. Parallel runs would share that file. */
export const watchingFolder = async <A>(work: () => Promise<A>, onWrite: (path: string) => void): Promise<A> => {
  const before = await modificationTimes()
  const result = await work()
  const written = [...(await modificationTimes())].find(([path, time]) => (before.get(path) ?? time) !== time)
  if (written !== undefined) onWrite(written[0])
  return result
}
