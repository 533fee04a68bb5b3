import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { utf8Bytes } from '@hsmlab/base'
import { readAccepted } from '../../src/findings/accepted.ts'
import { evaluateFacts } from '../../src/findings/evaluate-facts.ts'
import { factsWith, keyFacts } from '../support/facts.ts'

const FACTS = factsWith([keyFacts(1, 'pay roll'), keyFacts(2, 'caf\u{e9}'), keyFacts(3, 'key#3')])
const FIRST_ID = 'extractable-key/cluster-aaaaaaaaaaa/0x0000000000000001'

const evaluated = (text: string) => {
  const accepted = readAccepted(utf8Bytes(text))
  if (E.isLeft(accepted)) throw new Error(JSON.stringify(accepted.left))
  return evaluateFacts(FACTS, { accepted: accepted.right })
}

const acceptedBy = (text: string): ReadonlyArray<string> => evaluated(text).accepted.map(({ subject }) => subject.name)

test('a line accepts findings by rule, name, pattern or id', (t) => {
  t.is(acceptedBy('extractable-key').length, 3)
  t.deepEqual(acceptedBy('extractable-key/pay roll'), ['pay roll'])
  t.deepEqual(acceptedBy('extractable-key/pay'), [])
  t.deepEqual(acceptedBy('extractable-key/p*'), ['pay roll'])
  t.deepEqual(acceptedBy('extractable-key/key#3'), ['key#3'])
  t.deepEqual(acceptedBy('extractable-key/cafe\u{301}'), ['caf\u{e9}'])
  t.deepEqual(acceptedBy(FIRST_ID), ['pay roll'])
  t.deepEqual(acceptedBy('extractable-through-trusted-key/*'), [])
})

test('a file of accepted findings may contain pasted and editor-formatted text', (t) => {
  const forms = [`\u{feff}${FIRST_ID}\r\n`, `- ${FIRST_ID}`, `  "${FIRST_ID}",`, `${FIRST_ID}\u{a0}\t# why`]
  for (const text of forms) t.deepEqual(acceptedBy(text), ['pay roll'], JSON.stringify(text))
  for (const text of ['', '\n', '# none yet\n']) t.is(evaluated(text).findings.length, 3)
})

test('an accepted finding refers to its line, and lines that match nothing are stale', (t) => {
  const { accepted, stale } = evaluated(
    '# ours\nextractable-key/pay* # for backups\nextractable-key/gone\nextractable-key/pay r*',
  )
  t.like(accepted, [{ acceptedBy: { line: 2, reason: 'for backups' } }])
  t.deepEqual(stale, [{ line: 3, pattern: 'extractable-key/gone', reason: '' }])
})

test('a line without a rule is rejected with its line number but not quoted', (t) => {
  t.deepEqual(
    readAccepted(utf8Bytes('one-admin\nextractible-key/a\nPASSWORD=hunter2')),
    E.left([
      { line: 2, message: 'this line begins with no rule: did you mean extractable-key?' },
      { line: 3, message: 'this line begins with no rule: a line is RULE, RULE/NAME or an id, and # begins a comment' },
    ]),
  )
})
