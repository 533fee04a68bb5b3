import { randomInt } from 'node:crypto'
import { readdirSync, readFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import { AVA } from './run-ava.mjs'
import { compiledOf, root, sources } from '../build/sources.mjs'

/**
 * The parts that `npm run test:long` can run. A part has an `id` (`subject/name`) and the `args` of a Node process. `findings` extracts the
 * summary lines from its output.
 */

export const OUTPUT = 'dist/test-long'

const HSMLAB = 'packages/cli/bin/hsmlab.mjs'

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
const simulation = (isAlone) => {
  const seed = randomInt(2 ** 40)
  const seconds = process.env.HSMLAB_LONG_SECONDS ?? '1800'
  return {
    id: 'simulation/batch',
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

const plantedBugs = () => ({
  id: 'simulation/planted-bugs',
  args: ['packages/simulation/dist/test/mutants/averages.js', process.env.HSMLAB_BUG_FINDS ?? '16'],
  findings: (stdout) => [`average seeds until a planted bug is noticed: ${stdout.trim().replaceAll('\n', ', ')}`],
})

/** These start first, so that no job is left with a long part at the end. */
const LONGEST = [
  'install/bare-debian',
  'faults/signers',
  'compose/compose',
  'simulation/batch',
  'simulation/planted-bugs',
  'clusters/large-cluster',
  'faults/damage',
  'faults/faults',
  'learn/exercises',
  'console/console',
  'terraform/',
  'testing/ci-containers',
]

/** A name selects a part by its full id or by the name after the slash. `subject/` selects all parts of a subject. */
export const isNamed = ({ id }, name) =>
  name === id || name === basename(id) || (name.endsWith('/') && id.startsWith(name))

/** All parts in start order. Scenarios come last because they measure pauses, and the heavy parts have finished by then. */
export const longParts = (jobs) => {
  const all = [simulation(jobs === 1), plantedBugs(), ...fileParts(), ...scenarioParts()]
  return [...new Set([...LONGEST.flatMap((name) => all.filter((part) => isNamed(part, name))), ...all])]
}
