/** Compares `strangerAccess` with real calls from another account, for generated key policies. */
import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import {
  iamAccess,
  readIamFile,
  type Identity,
  type Input,
  openAccessFor,
  openSessions,
  type SessionFacts,
} from '@hsmlab/aws-front'
import { allow, deny, PARTNER, policy, type Statement, to } from '@hsmlab/aws-front/testing'
import { seededRandom } from '@hsmlab/ports/memory'
import { SEED } from '@hsmlab/ports/seed'
import { type KmsKey, policyOf, strangerAccess } from '../src/index.ts'
import { memoryKms, OWNER } from './support/memory-kms.ts'

const POLICIES = 250
const NOW_MICROS = 1_800_000_000_000_000
const ALIAS = 'alias/pay'
const TAGS = [{ key: 'team', value: 'red' }]

const when = (operator: string, key: string, value: string | ReadonlyArray<string>): Statement => ({
  Condition: { [operator]: { [key]: value } },
})

const accessUnder = (statements: ReadonlyArray<Statement>, more: Partial<KmsKey> = {}) => {
  const key = {
    arn: `arn:aws:kms:us-east-1:${OWNER}:key/1`,
    account: OWNER,
    region: 'us-east-1',
    origin: 'AWS_KMS',
    spec: 'SYMMETRIC_DEFAULT',
    usage: 'ENCRYPT_DECRYPT',
    tags: TAGS,
    policy: policy(...statements),
    ...more,
  } as KmsKey
  return strangerAccess(key, policyOf(key), [ALIAS], NOW_MICROS)
}

/** The test knows what a stranger must try for each of these values, and tries all combinations. */
const TEXTS: Readonly<Record<string, ReadonlyArray<string>>> = {
  'kms:CallerAccount': [OWNER, PARTNER, '*', '7*', '${aws:ResourceAccount}'],
  'aws:PrincipalAccount': [OWNER, PARTNER, '????????????'],
  'aws:PrincipalArn': [
    `arn:aws:iam::${OWNER}:role/app-*`,
    `arn:aws:iam::${PARTNER}:root`,
    'arn:aws:iam::*:role/app-*',
    'arn:aws:iam::*:role/*-prod',
    'arn:aws:iam::*:root',
  ],
  'aws:PrincipalOrgID': ['o-abcdef'],
  'aws:PrincipalOrgPaths': ['o-abcdef/r-1/*'],
  'aws:SourceArn': ['arn:aws:s3:::books-*'],
  'aws:SourceVpce': ['vpce-1'],
  'aws:PrincipalTag/team': ['red', 'r*', '${aws:ResourceTag/team}'],
  'aws:ResourceTag/team': ['red', 'blue', '${aws:PrincipalTag/team}'],
  'aws:RequestedRegion': ['us-east-1', 'eu-*'],
  'kms:ViaService': ['s3.us-east-1.amazonaws.com', 's3.eu-west-1.amazonaws.com', '*.us-east-1.amazonaws.com'],
  'kms:EncryptionContext:app': ['pay', 'p*'],
  'kms:EncryptionContextKeys': ['app', 'other'],
  'kms:KeySpec': ['SYMMETRIC_DEFAULT', 'RSA_*'],
  'kms:EncryptionAlgorithm': ['SYMMETRIC_DEFAULT', 'RSAES_*'],
  'kms:ResourceAliases': [ALIAS, 'alias/other'],
}
const STRINGS = ['Equals', 'NotEquals', 'EqualsIgnoreCase', 'NotEqualsIgnoreCase', 'Like', 'Like', 'NotLike']
const OTHERS: ReadonlyArray<readonly [ReadonlyArray<string>, string, ReadonlyArray<string>]> = [
  [['Bool', 'Null'], 'aws:SecureTransport', ['true', 'false']],
  [['Bool', 'Null'], 'aws:MultiFactorAuthPresent', ['true', 'false']],
  [['Bool'], 'aws:PrincipalIsAWSService', ['true', 'false']],
  [['DateLessThan', 'DateGreaterThan'], 'aws:CurrentTime', ['2020-01-01', '2040-01-01']],
  [['NumericLessThan', 'NumericGreaterThanEquals'], 'aws:EpochTime', ['1', '2000000000']],
  [['IpAddress', 'NotIpAddress'], 'aws:SourceIp', ['10.0.0.0/8', '203.0.113.0/24', '0.0.0.0/0']],
]

