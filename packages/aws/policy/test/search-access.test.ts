import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { type Choice, publicAddresses, ResourcePolicyCodec, searchAccess } from '../src/index.ts'
import { filledIn } from '../src/pattern.ts'
import { sampleTexts, type TextForm } from '../src/sample-texts.ts'

const samplesOf = (patterns: ReadonlyArray<string>, form: TextForm = {}) =>
  sampleTexts(
    patterns.map((pattern) => filledIn(pattern, undefined) ?? ''),
    form,
  )

test('there is one sample for each combination of matching patterns', (t) => {
  t.deepEqual(samplesOf(['a*', '*b']), { texts: ['x', 'a', 'b', 'ab'], isComplete: true })
  t.deepEqual(samplesOf(['x', 'a?']).texts, ['y', 'x', 'ax'])
  t.deepEqual(samplesOf(['a*', '1?', '123'], { letters: /\d/, length: 2 }).texts, ['99', '19'])
  t.deepEqual(samplesOf(['<a>', 'b'], { prefix: '<', suffix: '>' }).texts, ['x', 'a'])
  t.false(samplesOf('abcdefghijklmnopqrst'.split('').map((letter) => `*${letter}*`)).isComplete)
})

test('public addresses are inside and outside the wide ranges, and never in a narrow one', (t) => {
  t.deepEqual(publicAddresses(['1.0.0.0/8']), ['2.77.77.77'])
  t.deepEqual(publicAddresses(['0.0.0.0/7']), ['2.77.77.77', '1.77.77.77'])
  t.deepEqual(publicAddresses(['::/0']), ['2000:0000:0000:0000:0000:0000:0000:0000', '1.77.77.77'])
  const ipv6Of = (...ranges: ReadonlyArray<string>) =>
    publicAddresses(ranges).flatMap((each) => /^\w+:\w+/.exec(each) ?? [])
  t.deepEqual(ipv6Of('2600::/12', '2600::/32'), ['2600:0001'])
  t.deepEqual(ipv6Of('2600::/12', '2600::/13'), ['2600:0000', '2608:0000'])
  t.deepEqual(ipv6Of('2001:db8::/32', '4000::/3', 'fc00::/7'), [])
})

const [A, B] = ['aws:PrincipalTag/a', 'aws:PrincipalTag/b']
const anyText = (key: string): Choice => ({
  keys: [key],
  options: ({ patternsOf, textsFor }) => [{}, ...textsFor(patternsOf(key)).map((text) => ({ [key]: text }))],
})
const statement = (Effect: string, operator: string, key: string, value: string, Action = 's3:*') => ({
  Effect,
  Principal: '*',
  Action,
  Condition: { [operator]: { [key]: value } },
})

const [GET, PUT] = ['s3:GetObject', 's3:PutObject']
const CHOICES = [anyText(A), anyText(B)]

for (const [what, Statement, expected] of [
  ['a value that only one action offers', [statement('Allow', 'StringEquals', B, 'b')], [GET]],
  ['a fixed value', [statement('Allow', 'StringEquals', 'aws:RequestedRegion', 'us-east-1')], []],
  ['a Deny alone', [statement('Deny', 'StringEquals', A, 'a')], []],
  [
    'a Deny that can be avoided',
    [statement('Allow', 'StringLike', A, 'a*'), statement('Deny', 'StringEquals', A, 'a')],
    [GET, PUT],
  ],
  [
    'a Deny of one action',
    [statement('Allow', 'StringLike', A, 'a*'), statement('Deny', 'Null', A, 'false', GET)],
    [PUT],
  ],
  [
    'another case',
    [statement('Allow', 'StringEqualsIgnoreCase', A, 'a'), statement('Deny', 'StringEquals', A, 'a')],
    [GET, PUT],
  ],
  ['a smaller number', [statement('Allow', 'NumericLessThan', A, '5')], [GET, PUT]],
  ['a text of digits', [statement('Allow', 'StringEquals', A, '007')], [GET, PUT]],
  ['a variable that is chosen later', [statement('Allow', 'StringEquals', A, `b-\${${B}}`)], [GET]],
  [
    'a variable in a fixed value',
    [statement('Allow', 'StringEquals', 'aws:RequestedRegion', `eu-\${${A}}-1`)],
    [GET, PUT],
  ],
] as const) {
  test(`a search with ${what} finds ${expected.join(' and ') || 'nothing'}`, (t) => {
    const policy = ResourcePolicyCodec.decode({ Version: '2012-10-17', Statement })
    if (E.isLeft(policy)) throw new Error('the policy is wrong')
    const found = searchAccess(policy.right, {
      principal: { account: '444455556666', arn: 'arn:aws:iam::444455556666:root' },
      resource: 'arn:aws:s3:::b/a',
      owner: '111122223333',
      values: { 'aws:RequestedRegion': 'eu-west-1' },
      choicesByAction: new Map([
        [GET, CHOICES],
        [PUT, CHOICES.slice(0, 1)],
      ]),
    })
    t.deepEqual([found.statements.flatMap(({ actions }) => actions), found.isComplete], [[...expected], true])
  })
}
