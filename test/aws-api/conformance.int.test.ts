import test, { type ExecutionContext } from 'ava'
import { until } from '../support/until.ts'
import { requireTool } from '../support/tools.ts'
import { makeCa, type InstanceWithClients, signRequest, startWithClients } from './with-clients.ts'
import { deviations, matches, readServiceModel, type ServiceModel, shapeOf } from './service-model.ts'

const AUTHORIZATION =
  'AWS4-HMAC-SHA256 Credential=000000000000/20261124/us-east-1/cloudhsm/aws4_request, ' +
  `SignedHeaders=host, Signature=${'0a'.repeat(32)}`

type Input = Readonly<Record<string, unknown>>
type Body = Readonly<Record<string, unknown>>
/** `error` is the exception type, if the request failed. */
type RawResponse = Readonly<{ status: number; body: Body; error: string | undefined }>

/** Sends a raw request, because an SDK could hide deviations in the response. */
const post = async ({ endpoint }: InstanceWithClients, operation: string, input: Input): Promise<RawResponse> => {
  const response = await fetch(endpoint, {
    method: 'POST',
    headers: {
      'content-type': 'application/x-amz-json-1.1',
      'x-amz-target': `BaldrApiService.${operation}`,
      authorization: AUTHORIZATION,
    },
    body: JSON.stringify(input),
  })
  const { __type, ...body } = (await response.json()) as Body
  return { status: response.status, body, error: __type as string | undefined }
}

/** An error must be declared for its operation, with the declared status and only the declared members. */
const errorDeviations = (
  model: ServiceModel,
  operation: string,
  { status, body, error = '' }: RawResponse,
): string[] => {
  const named = model.operations[operation]?.errors.find(({ shape }) => shape === error)
  if (named === undefined) return [`${operation} does not know ${error}`]
  const expected = shapeOf(model, named).fault === true ? 500 : 400
  const ofStatus = status === expected ? [] : [`${error} has the status ${status}`]
  return [...ofStatus, ...deviations(model, named, body)]
}

/** Sends a request, and validates the response against the model. */
const checkedBy =
  (t: ExecutionContext, instance: InstanceWithClients, model: ServiceModel, answered: Map<string, Set<string>>) =>
  async (operation: string, input: Input): Promise<RawResponse> => {
    const answer = await post(instance, operation, input)
    const output = model.operations[operation]?.output ?? { shape: '' }
    const found =
      answer.error === undefined ? deviations(model, output, answer.body) : errorDeviations(model, operation, answer)
    t.deepEqual(found, [], `${operation}: ${JSON.stringify(answer)}`)
    answered.set(operation, (answered.get(operation) ?? new Set()).add(answer.error ?? 'answer'))
    return answer
  }

type Ask = ReturnType<typeof checkedBy>

const member = <A>(body: Body, ...path: ReadonlyArray<string>): A =>
  path.reduce<unknown>((value, name) => (value as Body | undefined)?.[name], body) as A

/** Takes a cluster from CreateCluster to ACTIVE, and describes it at each step. */
const makeCluster = async (t: ExecutionContext, instance: InstanceWithClients, ask: Ask): Promise<string> => {
  const created = await ask('CreateCluster', {
    HsmType: 'hsm2m.medium',
    Mode: 'FIPS',
    SubnetIds: instance.subnetIds,
    NetworkType: 'DUALSTACK',
    BackupRetentionPolicy: { Type: 'DAYS', Value: '7' },
    TagList: [{ Key: 'stage', Value: 'test' }],
  })
  const ClusterId = member<string>(created.body, 'Cluster', 'ClusterId')
  const described = () => ask('DescribeClusters', { Filters: { clusterIds: [ClusterId] }, MaxResults: 1 })
  await instance.until(ClusterId, ({ State }) => State === 'UNINITIALIZED')
  await described()
  await ask('CreateHsm', { ClusterId, AvailabilityZone: 'us-east-1a' })
  await described()
  const { Certificates } = await instance.until(ClusterId, ({ Hsms }) => Hsms?.[0]?.State === 'ACTIVE')
  await described()
  instance.write('cluster.csr', Certificates?.ClusterCsr ?? '')
  await makeCa(t, instance, 'ca')
  await signRequest(t, instance, 'cluster', 'ca', 'cluster')
  const certificates = { SignedCert: instance.read('cluster.crt'), TrustAnchor: instance.read('ca.crt') }
  await ask('InitializeCluster', { ClusterId, ...certificates })
  await instance.until(ClusterId, ({ State }) => State === 'INITIALIZED')
  await described()
  await instance.cloudhsmCli('cluster', 'activate', '--password', 'password1')
  await instance.until(ClusterId, ({ State }) => State === 'ACTIVE')
  await described()
  return ClusterId
}

