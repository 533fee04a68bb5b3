import test from 'ava'
import { membersOf, type ServiceModel, shapeOf } from '@hsmlab/aws-front'
import { awsModels } from '@hsmlab/instance'
import { sendRaw } from '../support/raw-aws.ts'
import { sampleOf } from './generated/sample-of.ts'
import { type Members, requestOf, type Value } from './generated/wire.ts'
import { sharedOwner } from '../support/shared-instance.ts'
import { startWithClients } from './with-clients.ts'
import { memberListsOf, type Names, namesIn } from './models/member-lists.ts'

const instance = await startWithClients(sharedOwner(test))
const models = await awsModels()
const modelOf = (id: string): ServiceModel => models.find(({ serviceId }) => serviceId === id) as ServiceModel

type Gap = Readonly<{ path: ReadonlyArray<string>; value?: string }>

/** The implemented names, followed by the names whose contents do not matter. */
const listsOf = (model: ServiceModel): ReadonlyArray<Names> => {
  const { implemented, refusedByOperation = {}, noEffect = {} } = memberListsOf(model)
  return [implemented, refusedByOperation, ...Object.values(noEffect)]
}

/** The members and enum values in a shape, at any depth, that are in no list. */
const gapsIn = (
  model: ServiceModel,
  lists: ReadonlyArray<Names>,
  name: string,
  path: ReadonlyArray<string> = [],
): ReadonlyArray<Gap> => {
  const shape = shapeOf(model, name)
  const [implemented, listed] = [namesIn(lists[0], name), lists.flatMap((names) => namesIn(names, name))]
  const values = listed.includes('*') ? [] : (shape.enum ?? [])
  return [
    ...values.filter((value) => !listed.includes(value)).map((value) => ({ path, value })),
    ...[shape.member, shape.key, shape.value].flatMap((part) => (part ? gapsIn(model, lists, part.shape, path) : [])),
    ...membersOf(shape).flatMap(([own, member]) => {
      if (implemented.includes(own)) return gapsIn(model, lists, member.shape, [...path, own])
      return listed.includes(own) ? [] : [{ path: [...path, own] }]
    }),
  ]
}

const send = (model: ServiceModel, operation: string, input: Value) =>
  sendRaw(instance.endpoint, requestOf(model, operation, input as Members))

/** Sends a request for each gap, and returns those that were not refused by name. */
const droppedBy = async (model: ServiceModel): Promise<ReadonlyArray<string>> => {
  const dropped: string[] = []
  const lists = listsOf(model)
  for (const [operation, { input }] of Object.entries(model.operations)) {
    if (input === undefined) continue
    for (const { path, value } of gapsIn(model, lists, input)) {
      const name = path.join('.') + (value === undefined ? '' : `=${value}`)
      const { status, body } = await send(model, operation, sampleOf(model, input, path, value))
      const named = ['.', '=true.', '&gt;0.'].map((end) => `Call ${operation} without ${name}${end}`)
      const replaced = `Call ${operation} with a value other than ${value} in ${path.join('.')}.`
      const refusals = [...named, replaced, `does not have the operation ${operation} `]
      if (![400, 501].includes(status) || !refusals.some((refusal) => body.includes(refusal)))
        dropped.push(`${operation} ${name}`)
    }
  }
  return dropped
}

for (const model of models) {
  test(`each request member and enum value of ${model.serviceId} is listed or refused by name`, async (t) => {
    const hint = "List each in the service's file in models/members, or add it to the service's UNSUPPORTED table."
    t.deepEqual(await droppedBy(model), [], hint)
  })

  test(`the lists of ${model.serviceId} have only names of its model, and each name once`, (t) => {
    const all = listsOf(model).flatMap((names) =>
      Object.keys(names).flatMap((shape) => namesIn(names, shape).map((name) => ({ shape, name }))),
    )
    const unknown = all.filter(({ shape, name }) => {
      const { members = {}, enum: values } = shapeOf(model, shape)
      return values === undefined ? !(name in members) : name !== '*' && !values.includes(name)
    })
    t.deepEqual(unknown, [])
    t.is(new Set(all.map(({ shape, name }) => `${shape} ${name}`)).size, all.length)
  })
}