const random = seededRandom(SEED)
const pick = <A>(items: ReadonlyArray<A>): A => items[Buffer.from(random.bytes(2)).readUInt16BE() % items.length] as A
const some = <A>(counts: ReadonlyArray<number>, make: () => A): ReadonlyArray<A> =>
  Array.from({ length: pick(counts) }, make)

const anyCondition = (keys: ReadonlyArray<string>): readonly [string, string, ReadonlyArray<string>] => {
  const key = pick(keys)
  const [operators, , values] = OTHERS.find((row) => row[1] === key) ?? []
  if (operators && values) return [pick(operators), key, [pick(values)]]
  if (pick([0, 1, 2, 3, 4, 5]) === 0) return ['Null', key, [pick(['true', 'false'])]]
  const arns = key.endsWith('Arn') ? ['ArnLike', 'ArnLike', 'ArnEquals', 'ArnNotLike', 'ArnNotEquals'] : []
  // KMS refuses ForAllValues for a value of the encryption context.
  const set = pick(['', '', '', 'ForAnyValue:', key.endsWith(':app') ? '' : 'ForAllValues:'])
  const operator = pick([...STRINGS.map((name) => `String${name}`), ...arns])
  return [set + operator + pick(['', '', '', 'IfExists']), key, some([1, 1, 2], () => pick(TEXTS[key] ?? []))]
}

const anyStatement = (Effect: string, keys: ReadonlyArray<string>): Statement => {
  const Condition: Record<string, Record<string, ReadonlyArray<string>>> = {}
  for (const [operator, key, values] of some([0, 1, 1, 1, 1, 2, 2], () => anyCondition(keys)))
    Condition[operator] = { ...Condition[operator], [key]: values }
  const everybody = [{ Principal: '*' }, to('*'), { Principal: { AWS: [OWNER, '*'] } }]
  const others = [to(PARTNER), { NotPrincipal: { AWS: OWNER } }, { Principal: { Service: 'logs.amazonaws.com' } }]
  const actions = ['kms:*', 'kms:*', 'kms:Encrypt', 'kms:En*', 'kms:DescribeKey', 'kms:DisableKey', 'kms:Sign']
  return {
    Effect,
    ...pick([...everybody, ...everybody, ...everybody, ...others]),
    [pick(['Action', 'Action', 'Action', 'Action', 'NotAction'])]: pick(actions),
    Resource: pick(['*', '*', '*', '*', '*', 'arn:aws:kms:us-east-1:*:key/*', 'arn:aws:kms:eu-west-1:*:key/*']),
    ...(Object.keys(Condition).length > 0 && { Condition }),
  }
}

const STRANGERS = ['999988887777', '777788889999']
const TEAMS = ['red', 'RED', 'rose', 'green']
const keyIdOf = (account: string, team: string): string => `AKIA${account}${TEAMS.indexOf(team)}000`

/** Only an IAM user has tags without a session. */
const userOf = (account: string, team: string) => ({
  accessKeys: [{ accessKeyId: keyIdOf(account, team), secretAccessKey: team }],
  policies: [JSON.parse(policy(allow('*'))) as unknown],
  tags: { team },
})
const usersOf = (account: string) =>
  Object.fromEntries(TEAMS.map((team, index) => [`u${index}`, userOf(account, team)]))
const IAM_FILE = { accounts: Object.fromEntries(STRANGERS.map((account) => [account, { users: usersOf(account) }])) }

/** The name of a `user` is the value of its tag. */
type Attempt = Readonly<{
  identity: Identity
  session: SessionFacts | undefined
  via: string | undefined
  input: Input
}>