const UNKNOWN_CLUSTER = 'cluster-aaaaaaaaaaa'
const UNKNOWN_BACKUP = 'backup-aaaaaaaaaaa'
const ARN = 'arn:aws:cloudhsm:us-east-1:000000000000:backup'
const TAGS = [{ Key: 'owner', Value: 'somebody' }]

/** Requests for missing resources: each operation with its required members only. */
const NOTHING_THERE: Readonly<Record<string, Input>> = {
  CopyBackupToRegion: { DestinationRegion: 'eu-west-1', BackupId: UNKNOWN_BACKUP },
  CreateCluster: {
    HsmType: 'hsm2m.medium',
    Mode: 'FIPS',
    SubnetIds: ['subnet-00000000'],
    SourceBackupId: UNKNOWN_BACKUP,
  },
  CreateHsm: { ClusterId: UNKNOWN_CLUSTER, AvailabilityZone: 'us-east-1a' },
  DeleteBackup: { BackupId: UNKNOWN_BACKUP },
  DeleteCluster: { ClusterId: UNKNOWN_CLUSTER },
  DeleteHsm: { ClusterId: UNKNOWN_CLUSTER, HsmId: 'hsm-aaaaaaaaaaa' },
  DeleteResourcePolicy: { ResourceArn: `${ARN}/${UNKNOWN_BACKUP}` },
  DescribeBackups: { Filters: { colours: ['red'] } },
  DescribeClusters: { Filters: { colours: ['red'] } },
  GetResourcePolicy: { ResourceArn: `${ARN}/${UNKNOWN_BACKUP}` },
  InitializeCluster: { ClusterId: UNKNOWN_CLUSTER, SignedCert: 'x', TrustAnchor: 'x' },
  ListTags: { ResourceId: UNKNOWN_CLUSTER },
  ModifyBackupAttributes: { BackupId: UNKNOWN_BACKUP, NeverExpires: true },
  ModifyCluster: { ClusterId: UNKNOWN_CLUSTER, HsmType: 'hsm2m.medium' },
  PutResourcePolicy: { ResourceArn: `${ARN}/${UNKNOWN_BACKUP}`, Policy: '{}' },
  RestoreBackup: { BackupId: UNKNOWN_BACKUP },
  TagResource: { ResourceId: UNKNOWN_CLUSTER, TagList: TAGS },
  UntagResource: { ResourceId: UNKNOWN_CLUSTER, TagKeyList: ['owner'] },
}

/** Operations on a cluster that has backups, in an order in which each succeeds. */
const useBackups = async (ask: Ask, ClusterId: string): Promise<void> => {
  await ask('TagResource', { ResourceId: ClusterId, TagList: TAGS })
  await ask('TagResource', { ResourceId: ClusterId, TagList: [{ Key: 'aws:x', Value: '' }] })
  await ask('ListTags', { ResourceId: ClusterId, MaxResults: 1 })
  await ask('UntagResource', { ResourceId: ClusterId, TagKeyList: ['owner'] })
  const backups = await until(
    () => ask('DescribeBackups', { Filters: { clusterIds: [ClusterId] }, SortAscending: true }),
    ({ body }) => member<ReadonlyArray<Body>>(body, 'Backups').length > 0,
  )
  const BackupId = member<ReadonlyArray<Readonly<{ BackupId: string }>>>(backups.body, 'Backups')[0]?.BackupId
  const ResourceArn = `${ARN}/${BackupId}`
  const Policy = JSON.stringify({
    Version: '2012-10-17',
    Statement: [
      {
        Effect: 'Allow',
        Principal: { AWS: '111111111111' },
        Action: ['cloudhsm:CreateCluster', 'cloudhsm:DescribeBackups'],
        Resource: ResourceArn,
      },
    ],
  })
  await ask('CopyBackupToRegion', { DestinationRegion: 'eu-west-1', BackupId, TagList: TAGS })
  await ask('ModifyBackupAttributes', { BackupId, NeverExpires: true })
  await ask('PutResourcePolicy', { ResourceArn, Policy })
  await ask('GetResourcePolicy', { ResourceArn })
  await ask('DeleteResourcePolicy', { ResourceArn })
  await ask('DeleteBackup', { BackupId })
  await ask('DescribeBackups', { Filters: { states: ['PENDING_DELETION'] } })
  await ask('RestoreBackup', { BackupId })
}

