import { randomInt } from 'node:crypto'
import { noticed } from './noticed.ts'
import { PLANTED_BUGS } from './planted-bugs.ts'

/**
 * Prints for each planted bug how many seeds it takes to notice it, on average from seeds drawn by lot, as
 * `name: average`. Ends with 1 when one takes more than `AVERAGE_MAX`.
 *
 *     averages.js [DRAWS [NAME ...]]
 */

const [draws = '8', ...names] = process.argv.slice(2)
const DRAWS = Number(draws)
/** A draw without a find counts as this many seeds. */
const SEEDS_MAX = 300
const AVERAGE_MAX = 50

for (const { mutant } of PLANTED_BUGS) {
  if (names.length > 0 && !names.includes(mutant.name)) continue
  let seeds = 0
  for (let draw = 0; draw < DRAWS; draw += 1) {
    const first = randomInt(2 ** 40)
    const { seed } = await noticed(mutant, first, SEEDS_MAX)
    seeds += seed === undefined ? SEEDS_MAX : seed - first + 1
  }
  const average = seeds / DRAWS
  console.log(`${mutant.name}: ${average.toFixed(1)}`)
  if (average > AVERAGE_MAX) process.exitCode = 1
}