/** Varies only what the text of the policy can tell apart, so that the number of calls stays small. */
const attemptsFor = (text: string): ReadonlyArray<Attempt> => {
  const varied = <A>(word: string, all: ReadonlyArray<A>): ReadonlyArray<A> =>
    text.includes(word) ? all : all.slice(0, 1)
  const roles = varied('PrincipalArn', ['guest', 'app-1', 'x-prod', 'app-1-prod'])
  const tags = varied('PrincipalTag', [undefined, ...TEAMS])
  const contexts = varied('EncryptionContext', [undefined, 'pay', 'PAY', 'pin', 'p*', 'P*', 'x']).flatMap((app) =>
    varied('ContextKeys', [[], ['other'], ['OTHER'], ['APP'], ['z'], ['other', 'z']]).map((names) => ({
      ...Object.fromEntries(names.map((name) => [name, '1'])),
      ...(app && { app }),
    })),
  )
  const sessions = varied('MultiFactor', [false, true]).flatMap((hasMfa) =>
    tags.map((value) => ({ hasMfa, tags: value === undefined ? [] : [{ key: 'team', value }] })),
  )
  const identities = varied('7*', STRANGERS).flatMap((account) => [
    ...varied('PrincipalTag', TEAMS).map((name) => ({
      identity: { account, kind: 'user', name } as const,
      session: undefined,
    })),
    { identity: { account, kind: 'root', name: 'root' } as const, session: undefined },
    ...[{ kind: 'root', name: 'root' } as const, ...roles.map((name) => ({ kind: 'role', name }) as const)].flatMap(
      (who) => sessions.map((session) => ({ identity: { account, ...who }, session })),
    ),
  ])
  return identities.flatMap((caller) =>
    varied('ViaService', [undefined, 's3.amazonaws.com', 'ec2.amazonaws.com']).flatMap((via) =>
      contexts.map((EncryptionContext) => ({ ...caller, via, input: { EncryptionContext } })),
    ),
  )
}

test('a generated policy is open for an operation exactly if a call from another account succeeds', async (t) => {
  const { ask, env, services, close } = await memoryKms()
  t.teardown(close)
  const sessions = openSessions(env, new Uint8Array(32))
  const iam = readIamFile(JSON.stringify(IAM_FILE))
  if (E.isLeft(iam)) throw new Error(iam.left)
  const [open, ofUsers] = [openAccessFor(sessions), iamAccess({ ...env, sessions, sign: async () => '' }, iam.right)]
  const Tags = [{ TagKey: 'team', TagValue: 'red' }]
  const { Arn: KeyId } = (await ask('CreateKey', { Tags }))['KeyMetadata'] as Readonly<{ Arn: string }>
  await ask('CreateAlias', { AliasName: ALIAS, TargetKeyId: KeyId })

  const succeeds = async (operation: string, { identity, session, via, input: own }: Attempt): Promise<boolean> => {
    const credentials = session && sessions.issue({ identity, ...session }, 900)
    const { account, kind, name } = identity
    const [access, accessKeyId] = kind === 'user' ? [ofUsers, keyIdOf(account, name)] : [open, account]
    const holder = access.holderOf(
      { accessKeyId, sessionToken: undefined, ...credentials, region: 'us-east-1' },
      { method: 'POST', path: '/', headers: {}, sourceIp: '198.51.100.7' },
    )
    if (E.isLeft(holder)) throw new Error(holder.left.message)
    const call = { caller: holder.right.caller, requestId: 'test', cause: () => undefined, ...(via && { via }) }
    const input = { KeyId, Plaintext: new Uint8Array(1), Message: new Uint8Array(1), ...own }
    const row = services[0]?.rows[operation]
    const asks = (await row?.asks?.(input, call)) ?? []
    if (row === undefined || 'code' in asks || asks.some((one) => call.caller.refusalOf(one))) return false
    return E.isRight(await row.run(input, { ...call, allowed: asks }))
  }

  /** Skips the permission check, because the former policy may have locked the owner out. */
  const putPolicy = async (Policy: string) => {
    const owner = open.holderOf(
      { accessKeyId: OWNER, sessionToken: undefined, region: 'us-east-1' },
      { method: 'POST', path: '/', headers: {}, sourceIp: '127.0.0.1' },
    )
    if (E.isLeft(owner)) throw new Error(owner.left.message)
    const call = { caller: owner.right.caller, requestId: 'test', cause: () => undefined, allowed: [] }
    const input = { KeyId, Policy, BypassPolicyLockoutSafetyCheck: true }
    t.like(await services[0]?.rows['PutKeyPolicy']?.run(input, call), { _tag: 'Right' })
  }

  const outcomes = { open: 0, closed: 0 }
  for (let count = 0; count < POLICIES; count += 1) {
    const keys = some([1, 2, 3], () =>
      pick([...Object.keys(TEXTS), 'aws:PrincipalArn', ...OTHERS.map(([, key]) => key)]),
    )
    const statements = [
      allow('kms:*', to(OWNER)),
      ...some([1, 1, 2], () => anyStatement('Allow', keys)),
      ...some([0, 0, 1, 1, 2], () => anyStatement('Deny', keys)),
    ]
    const Policy = policy(...statements)
    await putPolicy(Policy)
    const found = accessUnder(statements, { arn: KeyId })
    t.true(found.isComplete, Policy)
    for (const operation of ['Encrypt', 'DescribeKey', 'DisableKey', 'Sign']) {
      let isOpen = false
      for (const attempt of attemptsFor(Policy)) isOpen ||= await succeeds(operation, attempt)
      const isReported = found.statements.some(({ actions }) => actions.includes(`kms:${operation}`))
      t.is(isReported, isOpen, `${operation} under ${Policy}`)
      if (operation === 'Encrypt') outcomes[isOpen ? 'open' : 'closed'] += 1
    }
  }
  t.log(outcomes)
  t.true(Math.min(outcomes.open, outcomes.closed) > POLICIES / 6)
})

