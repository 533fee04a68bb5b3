import { randomInt } from 'node:crypto'
import { countFinds } from './noticed.ts'
import { PLANTED_BUGS } from './planted-bugs.ts'

/**
 * Prints for each planted bug how many seeds it takes to notice it, on average from a seed drawn by lot, as
 * `name: average`. Ends with 1 when one takes more than `AVERAGE_MAX`.
 *
 *     averages.js [FINDS [NAME ...]]
 */

const AVERAGE_MAX = 50
const [wanted = '16', ...names] = process.argv.slice(2)
const findsMax = Number(wanted)

for (const { mutant } of PLANTED_BUGS) {
  if (names.length > 0 && !names.includes(mutant.name)) continue
  const { seeds, finds } = await countFinds(mutant, randomInt(2 ** 40), 2 * AVERAGE_MAX * findsMax, findsMax)
  const average = seeds / finds
  console.log(`${mutant.name}: ${finds === 0 ? `more than ${seeds}` : average.toFixed(1)}`)
  if (average > AVERAGE_MAX) process.exitCode = 1
}
