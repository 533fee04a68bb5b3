// @ts-check
/** @import { Job, TestFile } from './types.d.ts' */
import { basename } from 'node:path'
import { ownerOf, sources } from '../build/sources.mjs'
import { MAIN_END_TO_END, SLOW_PACKAGE_TESTS } from './test-tiers.mjs'

/** Lists the `.test.ts` files, and groups files into jobs. */

export const SOURCES = sources()

/** A pack takes further packages until it has this estimated time. */
const PACK_SECONDS = 60

/** @type {TestFile[]} */
export const TEST_FILES = SOURCES.filter((path) => path.endsWith('.test.ts')).map((source) => {
  const isSlow = source.startsWith('test/') || source.endsWith('.sim.test.ts') || SLOW_PACKAGE_TESTS.includes(source)
  const tier = !isSlow || MAIN_END_TO_END.includes(source) ? 'quick' : 'rest'
  return { id: source, source, tier, usualSeconds: isSlow ? 30 : 1 }
})

/** @param {Job} job */
const secondsOf = ({ files }) => files.reduce((sum, { usualSeconds }) => sum + usualSeconds, 0)

/**
 * Groups files into jobs, longest first. The files of a subject form a pack, and so do those of a few packages. Long parts, and the slow
 * `.int` and `.sim` files of packages, each have their own process.
 * @param {TestFile[]} files
 */
export const jobsFor = (files) => {
  const jobs = /** @type {Map<string, Job>} */ (new Map())
  /** The pack that the next package may join. @type {Job | undefined} */
  let open
  for (const file of files) {
    const [owner, isOfPackage] = [ownerOf(file.source), !file.source.startsWith('test/')]
    const isPack = file.tier !== 'long' && !(isOfPackage && file.tier === 'rest' && /\.(int|sim)\./.test(file.id))
    const name = isPack ? owner : file.id.replace('.test.ts', '')
    if (isPack && isOfPackage && !jobs.has(name) && open && secondsOf(open) < PACK_SECONDS) {
      jobs.set(name, Object.assign(open, { name: `${ownerOf(open.files[0].source)}..${basename(owner)}` }))
    }
    if (!jobs.get(name)?.files.push(file)) jobs.set(name, { name, isPack, files: [file] })
    if (isPack && isOfPackage) open = jobs.get(name)
  }
  return [...new Set(jobs.values())].sort((a, b) => secondsOf(b) - secondsOf(a))
}