test('a member or enum value that a refresh adds is reported until it is handled', async (t) => {
  const kms = modelOf('KMS')
  const [constraints, owners] = [shapeOf(kms, 'GrantConstraints'), shapeOf(kms, 'ResourceOwnerType')]
  const shapes = {
    ...kms.shapes,
    GrantConstraints: { ...constraints, members: { ...constraints.members, Weekday: { shape: 'KeyIdType' } } },
    ResourceOwnerType: { ...owners, enum: [...(owners.enum ?? []), 'EVERYBODY'] },
  }
  t.deepEqual(await droppedBy({ ...kms, shapes }), [
    'CreateGrant Constraints.Weekday',
    'ListKeys ResourceOwners=EVERYBODY',
  ])
})

const REFUSED: ReadonlyArray<readonly [service: string, operation: string, path: string, value?: Value]> = [
  ['CloudTrail', 'CreateTrail', 'RecursiveLogging', false],
  ['CloudTrail', 'UpdateTrail', 'IsOrganizationTrail', true],
  ['CloudWatch Logs', 'FilterLogEvents', 'startFromHead', false],
  ['EC2', 'RunInstances', 'NetworkInterfaces.PrivateIpAddresses.Primary', false],
]

for (const [id, operation, path, value] of REFUSED) {
  const name = path + (value === undefined ? '' : `=${JSON.stringify(value).replaceAll('"', '')}`)
  test(`${operation} of ${id} refuses ${name} by name`, async (t) => {
    const model = modelOf(id)
    const input = sampleOf(model, model.operations[operation]?.input ?? '', path.split('.'), value)
    t.regex((await send(model, operation, input)).body, new RegExp(`hsmlab does not have .* without ${name}\\.`))
  })
}

test('a count is refused only above zero, and an offset also at zero', async (t) => {
  const run = async (DeviceIndex: number): Promise<string> =>
    (await send(modelOf('EC2'), 'RunInstances', { MinCount: 1, MaxCount: 1, NetworkInterfaces: [{ DeviceIndex }] }))
      .body
  t.regex(await run(1), /without NetworkInterfaces\.DeviceIndex/)
  t.regex(await run(0), /must contain the parameter ImageId/)
  const append = { Bucket: 'one', Key: 'one', Body: 'one', WriteOffsetBytes: 0 }
  t.regex((await send(modelOf('S3'), 'PutObject', append)).body, /without WriteOffsetBytes/)
})

test('CloudTrail refuses a topic and an organization trail with error codes of its own', async (t) => {
  const create = async (more: Members): Promise<string> =>
    (await send(modelOf('CloudTrail'), 'CreateTrail', { Name: 'audit', S3BucketName: 'logs', ...more })).body
  t.regex(await create({ SnsTopicName: 'a' }), /"UnsupportedOperationException"/)
  t.regex(await create({ IsOrganizationTrail: true }), /"OrganizationsNotInUseException"/)
  // Terraform sends these values for unset arguments.
  const defaults = { SnsTopicName: '', IsOrganizationTrail: false, RecursiveLogging: true }
  t.regex(await create(defaults), /"S3BucketDoesNotExistException"/)
})

test("ListKeys lists the caller's keys for SELF, and never for shared keys", async (t) => {
  const kms = modelOf('KMS')
  const { KeyMetadata } = JSON.parse((await send(kms, 'CreateKey', {})).body) as { KeyMetadata: { KeyId: string } }
  const isListed = async (...ResourceOwners: ReadonlyArray<string>): Promise<boolean> =>
    (await send(kms, 'ListKeys', { ResourceOwners })).body.includes(KeyMetadata.KeyId)
  t.true(await isListed('SELF'))
  t.false(await isListed('OTHER_ACCOUNTS_VIA_RAM'))
  t.false(await isListed('SELF', 'OTHER_ACCOUNTS_VIA_RAM'))
  const grant = { KeyId: KeyMetadata.KeyId, Operations: ['Decrypt'] }
  t.regex((await send(kms, 'CreateGrant', grant)).body, /Specify a GranteePrincipal/)
  t.regex((await send(kms, 'ListRetirableGrants', {})).body, /Specify a RetiringPrincipal/)
})

