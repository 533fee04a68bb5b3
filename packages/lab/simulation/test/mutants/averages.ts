import { SEED } from '@hsmlab/ports/seed'
import { countFinds } from './noticed.ts'
import { PLANTED_BUGS } from './planted-bugs.ts'

/**
 * Prints `name: average` for each planted bug: the average number of seeds needed to detect it, starting from `HSMLAB_SEED`. Exits with 1
 * if a bug needs clearly more than `AVERAGE_MAX`.
 *
 * Usage: averages.js [FINDS [NAME ...]]
 */

const AVERAGE_MAX = 50
const [wanted = '16', ...names] = process.argv.slice(2)
const findsMax = Number(wanted)

/** Detection is random. A bug whose true average is `AVERAGE_MAX` needs more seeds than this in about one run of 400. */
const seedsMax = Math.ceil(AVERAGE_MAX * (findsMax + 3 * Math.sqrt(findsMax) + 2))

for (const { mutant } of PLANTED_BUGS) {
  if (names.length > 0 && !names.includes(mutant.name)) continue
  const { seeds, finds } = await countFinds(mutant, SEED, seedsMax, findsMax)
  const average = seeds / finds
  console.log(`${mutant.name}: ${finds === 0 ? `more than ${seeds}` : average.toFixed(1)}`)
  if (finds < findsMax) process.exitCode = 1
}
