import test from 'ava'
import { WYCHEPROOF_FILES } from '@hsmlab/crypto/contract'
import { drawnShare } from '../wycheproof-files.ts'
import { opensslVectorTests, rows } from './openssl-vectors.ts'

opensslVectorTests(test, drawnShare())

test('packages/hsm/crypto/test/README.md has correct totals and lists every file', (t) => {
  const counts = rows.flatMap((row) => {
    const [, name, tests, checked] = /^\| `(\w+)` \| (\d+) \| (\d+) \|/.exec(row) ?? []
    return name === undefined ? [] : [{ name, tests: Number(tests), checked: Number(checked) }]
  })
  const sum = (of: 'tests' | 'checked') => counts.reduce((total, count) => total + count[of], 0)
  t.deepEqual(counts.map(({ name }) => name).toSorted(), [...WYCHEPROOF_FILES.keys()].toSorted())
  t.true(rows.includes(`| **all ${counts.length}** | ${sum('tests')} | ${sum('checked')} | |`), `${sum('checked')}`)
})
