import test from 'ava'
import type { DiscardedFinding } from '@hsmlab/operator-api'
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

const flood = (count: number) => Array.from({ length: count }, (_, index) => about(`temporary-${index}`))
const notAccepted = (discarded: ReadonlyArray<DiscardedFinding>, current: ReadonlyArray<Finding> = []) =>
  withAccepted(findingsOfDiscarded(discarded, current), [
    { line: 1, pattern: 'extractable-key/temporary-*', reason: '' },
  ]).findings.map(({ id }) => id)

test('findings past the first hundred are accepted by name, and those with other names still count', (t) => {
  const [kept, other] = [about('kept', '0x1'), about('other', '0x2')]
  const last = [kept, other, about('payroll', '0x3'), about('kept', '0x4')]
  const discarded = afterTests([...flood(150).map((each) => [each]), flood(5000), last, last])
  const expected = ['extractable-key/0x4/discarded/kept', 'extractable-key/0x3/discarded/payroll']
  t.deepEqual(notAccepted(discarded, [kept, other]), expected)
  t.deepEqual(notAccepted(mergeDiscarded([...afterTests([flood(200)]), ...discarded]), [kept, other]), expected)
})

test('a flood of findings is bounded, leaves room for other rules, and cannot be accepted by its names', (t) => {
  const discarded = afterTests([flood(25_000), [about('payroll'), about('x', 'x', 'exported-key')], []])
  t.true(JSON.stringify(discarded).length < 810_000)
  t.deepEqual(notAccepted(discarded), [
    'extractable-key/others/discarded/too many to list',
    'exported-key/x/discarded/x',
  ])
})