test('ListPublicKeys lists a key only for the period in which it could have signed', async (t) => {
  const isListed = async (range: Members): Promise<boolean> =>
    (await send(modelOf('CloudTrail'), 'ListPublicKeys', range)).body.includes('Fingerprint')
  const now = Date.now() / 1000
  t.true(await isListed({ StartTime: now - 3600, EndTime: now }))
  t.false(await isListed({ EndTime: now - 30 * 86_400 }))
  t.false(await isListed({ StartTime: now + 30 * 365 * 86_400 }))
})

const ROLE = { RoleArn: 'arn:aws:iam::000000000000:role/ci', RoleSessionName: 'build' }
const sts = async (operation: string, input: Members, credentialsIn = ''): Promise<string> => {
  const request = requestOf(modelOf('STS'), operation, input)
  const [keyId, token] = ['AccessKeyId', 'SessionToken'].map((name) => elementOf(credentialsIn, name))
  const authorization = request.headers?.['authorization']?.replace('000000000000', keyId ?? '') ?? ''
  const session = token ? { authorization, 'x-amz-security-token': token } : {}
  return (await sendRaw(instance.endpoint, { ...request, headers: { ...request.headers, ...session } })).body
}
const elementOf = (xml: string, name: string): string => new RegExp(`<${name}>([^<]*)<`).exec(xml)?.[1] ?? ''

const tokenWith = (claims: Members): string =>
  [{ alg: 'RS256' }, { sub: 'repo', iss: 'https://idp.example', aud: 'sts', ...claims }, 'signature']
    .map((part) => Buffer.from(JSON.stringify(part)).toString('base64url'))
    .join('.')

test('a session token has at least the requested size, and works', async (t) => {
  const inputs = {
    AssumeRole: ROLE,
    AssumeRoleWithWebIdentity: { ...ROLE, WebIdentityToken: tokenWith({}) },
    GetFederationToken: { Name: 'guest' },
    GetSessionToken: {},
  }
  for (const [operation, input] of Object.entries(inputs)) {
    for (const size of [2001, 4096]) {
      const issued = await sts(operation, { ...input, MinimumSessionTokenSize: size })
      t.is(elementOf(issued, 'SessionToken').length, Math.ceil(size / 4) * 4, operation)
      t.is(elementOf(await sts('GetCallerIdentity', {}, issued), 'Account'), '000000000000')
    }
  }
})

test('a claim of a web identity token can name the session, and must agree with RoleSessionName', async (t) => {
  const assume = async (claim: string | undefined, more: Members): Promise<string> => {
    const WebIdentityToken = tokenWith(claim === undefined ? {} : { 'https://aws.amazon.com/role_session_name': claim })
    const answer = await sts('AssumeRoleWithWebIdentity', { RoleArn: ROLE.RoleArn, WebIdentityToken, ...more })
    return elementOf(answer, 'Code') || (elementOf(answer, 'Arn').split('/').at(-1) ?? '')
  }
  t.is(await assume('alice', {}), 'alice')
  t.is(await assume('build', ROLE), 'build')
  t.is(await assume('Build', ROLE), 'ValidationError')
  t.is(await assume(undefined, {}), 'ValidationError')
  t.is(await assume('with space', {}), 'InvalidIdentityToken')
})

test('a chained session cannot replace its source identity or a transitive tag', async (t) => {
  const Tags = [{ Key: 'team', Value: 'blue' }]
  const first = await sts('AssumeRole', { ...ROLE, SourceIdentity: 'alice', Tags, TransitiveTagKeys: ['team'] })
  const chain = (more: Members): Promise<string> => sts('AssumeRole', { ...ROLE, ...more }, first)
  t.is(elementOf(await chain({ SourceIdentity: 'alice' }), 'SourceIdentity'), 'alice')
  t.is(elementOf(await chain({ SourceIdentity: 'bob' }), 'Code'), 'ValidationError')
  t.is(elementOf(await chain({ Tags: [{ Key: 'Team', Value: 'red' }] }), 'Code'), 'InvalidParameterValue')
})
