import test from 'ava'
import { changesBetween } from '../../src/diff/changes.ts'
import type { Item } from '../../src/diff/item.ts'

const READ = { Sid: 'Read', Effect: 'Allow', Principal: '*', Action: ['s3:GetObject', 's3:ListBucket'], Resource: '*' }

const bucket = (Statement: unknown, Version = '2012-10-17'): Item => ({
  kind: 'bucket',
  id: 'one',
  fields: { region: 'us-east-1' },
  policy: JSON.stringify({ Version, Statement }),
})

test('a reformatted policy is not reported as changed', (t) => {
  const rewritten = { Resource: ['*'], Action: READ.Action.toReversed(), Principal: '*', Effect: 'Allow', Sid: 'Read' }
  t.deepEqual(changesBetween([bucket([READ])], [bucket(rewritten)]), [])
})

test('statements are paired once by Sid, and a changed statement without Sid is removed and added', (t) => {
  const { Sid: _, ...nameless } = READ
  const denying = { ...READ, Effect: 'Deny', Condition: { Bool: { 'aws:SecureTransport': false } } }
  const after = [{ ...nameless, Resource: 'other' }, denying, { ...READ, Action: 's3:*' }]
  const [changed] = changesBetween([bucket([READ, nameless])], [bucket(after, '2008-10-17')])
  t.deepEqual(changed?.fields, [{ name: 'policy-version', from: '2012-10-17', to: '2008-10-17' }])
  t.deepEqual(
    changed?.statements.map(({ change, sid, members }) => [change, sid, members]),
    [
      ['removed', undefined, undefined],
      ['added', undefined, undefined],
      ['changed', 'Read', ['Effect', 'Condition']],
      ['added', 'Read', undefined],
    ],
  )
})

test('a password change is reported without a value, and a copy on a new HSM is not a change', (t) => {
  const user = (...passwordTimes: ReadonlyArray<number>): Item => ({
    kind: 'user',
    id: 'u',
    fields: { role: 'admin' },
    passwordTimes,
  })
  t.deepEqual(changesBetween([user(1, 2)], [user(2, 2)]), [])
  t.deepEqual(changesBetween([user(1, 2)], [user(1, 3)]), [
    { change: 'changed', kind: 'user', id: 'u', fields: [{ name: 'password' }], statements: [] },
  ])
})