const ALL = to('*')
const allowIf = (action: string, ...condition: Parameters<typeof when>) =>
  allow(action, { ...ALL, ...when(...condition) })
const denyIf = (...condition: Parameters<typeof when>) => deny('kms:*', { ...ALL, ...when(...condition) })
const OPEN = allow('kms:*', ALL)
const SIGNING = { spec: 'ECC_NIST_P256', usage: 'SIGN_VERIFY' } as const

for (const [what, isOpen, statements, key] of [
  ['one network', false, [allowIf('kms:*', 'IpAddress', 'aws:SourceIp', ['127.0.0.0/8', '223.77.0.0/16'])]],
  ['half of the internet', true, [allowIf('kms:*', 'IpAddress', 'aws:SourceIp', '0.0.0.0/1')]],
  ['all IPv6 addresses', true, [allowIf('kms:*', 'IpAddress', 'aws:SourceIp', '::/0')]],
  ['a block of IPv6 addresses', true, [allowIf('kms:*', 'IpAddress', 'aws:SourceIp', '2600::/12')]],
  ['one IPv6 network', false, [allowIf('kms:*', 'IpAddress', 'aws:SourceIp', '2600:1f18::/32')]],
  ['one organization', false, [allowIf('kms:*', 'StringEquals', 'aws:PrincipalOrgID', 'o-abc')]],
  ['its own organization', false, [allowIf('kms:*', 'StringEquals', 'aws:PrincipalOrgID', '${aws:ResourceOrgID}')]],
  ['one unit', false, [allowIf('kms:*', 'ForAnyValue:StringLike', 'aws:PrincipalOrgPaths', 'o-abc/r-a/ou-a/*')]],
  [
    'the trails of one account',
    false,
    [allowIf('kms:*', 'ArnLike', 'aws:SourceArn', `arn:aws:cloudtrail:*:${OWNER}:*`)],
  ],
  ['a Deny outside one endpoint', false, [OPEN, denyIf('StringNotEquals', 'aws:SourceVpce', 'vpce-1')]],
  [
    'a range in one VPC',
    false,
    [
      allowIf('kms:*', 'IpAddress', 'aws:VpcSourceIp', '10.0.0.0/16'),
      denyIf('StringNotEquals', 'aws:SourceVpc', 'vpc-1'),
    ],
  ],
  ['a user name', true, [allowIf('kms:*', 'StringEquals', 'aws:username', 'alice')]],
  ['the sessions of one role', false, [allowIf('kms:*', 'StringLike', 'aws:userid', 'AROAEXAMPLE:*')]],
  ['a session name', true, [allowIf('kms:*', 'StringLike', 'aws:userid', 'AROA*:alice')]],
  ['federated users', true, [allowIf('kms:*', 'StringEquals', 'aws:PrincipalType', 'FederatedUser')]],
  ['an account number anywhere in the ARN', true, [allowIf('kms:*', 'StringLike', 'aws:PrincipalArn', `*${OWNER}*`)]],
  ['roles of similar accounts', true, [allowIf('kms:*', 'ArnLike', 'aws:PrincipalArn', 'arn:aws:iam::1111*:role/a')]],
  ['a tag value that IAM refuses', false, [allowIf('kms:*', 'StringEquals', 'aws:PrincipalTag/a', 'r*')]],
  ['calls through any service', true, [allowIf('kms:*', 'Bool', 'aws:ViaAWSService', 'true')]],
  [
    'a role without a session',
    false,
    [
      allowIf('kms:*', 'StringEquals', 'aws:PrincipalType', 'AssumedRole'),
      denyIf('Null', 'aws:TokenIssueTime', 'false'),
    ],
  ],
  ['a user agent', true, [allowIf('kms:*', 'StringEquals', 'aws:UserAgent', 'mine')]],
  ['a number in the context', true, [allowIf('kms:*', 'NumericGreaterThan', 'kms:EncryptionContext:level', '5')]],
  [
    'its own account in the context',
    true,
    [allowIf('kms:*', 'StringEquals', 'kms:EncryptionContext:a', '${aws:PrincipalAccount}')],
  ],
  [
    'a tag that names the alias',
    true,
    [allowIf('kms:*', 'StringEquals', 'kms:ResourceAliases', 'alias/${aws:PrincipalTag/a}')],
  ],
  ['the alias of the key', true, [allowIf('kms:Encrypt', 'StringEquals', 'kms:RequestAlias', ALIAS)]],
  ['an alias in CreateGrant', false, [allowIf('kms:CreateGrant', 'StringEquals', 'kms:RequestAlias', ALIAS)]],
  ['grants by services', true, [allowIf('kms:CreateGrant', 'Bool', 'kms:GrantIsForAWSResource', 'true')]],
  ['grants by services, in Encrypt', false, [allowIf('kms:Encrypt', 'Bool', 'kms:GrantIsForAWSResource', 'true')]],
  ['RetireGrant', false, [allow('kms:RetireGrant', ALL)]],
  ['ListGrants', true, [allow('kms:ListGrants', ALL)]],
  ['an algorithm of the key', true, [allowIf('kms:Sign', 'StringLike', 'kms:SigningAlgorithm', 'ECDSA*')], SIGNING],
  ['another algorithm', false, [allowIf('kms:Sign', 'StringLike', 'kms:SigningAlgorithm', 'RSA*')], SIGNING],
  [
    'a context that a signing key cannot have',
    false,
    [allowIf('kms:*', 'Null', 'kms:EncryptionContext:a', 'false')],
    SIGNING,
  ],
  [
    'a name that must match three patterns',
    true,
    [OPEN, ...['a*', '*b*', '*c'].map((each) => denyIf('StringNotLike', 'aws:username', each))],
  ],
  [
    'a name that must match two prefixes',
    false,
    [OPEN, ...['a*', 'b*'].map((each) => denyIf('StringNotLike', 'aws:username', each))],
  ],
] as const) {
  test(`a policy for everybody with ${what} is ${isOpen ? 'open' : 'closed'}`, (t) => {
    const { statements: found, isComplete, unknownKeys } = accessUnder(statements, key)
    t.deepEqual([found.length > 0, isComplete, unknownKeys], [isOpen, true, []])
  })
}

