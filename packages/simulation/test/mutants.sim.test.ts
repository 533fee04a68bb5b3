import test from 'ava'
import { detectMutant } from './mutants/noticed.ts'
import { isFirstOfItsPromise, plantedBugTests } from './mutants/planted-bug-tests.ts'

plantedBugTests(test, isFirstOfItsPromise)

/** Planted exceptions: one in a timer of an HSM, one in a promise without a handler. */
const EXCEPTIONS = [
  { how: 'thrown', search: 'let isNeeded = false;', replacement: "throw new Error('it falls');" },
  {
    how: 'rejected without a handler',
    search: 'let isNeeded = false;',
    replacement: "void Promise.reject(new Error('it falls')); let isNeeded = false;",
  },
]
for (const { how, search, replacement } of EXCEPTIONS) {
  test(`an error that is ${how} fails its seed`, async (t) => {
    const mutant = { name: how, module: 'hsm-node/dist/src/channel/heartbeats.js', search, replacement }
    const { seed, promises, what } = await detectMutant(mutant, 1, 1)
    t.is(seed, 1)
    t.true(promises.includes('P7'))
    t.regex(what ?? '', /it falls/)
  })
}

test('the checks find nothing without a planted bug', async (t) => {
  const harmless = {
    name: 'none',
    module: 'hsm-node/dist/src/peers/peer-sync.js',
    search: 'await freshRound(peer);',
    replacement: 'await freshRound(peer);',
  }
  t.deepEqual(await detectMutant(harmless, 1, 2), { promises: [] })
})
