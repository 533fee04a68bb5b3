import { ground } from '../../src/ground.ts'
import { planHistory } from '../../src/history/plan.ts'
import { runHistory } from '../../src/history/run-history.ts'

/** Runs seeds from `first` until `findsMax` of them have failed, or `seedsMax` have run. Writes both counts as JSON. */

const [first = 1, seedsMax = 1, findsMax = 1] = process.argv.slice(2).map(Number)

let [seeds, finds] = [0, 0]
for (; seeds < seedsMax && finds < findsMax; seeds += 1) {
  const { violations } = await runHistory(ground, planHistory(first + seeds))
  if (violations.length > 0) finds += 1
}
process.stdout.write(JSON.stringify({ seeds, finds }))
