import { globSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import test from 'ava'
import { detectMutant } from './mutants/noticed.ts'
import { PLANTED_BUGS, SEEDS_MAX } from './mutants/planted-bugs.ts'
import { REGRESSIONS } from './regressions/all.ts'

const ROOT = join(import.meta.dirname, '../../../..')

for (const { title, promise, first, mutant } of PLANTED_BUGS) {
  if (first === undefined) continue
  test.serial(`${title} is detected within ${SEEDS_MAX} seeds`, async (t) => {
    const { seed, promises, what } = await detectMutant(mutant, first, SEEDS_MAX)
    t.log(`seed ${seed}: ${what}`)
    t.true(promises.includes(promise), promises.join(', '))
  })
}

test('every planted bug still fits its source file', (t) => {
  const mutants = [...PLANTED_BUGS.map(({ mutant }) => mutant), ...REGRESSIONS.map(({ bug }) => bug)]
  const sourceOf = (module: string): string => {
    const [file = module] = globSync(`{packages/*,services}/${module}`, { cwd: ROOT })
    return readFileSync(join(ROOT, file), 'utf8')
  }
  t.deepEqual(
    mutants.filter(({ module, search }) => !sourceOf(module).includes(search)),
    [],
  )
})

/** Planted exceptions: one in a timer of an HSM, one in a promise without a handler. */
const EXCEPTIONS = [
  { how: 'thrown', search: 'let isNeeded = false', replacement: "throw new Error('it falls');" },
  {
    how: 'rejected without a handler',
    search: 'let isNeeded = false',
    replacement: "void Promise.reject(new Error('it falls')); let isNeeded = false;",
  },
]
for (const { how, search, replacement } of EXCEPTIONS) {
  test(`an error that is ${how} fails its seed`, async (t) => {
    const mutant = { name: how, module: 'hsm-node/src/channel/heartbeats.ts', search, replacement }
    const { seed, promises, what } = await detectMutant(mutant, 1, 1)
    t.is(seed, 1)
    t.true(promises.includes('P7'))
    t.regex(what ?? '', /it falls/)
  })
}

test('the checks find nothing without a planted bug', async (t) => {
  const harmless = {
    name: 'none',
    module: 'hsm-node/src/peers/peer-sync.ts',
    search: 'await freshRound(peer)\n',
    replacement: 'await freshRound(peer);',
  }
  t.deepEqual(await detectMutant(harmless, 1, 2), { promises: [] })
})