test('all responses and errors conform to the service model of the AWS CLI', async (t) => {
  const python = requireTool(t, 'botocore')
  if (python === undefined || requireTool(t, 'openssl') === undefined) return
  const model = readServiceModel(python)
  const instance = await startWithClients(t)
  const answered = new Map<string, Set<string>>()
  const ask = checkedBy(t, instance, model, answered)

  t.deepEqual(Object.keys(NOTHING_THERE), Object.keys(model.operations).sort(), 'every operation is asked')
  for (const [operation, input] of Object.entries(NOTHING_THERE)) {
    t.truthy((await ask(operation, input)).error, operation)
    const emptied = Object.entries(input).map(([name, value]) => [name, typeof value === 'string' ? '' : value])
    await ask(operation, Object.fromEntries(emptied) as Input)
  }

  const ClusterId = await makeCluster(t, instance, ask)
  await useBackups(ask, ClusterId)
  await ask('ModifyCluster', { ClusterId, HsmType: 'hsm2m.medium' })
  await ask('ModifyCluster', { ClusterId, BackupRetentionPolicy: { Type: 'DAYS', Value: '30' } })
  const { Hsms } = await instance.describe(ClusterId)
  await ask('DeleteCluster', { ClusterId })
  await ask('DeleteHsm', { ClusterId, HsmId: Hsms?.[0]?.HsmId })
  await ask('DescribeClusters', {})
  await instance.until(ClusterId, (cluster) => cluster.Hsms?.length === 0)
  await ask('DeleteCluster', { ClusterId })
  await ask('DescribeClusters', {})

  const silent = Object.keys(model.operations).filter((name) => answered.get(name)?.has('answer') !== true)
  t.deepEqual(silent, [], 'every operation has answered')
})

/** A string that does not match the pattern. */
const strangerTo = (pattern: string): string => (matches(pattern, '\u0007') ? '\n' : '\u0007')

const ofType = (wrong: unknown, input: Input, name: string): Input => ({ ...input, [name]: wrong })

test('every request that violates a constraint of the service model is refused', async (t) => {
  const python = requireTool(t, 'botocore')
  if (python === undefined) return
  const model = readServiceModel(python)
  const instance = await startWithClients(t)
  for (const [operation, input] of Object.entries(NOTHING_THERE)) {
    const { members = {}, required = [] } = shapeOf(model, model.operations[operation]?.input ?? { shape: '' })
    const wrong = Object.entries(members).flatMap(([name, named]): ReadonlyArray<readonly [string, Input]> => {
      const { type, pattern, max, min, enum: values } = shapeOf(model, named)
      if (type !== 'string') return [[`${name} of another type`, ofType('text', input, name)]]
      return [
        [`${name} of another type`, ofType({}, input, name)],
        ...(pattern === undefined
          ? []
          : [[`${name} against its pattern`, ofType(strangerTo(pattern), input, name)] as const]),
        ...(max === undefined ? [] : [[`${name} too long`, ofType('a'.repeat(max + 1), input, name)] as const]),
        ...(min === undefined ? [] : [[`${name} too short`, ofType('', input, name)] as const]),
        ...(values === undefined ? [] : [[`${name} with an unknown value`, ofType('x', input, name)] as const]),
      ]
    })
    const missing = required.map((name) => [`without ${name}`, ofType(undefined, input, name)] as const)
    for (const [what, request] of [...wrong, ...missing]) {
      const { error } = await post(instance, operation, request)
      t.regex(error ?? 'accepted', /^(CloudHsmInvalidRequest|Serialization)Exception$/, `${operation} ${what}`)
    }
  }
})
