import test from 'ava'
import { SEED } from '@hsmlab/ports/seed'
import { pureEngine } from '../src/engine/simulation-engine.ts'
import { ground } from '../src/ground.ts'
import { planHistory } from '../src/history/plan.ts'
import { runHistory } from '../src/history/run-history.ts'
import type { Plan } from '../src/history/steps.ts'

/** `hsmlab simulate` is for long runs. */
const SEEDS = Array.from({ length: 7 }, (_, index) => SEED + index)

/** Valid histories that are easy to accuse: a key from a closing step, both keys of a pair, and a single HSM without the controller. */
const RARE_SEEDS = [147_828_895, 147_829_285, 147_830_388]

for (const seed of [...SEEDS, ...RARE_SEEDS]) {
  test(`a cluster keeps its promises through the history of seed ${seed}`, async (t) => {
    const { violations, journal } = await runHistory(ground, planHistory(seed))
    t.deepEqual(violations, [], `hsmlab simulate --seed ${seed} --runs 1`)
    t.true(journal.records.some(({ outcome }) => outcome._tag === 'ok'))
  })
}

test('the same seed gives the same history with both engines', async (t) => {
  const { steps, ...rest } = planHistory(11)
  const plan: Plan = { ...rest, cryptography: 'real', faultsEndAt: 700, steps: steps.filter(({ at }) => at < 700) }
  const { traceHash } = await runHistory(ground, plan)
  t.is((await runHistory(ground, plan)).traceHash, traceHash)
  t.is(
    (await runHistory({ ...ground, engines: { ...ground.engines, real: () => pureEngine } }, plan)).traceHash,
    traceHash,
  )
  t.not((await runHistory(ground, { ...plan, seed: 12 })).traceHash, traceHash)
})
