import { execFileSync } from 'node:child_process'
import { join } from 'node:path'
import { root, sources } from '../build/sources.mjs'
import { MAIN_END_TO_END, SLOW_PACKAGE_TESTS } from './test-tiers.mjs'

/** Selects test files, and groups them into processes. A file is named by the path of its source, relative to the root. */

export const TEST_FILES = sources().filter((path) => path.endsWith('.test.ts'))

const isEndToEnd = (source) => source.startsWith('test/')

/** The package of a file, or the subject of an end-to-end file. */
export const ownerOf = (source) => /^[^/]+(\/[^/]+(?=\/))?/.exec(source)[0]

/** Whether `npm test` runs the file. */
export const isQuick = (source) =>
  isEndToEnd(source)
    ? MAIN_END_TO_END.includes(source)
    : !source.endsWith('.sim.test.ts') && !SLOW_PACKAGE_TESTS.includes(source)

/** Whether the file needs bundled programs and native libraries, and not only the compiler's output. */
export const needsPrograms = (source) => isEndToEnd(source) || source.endsWith('.int.test.ts')

/** The folders of the packages that differ from the branch `main` or from `TURBO_SCM_BASE`, and of those that depend on them. */
export const affectedPackages = () => {
  const args = [join(root, 'node_modules/turbo/bin/turbo'), 'ls', '--affected', '--output=json', '--no-update-notifier']
  const env = { ...process.env, TURBO_TELEMETRY_DISABLED: '1' }
  const { packages } = JSON.parse(execFileSync(process.execPath, args, { cwd: root, env, encoding: 'utf8' }))
  return packages.items.map(({ path }) => path)
}

/** An estimate, by which long processes start first and shards get equal shares. */
const weightOf = (source) => (isEndToEnd(source) || !isQuick(source) ? 10 : 1)

/**
 * Groups files into processes, heaviest first. The files of a package or subject form a pack, which shares one process. The `.int` and
 * `.sim` files of a package each keep their own.
 */
export const processesFor = (files) => {
  const processes = new Map()
  for (const source of files) {
    const isPack = isEndToEnd(source) || !/\.(int|sim)\.test\.ts$/.test(source)
    const name = isPack ? ownerOf(source) : source.replace('/test/', '/').replace(/\.test\.ts$/, '')
    const { members = [], weight = 0 } = processes.get(name) ?? {}
    processes.set(name, { name, isPack, members: [...members, source], weight: weight + weightOf(source) })
  }
  return [...processes.values()].sort((a, b) => b.weight - a.weight || (a.name < b.name ? -1 : 1))
}

/** Share number `index` of `count`, from 1. Each process goes to the shard that is lightest so far. */
export const shardOf = (processes, index, count) => {
  const weights = Array.from({ length: count }, () => 0)
  return processes.filter(({ weight }) => {
    const lightest = weights.indexOf(Math.min(...weights))
    weights[lightest] += weight
    return lightest === index - 1
  })
}
