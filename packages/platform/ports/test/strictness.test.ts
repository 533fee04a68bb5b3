import test from 'ava'
import { defaultRulesOff, enforcedRules, LENIENCIES, ruleNote, rulesOffText, strictnessOf } from '../src/index.ts'

test("a rule's note follows a sentence, and never a command that users copy", (t) => {
  const note = '[AWS rule weak-ecdsa-hash; --allow-rule turns it off]'
  t.is(ruleNote('weak-ecdsa-hash'), note)
  t.is(ruleNote('weak-ecdsa-hash', 'Use a longer hash.'), `Use a longer hash. ${note}`)
  t.is(ruleNote('weak-ecdsa-hash', 'Run: configure-cli --help'), `${note} Run: configure-cli --help`)
})

test('45 rules hold by default, all with --strict, and none with --no-strict', (t) => {
  t.deepEqual(
    [undefined, true, false].map((strict) => enforcedRules({ strict }).length),
    [45, LENIENCIES.length, 0],
  )
  const { refuses } = strictnessOf({})
  t.deepEqual((['failover', 'non-private-key', 'long-pin', 'new-grant'] as const).map(refuses), [
    true,
    true,
    false,
    false,
  ])
  t.false(strictnessOf({ strict: false }).isChecked())
})

test('--allow-rule turns off exactly its rule in each mode', (t) => {
  for (const strict of [undefined, true, false]) {
    for (const rule of LENIENCIES) {
      const others = enforcedRules({ strict }).filter((each) => each !== rule)
      t.deepEqual(LENIENCIES.filter(strictnessOf({ strict, allowedRules: [rule] }).enforces), others)
    }
  }
})

test('only default rules are reported as off', (t) => {
  const textOf = (mode: Parameters<typeof defaultRulesOff>[0]) => rulesOffText(defaultRulesOff(mode))?.split(', so ')[0]
  t.is(textOf({}), undefined)
  t.is(textOf({ strict: true, allowedRules: ['long-pin'] }), undefined)
  t.is(textOf({ strict: true, allowedRules: ['failover'] }), 'A default rule is off (failover)')
  t.is(textOf({ allowedRules: ['key-pair', 'failover'] }), '2 default rules are off (failover, key-pair)')
  t.is(textOf({ strict: false }), 'All 45 default rules are off (--no-strict)')
})
