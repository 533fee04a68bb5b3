import test from 'ava'
import { filesUnder, read } from '../support/repository.ts'
import { KINDS } from './offered/facts.ts'

const PAGE = 'docs/reference/stability.md'

/** The checks of each promise: kinds of facts in `offered.txt`, and test files in this folder. */
const CHECKS: Readonly<Record<string, ReadonlyArray<string>>> = {
  'Commands, options and exit codes': ['command', 'option', 'exit'],
  'Documented variables, settings and scenario files': ['variable', 'env', 'setting', 'scenario'],
  'Documented JSON, CSV columns and metric names': ['json', 'csv', 'metric'],
  'The HTTP API': ['openapi'],
  'Ids of findings, and names of rules and scenarios': ['id', 'finding', 'name'],
  'Documented names of `hsmlab/client`, `hsmlab/events` and the test kits': ['export', 'pytest', 'java'],
  'Stored data, saved states and bundles': ['data-folder.int.test.ts'],
  'AWS operations, PKCS#11 calls and Java calls': ['aws', 'pkcs11', 'java'],
}

test(`each promise of ${PAGE} has its checks`, (t) => {
  const cells = read(PAGE).match(/(?<=^\| ).*?(?= +\|)/gm) ?? []
  t.deepEqual(cells.slice(2), Object.keys(CHECKS))
  t.true(Object.values(CHECKS).every((checks) => checks.length > 0))
})

test('each check exists, and each kind of fact belongs to a promise', (t) => {
  const files = filesUnder('test/released')
  const kinds = Object.values(CHECKS)
    .flat()
    .filter((check) => !files.includes(`test/released/${check}`))
  t.deepEqual([...new Set(kinds)].toSorted(), Object.values(KINDS).flat().toSorted())
})
