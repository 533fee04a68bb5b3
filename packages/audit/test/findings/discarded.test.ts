import test from 'ava'
import type { DiscardedFinding } from '@hsmlab/protocol/local'
import { withAccepted } from '../../src/findings/accepted.ts'
import { discardedFinding, findingsOfDiscarded, mergeDiscarded } from '../../src/findings/discarded-findings.ts'
import { type Finding, finding } from '../../src/findings/finding.ts'
import type { RuleName } from '../../src/findings/rules.ts'

const about = (name: string, id = name, rule: RuleName = 'extractable-key'): Finding =>
  finding(rule, { kind: 'hsm-key', id, name }, { message: '', who: '', evidence: [], mend: { text: '', commands: [] } })

const afterTests = (tests: ReadonlyArray<ReadonlyArray<Finding>>): ReadonlyArray<DiscardedFinding> =>
  tests.reduce<ReadonlyArray<DiscardedFinding>>(
    (known, found, index) =>
      mergeDiscarded([...known, ...found.map((each) => discardedFinding(each, `test ${index}`))]),
    [],
  )

test('a finding that still holds is listed once, but a namesake and a key with the same handle are listed too', (t) => {
  const kept = about('kept', '0x1')
  const names = (...tests: ReadonlyArray<ReadonlyArray<Finding>>) =>
    findingsOfDiscarded(afterTests(tests), [kept, about('new', '0x2')]).map(({ id }) => id)
  t.deepEqual(names([kept], [kept]), [])
  t.deepEqual(names([kept, about('kept', '0x2')], [kept]), ['extractable-key/0x2/discarded/kept'])
  t.deepEqual(names([kept, about('old', '0x2')]), ['extractable-key/0x2/discarded/old'])
})

test('a flood of findings is bounded, leaves room for other rules, and cannot be accepted by its names', (t) => {
  const flood = Array.from({ length: 300 }, (_, index) => [about(`temporary-${index}`)])
  const all = findingsOfDiscarded(afterTests([...flood, [about('payroll'), about('x', 'x', 'exported-key')]]), [])
  t.is(all.length, 102)
  const { findings } = withAccepted(all, [{ line: 1, pattern: 'extractable-key/temporary-*', reason: '' }])
  t.deepEqual(
    findings.map(({ rule, subject }) => `${rule} ${subject.name}`),
    ['extractable-key too many to list', 'exported-key x'],
  )
})
