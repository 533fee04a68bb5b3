import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import { AVA } from './run-ava.mjs'
import { SEED } from './seed.mjs'
import { TEST_FILES } from './test-files.mjs'
import { ALWAYS_IN_CI, CI_PART_SECONDS_MAX, NEVER_IN_CI } from './test-tiers.mjs'
import { compiledOf, root, sources } from '../build/sources.mjs'

/**
 * The parts that `npm run test:long` can run. A part has an `id` (`subject/name`) and the `args` of a Node process. `findings` extracts the
 * summary lines from its output.
 */

export const OUTPUT = 'dist/test-long'

const HSMLAB = 'packages/cli/bin/hsmlab.mjs'

/** The usual time of each part, on two cores that other parts keep busy. */
const SECONDS_FILE = join(import.meta.dirname, 'long-seconds.json')
const SECONDS = JSON.parse(readFileSync(SECONDS_FILE, 'utf8'))
const SECONDS_OF_A_NEW_PART = 600
/** The time of a shorter part depends mostly on the parts beside it. */
const SECONDS_MIN = 30

/** Each `.long.ts` file. Its subject is its folder in test/, or its package. */
const fileParts = () =>
  sources()
    .filter((source) => source.endsWith('.long.ts'))
    .map((source) => ({
      id: `${source.split('/')[1]}/${basename(source, '.long.ts')}`,
      args: [AVA, '--serial', '--timeout', '2h', compiledOf(source)],
      isAva: true,
      usesDocker: readFileSync(join(root, source), 'utf8').includes('/support/compose/'),
    }))

const scenarioParts = () =>
  readdirSync(join(root, 'chaos'))
    .filter((file) => file.endsWith('.yaml'))
    .map((file) => ({
      id: `chaos/${basename(file, '.yaml')}`,
      args: [HSMLAB, 'chaos', 'run', join('chaos', file), '--fresh', '--report', join(OUTPUT, 'chaos')],
    }))

const whole = (value) => Math.round(value).toLocaleString('en-US')

/** The simulation uses only one core while other parts run. */
const simulation = (isAlone, seed) => {
  const seconds = process.env.HSMLAB_LONG_SECONDS ?? '1800'
  return {
    id: 'simulation/batch',
    usualSeconds: Number(seconds) + SECONDS_MIN,
    args: [
      HSMLAB,
      'simulate',
      '--seed',
      `${seed}`,
      '--seconds',
      seconds,
      '--json',
      ...(isAlone ? [] : ['--jobs', '1']),
    ],
    findings: (stdout) => {
      const { runs, commands, faults, failures } = JSON.parse(stdout)
      const seeds = failures.map((failure) => failure.seed).join(', ')
      return [
        `simulation: ${whole(runs)} histories from seed ${seed}, ${whole(commands)} commands, ${whole(faults)} faults; ` +
          (failures.length === 0 ? 'no violation' : `violations with the seeds ${seeds}`),
      ]
    },
  }
}

const SECONDS_PER_FIND = 300

const plantedBugs = (finds = process.env.HSMLAB_BUG_FINDS ?? '2') => ({
  id: 'simulation/planted-bugs',
  args: ['packages/simulation/dist/test/mutants/averages.js', finds],
  usualSeconds: Number(finds) * SECONDS_PER_FIND,
  findings: (stdout) => [`average seeds until a planted bug is noticed: ${stdout.trim().replaceAll('\n', ', ')}`],
})

/** The generated tests of the other tiers again, with the seed of this run. */
const properties = () => ({
  id: 'properties/new-seed',
  args: [
    'scripts/test-runner/test.mjs',
    '--no-build',
    ...TEST_FILES.filter((source) => /fast-check|ports\/seed'/.test(readFileSync(join(root, source), 'utf8'))),
  ],
  isAva: true,
})

/** A name selects a part by its full id or by the name after the slash. `subject/` selects all parts of a subject. */
export const isNamed = ({ id }, name) =>
  name === id || name === basename(id) || (name.endsWith('/') && id.startsWith(name))

/** A part whose time is not recorded counts as expensive. */
export const isInCi = (part) => {
  const isIn = (names) => names.some((name) => isNamed(part, name))
  return isIn(ALWAYS_IN_CI) || (SECONDS[part.id] <= CI_PART_SECONDS_MAX && !isIn(NEVER_IN_CI))
}

/** All parts. The longest come first, so that no job is left with a long part at the end. */
export const longParts = ({ jobs = 1, seed = SEED } = {}) =>
  [simulation(jobs === 1, seed), plantedBugs(), properties(), ...fileParts(), ...scenarioParts()]
    .map((part) => ({ usualSeconds: Math.max(SECONDS[part.id] ?? SECONDS_OF_A_NEW_PART, SECONDS_MIN), ...part }))
    .sort((a, b) => b.usualSeconds - a.usualSeconds)

/** Stores the times of `results` as the usual ones, and forgets the parts that are gone. */
export const recordSeconds = (results) => {
  const seconds = { ...SECONDS, ...Object.fromEntries(results.map((each) => [each.id, Math.ceil(each.seconds)])) }
  const ids = longParts().map(({ id }) => id)
  writeFileSync(
    SECONDS_FILE,
    `${JSON.stringify(
      seconds,
      ids.sort((a, b) => (a < b ? -1 : 1)),
      2,
    )}\n`,
  )
}
