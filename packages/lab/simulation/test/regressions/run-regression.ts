import { ground } from '../../src/ground.ts'
import { REGRESSIONS } from './all.ts'
import { runScript } from './scripted-cluster.ts'

/** Runs one of `REGRESSIONS` with the seeds from 1 to `seeds`. Writes the first error of each run as JSON, or `passed`. */

const [index = 0, seeds = 1] = process.argv.slice(2).map(Number)
const regression = REGRESSIONS[index]
const results: string[] = []
for (let seed = 1; regression !== undefined && seed <= seeds; seed += 1) {
  const errors: unknown[] = []
  const stopListening = ground.strays((cause) => void errors.push(cause))
  await runScript(regression.script, regression.settings ?? {}, seed).catch((cause: unknown) => errors.push(cause))
  await stopListening()
  const [first = 'passed'] = errors
  results.push(first instanceof Error ? first.message : String(first))
}
process.stdout.write(JSON.stringify(results))
