import { join } from 'node:path'
import test from 'ava'
import { causesOf, explored } from '../own-program/explored.ts'
import { privateHome } from '../own-program/private-home.ts'
import { root } from '../support/repository.ts'
import { hasTools } from '../support/tools.ts'

const example = (name: string): string => join(root, 'examples/signers', name)

const argumentsFor = (name: string): ReadonlyArray<string> =>
  name.endsWith('.py')
    ? ['--', 'python3', example(name)]
    : ['--fixtures', example('keys.yaml'), '--', process.execPath, example(name)]

const REPETITIONS = 10

/** The expected findings of each example signer. The first is the bug that the signer's own comment describes. */
const SIGNERS = {
  'no_retry.py': ['pkcs11-retry: fails', 'login: fails', 'handles: fails'],
  'no_new_login.py': ['login: fails'],
  'key_twice.py': ['lost-answer: leaves-more'],
  'kms-no-limit.mjs': ['time-out: hangs'],
  'corrected.py': [],
  'kms-corrected.mjs': [],
}

for (const [name, causes] of Object.entries(SIGNERS)) {
  const title =
    causes.length === 0 ? 'has no finding' : `has a bug that explore finds and reproduces ${REPETITIONS} times`
  test.serial(`${name} ${title}`, async (t) => {
    if (!hasTools(t, 'python3', 'libhsmlab_pkcs11.so')) return
    const home = await privateHome(t)
    const found = await explored(home, ...argumentsFor(name))
    t.deepEqual(causesOf(found), causes)
    t.is(found.status, causes.length === 0 ? 0 : 1)
    for (const { scenario } of found.findings.slice(0, 1)) {
      // Runs only two at a time, since ten hangs in a row come close to the timeout of a command.
      for (let repetition = 0; repetition < REPETITIONS / 2; repetition += 1) {
        const { stdout } = await home.hsmlab('chaos', 'run', '--json', scenario, scenario)
        const { runs } = JSON.parse(stdout.toString()) as { runs: ReadonlyArray<{ report?: { verdict: string } }> }
        t.deepEqual(
          runs.map(({ report }) => report?.verdict),
          ['failed', 'failed'],
        )
      }
    }
  })
}