test('a search that reaches its limit is incomplete', (t) => {
  const tags = Array.from({ length: 30 }, (_, index) => `aws:PrincipalTag/t${index}`)
  const denies = tags.map((key) => denyIf('StringEquals', key, 'a'))
  const last = ['true', 'false'].map((value) => denyIf('Null', 'aws:PrincipalTag/last', value))
  t.like(accessUnder([OPEN, ...denies, ...last]), { statements: [], isComplete: false })
})

for (const [operator, negated, key, value] of [
  ['IpAddress', 'NotIpAddress', 'aws:VpcSourceIp', '10.0.0.0/16'],
  ['StringEquals', 'StringNotEquals', 'aws:ResourceOrgID', 'o-abc'],
  ['StringLike', 'StringNotLike', 'aws:PrincipalOrgID', 'o-*'],
  ['ArnLike', 'ArnNotLike', 'aws:SourceArn', 'arn:aws:cloudtrail:*:*:trail/a'],
  ['StringEquals', 'StringNotEquals', 'kms:RecipientAttestation:PCR0', 'abc'],
] as const) {
  test(`a policy that depends on ${key} ${value} is undecided, and names that key`, (t) => {
    const undecided = { statements: [], isComplete: true, unknownKeys: [key] }
    t.deepEqual(accessUnder([allowIf('kms:*', operator, key, value)]), undecided)
    t.deepEqual(accessUnder([OPEN, denyIf(negated, key, value)]), undecided)
    t.deepEqual(accessUnder([allow('kms:*', { ...to(PARTNER), ...when(operator, key, value) })]).unknownKeys, [])
  })
}

test('a policy for any organization or any VPC endpoint is undecided', (t) => {
  t.like(accessUnder([allowIf('kms:*', 'Null', 'aws:PrincipalOrgID', 'false')]), {
    unknownKeys: ['aws:PrincipalOrgID'],
  })
  t.like(accessUnder([OPEN, denyIf('Null', 'aws:SourceVpce', 'true')]), { unknownKeys: ['aws:SourceVpce'] })
})
