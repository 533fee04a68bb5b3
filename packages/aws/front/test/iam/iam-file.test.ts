import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { readIamFile } from '@hsmlab/aws-front'

const key = { accessKeyId: 'AKIAEXAMPLE000000001', secretAccessKey: 'must stay secret' }
const allow = { Effect: 'Allow', Action: 'cloudhsm:*', Resource: '*' }
const fileWith = (alice: object): string =>
  JSON.stringify({ accounts: { '111122223333': { users: { alice: { accessKeys: [key], policies: [], ...alice } } } } })
const withStatement = (statement: object): string => fileWith({ policies: [{ Statement: { ...allow, ...statement } }] })

test('each access key in the IAM file maps to its principal', (t) => {
  const iam = readIamFile(withStatement({}))
  const principal = E.isRight(iam) ? iam.right.get(key.accessKeyId)?.principal : undefined
  t.like(principal, { account: '111122223333', kind: 'user', name: 'alice' })
})

const PLACE = 'accounts.111122223333.users.alice'
const withCondition = (condition: object): string => withStatement({ Condition: condition })
for (const [what, file, expected] of [
  ['no JSON', '{', 'x.json:1: the file ends before everything is closed that was opened'],
  ['no accounts', '{}', 'x.json:1: accounts: must be an object of accounts'],
  ['a short account', '{\n"accounts":{\n"1":{}}}', 'x.json:3: accounts.1: must be an account of 12 digits'],
  [
    'a member that is none',
    fileWith({ polices: [] }),
    `x.json:1: ${PLACE}.polices: there is no such member; did you mean policies?`,
  ],
  [
    'a misspelled element',
    withStatement({ Ressource: '*' }),
    `x.json:1: ${PLACE}.policies.0.Statement.Ressource: there is no such member; did you mean Resource?`,
  ],
  [
    'an unknown effect',
    withStatement({ Effect: 'allow' }),
    `x.json:1: ${PLACE}.policies.0.Statement.Effect: must be Allow or Deny`,
  ],
  [
    'an action of no service',
    withStatement({ Action: 'CreateHsm' }),
    `x.json:1: ${PLACE}.policies.0.Statement.Action: must be an action such as cloudhsm:Describe*, or *, or a list of them`,
  ],
  [
    'an unknown operator',
    withCondition({ IpAdress: { 'aws:SourceIp': '10.0.0.0/8' } }),
    /Condition\.IpAdress: there is no such operator; did you mean IpAddress\?$/,
  ],
  [
    'an unknown operator over a set',
    withCondition({ 'ForAnyValue:StringLikes': { 'aws:TagKeys': 'team' } }),
    /Condition\.ForAnyValue:StringLikes: there is no such operator; did you mean StringLike\?$/,
  ],
  [
    'an unknown condition key',
    withCondition({ IpAddress: { 'aws:SourceAdress': '10.0.0.0/8' } }),
    /Condition\.IpAddress\.aws:SourceAdress: there is no such condition key/,
  ],
  [
    'a condition key without its service',
    withCondition({ IpAddress: { SourceIp: '10.0.0.0/8' } }),
    /there is no such condition key; did you mean aws:SourceIp\?$/,
  ],
  [
    'an address that is none',
    withCondition({ IpAddress: { 'aws:SourceIp': ['10.0.0.0/8', '10.0.0.0/33'] } }),
    /Condition\.IpAddress\.aws:SourceIp: IpAddress compares with an IP address or a range such as/,
  ],
  [
    'a date that is none',
    withCondition({ DateLessThan: { 'aws:CurrentTime': '24.12.2026' } }),
    /DateLessThan compares with a date such as 2026-12-24T07:00:00Z, or seconds since 1970$/,
  ],
  [
    'a variable where AWS takes none',
    withCondition({ NumericLessThan: { 'aws:EpochTime': '${aws:EpochTime}' } }),
    /NumericLessThan compares with a number$/,
  ],
  ['neither Action nor NotAction', withStatement({ Action: undefined }), /a statement has either Action or NotAction/],
  ['a key twice', fileWith({ accessKeys: [key, key] }), `x.json:1: the access key ${key.accessKeyId} is there twice`],
  [
    'a secret that is no text',
    fileWith({ accessKeys: [{ ...key, secretAccessKey: 7 }] }),
    `x.json:1: ${PLACE}.accessKeys.0.secretAccessKey: must be a secret access key`,
  ],
] as const) {
  test(`an IAM file with ${what} is refused with the location of the error`, (t) => {
    const read = readIamFile(file, 'x.json')
    const why = E.isLeft(read) ? read.left : 'it was read'
    if (typeof expected === 'string') t.is(why, expected)
    else t.regex(why, expected)
    t.notRegex(why, /must stay secret/)
  })
}

test('an error in the IAM file has its line number', (t) => {
  const file = JSON.stringify(JSON.parse(withStatement({ Ressource: '*' })), undefined, 2)
  const line = file.split('\n').findIndex((text) => text.includes('Ressource')) + 1
  const read = readIamFile(file, 'x.json')
  t.true(E.isLeft(read) && read.left.startsWith(`x.json:${line}: `))
})
