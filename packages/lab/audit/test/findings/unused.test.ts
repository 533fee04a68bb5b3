import test from 'ava'
import { evaluateFacts } from '../../src/findings/evaluate-facts.ts'
import { factsWith, keyFacts } from '../support/facts.ts'

for (const [what, more, isUndecided] of [
  ['a secret key', {}, true],
  ['a deleted key', { isDeleted: true }, false],
  ['a public key', { fixed: { CKA_CLASS: 'CKO_PUBLIC_KEY' } }, false],
  ['the material of a KMS key', { kmsArn: 'arn' }, false],
] as const) {
  test(`lost uses leave unused-key ${isUndecided ? 'undecided' : 'decided'} for ${what} without a use`, (t) => {
    const facts = factsWith([keyFacts(1, 'key', { ...more, lastUse: undefined })])
    t.is(evaluateFacts(facts, { lacksUses: true }).undecided !== undefined, isUndecided)
  })
}
