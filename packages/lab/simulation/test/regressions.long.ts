import test from 'ava'
import { regressionErrors } from './mutants/noticed.ts'
import { REGRESSIONS } from './regressions/all.ts'
import { runScript } from './regressions/scripted-cluster.ts'

/** Each seed has other network and disk delays. A script that depends on them fails with some seeds. */
const SEEDS = 10

for (const [index, { title, script, settings = {}, bug, symptom }] of REGRESSIONS.entries()) {
  test.serial(`with any timing, ${title}`, async (t) => {
    for (let seed = 1; seed <= SEEDS; seed += 1)
      await t.notThrowsAsync(runScript(script, settings, seed), `seed ${seed}`)
  })

  test.serial(`with the planted bug ${bug.name}, this fails: ${title}`, async (t) => {
    for (const error of await regressionErrors(bug, index, SEEDS)) t.regex(error, symptom)
  })
}
