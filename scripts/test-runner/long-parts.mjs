// @ts-check
/** @import { Result, TestFile } from './types.d.ts' */
import { readFileSync, writeFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import { ownerOf, root, sourcesIn } from '../build/sources.mjs'
import { SOURCES, TEST_FILES } from './test-files.mjs'

/** The long parts: `.long.ts` files, scenarios, and the searches of the simulation. */

export const OUTPUT = 'dist/test-results'

const HSMLAB = 'packages/cli/bin/hsmlab.mjs'

/** @param {string} path */
const read = (path) => readFileSync(join(root, path), 'utf8')

/** The usual time of each part, on two cores that other parts keep busy. */
const SECONDS_FILE = 'scripts/test-runner/long-seconds.json'
const SECONDS = JSON.parse(read(SECONDS_FILE))
const SECONDS_OF_A_NEW_PART = 600
/** The time of a shorter part depends mostly on the parts beside it. */
const SECONDS_MIN = 30
const SECONDS_PER_FIND = 300
const { HSMLAB_LONG_SECONDS: SIMULATED_SECONDS = '1800', HSMLAB_BUG_FINDS: FINDS = '2' } = process.env

/** @type {(id: string, source: string, more: Partial<TestFile>) => TestFile} */
const part = (id, source, more) => {
  return {
    id,
    source,
    tier: 'long',
    usualSeconds: Math.max(SECONDS[id] ?? SECONDS_OF_A_NEW_PART, SECONDS_MIN),
    ...more,
  }
}

/** In `args`, $SEED stands for the seed of the run. */
export const LONG_PARTS = [
  ...SOURCES.filter((source) => source.endsWith('.long.ts')).map((source) => {
    const group = read(source).includes('/support/compose/') ? 'docker' : undefined
    return part(`${basename(ownerOf(source))}/${basename(source, '.long.ts')}`, source, { group })
  }),
  ...sourcesIn('chaos').flatMap((source) => {
    const args = [HSMLAB, 'chaos', 'run', source, '--fresh', '--seed', '1', '--report', `${OUTPUT}/reports`]
    return /^chaos\/[^/]+\.yaml$/.test(source)
      ? part(source.replace('.yaml', ''), source, { args, group: 'scenario' })
      : []
  }),
  part('simulation/batch', 'packages/lab/simulation/', {
    usualSeconds: Number(SIMULATED_SECONDS) + SECONDS_MIN,
    args: [HSMLAB, 'simulate', '--seed', '$SEED', '--seconds', SIMULATED_SECONDS, '--json', '--jobs', '1'],
    findings: (stdout) => {
      const { runs, commands, faults } = JSON.parse(stdout)
      return [`simulation: ${runs} histories, ${commands} commands, ${faults} faults; no violation`]
    },
  }),
  part('simulation/planted-bugs', 'packages/lab/simulation/', {
    usualSeconds: Number(FINDS) * SECONDS_PER_FIND,
    args: ['packages/lab/simulation/test/mutants/averages.ts', FINDS],
    findings: (stdout) => [`average seeds until a planted bug is noticed: ${stdout.trim().replaceAll('\n', ', ')}`],
  }),
  part('properties/new-seed', 'test/', {
    args: ['scripts/test-runner/test.mjs', '--no-build'].concat(
      TEST_FILES.map(({ source }) => source).filter((source) => /fast-check|ports\/seed'/.test(read(source))),
    ),
    findings: (stdout) => [`generated tests with the new seed: ${stdout.trim().split('\n').at(-1)}`],
  }),
]

/** A name is the id of a part, the name after its slash, or `subject/`. @type {(file: TestFile, name: string) => boolean} */
export const isNamed = ({ id }, name) =>
  name === id || name === basename(id) || (name.endsWith('/') && id.startsWith(name))

/** Stores the times of `results` as the usual ones, and forgets the parts that are gone. @param {Result[]} results */
export const recordSeconds = (results) => {
  const seconds = { ...SECONDS, ...Object.fromEntries(results.map((each) => [each.id, Math.ceil(each.seconds)])) }
  writeFileSync(join(root, SECONDS_FILE), `${JSON.stringify(seconds, LONG_PARTS.map(({ id }) => id).sort(), 2)}\n`)
}
