import { CloudHSMV2, type Cluster } from '@aws-sdk/client-cloudhsm-v2'
import { CloudTrail } from '@aws-sdk/client-cloudtrail'
import { CloudWatchLogs } from '@aws-sdk/client-cloudwatch-logs'
import { KMS, NotFoundException } from '@aws-sdk/client-kms'
import { AwsJson1_1Protocol, AwsSmithyRpcV2CborProtocol } from '@aws-sdk/core/protocols'
import test, { type ExecutionContext } from 'ava'
import { awsModels } from '@hsmlab/instance'
import { startInstance } from '../support/instance.ts'
import { sendRaw, signedFor } from '../support/raw-aws.ts'
import { requireTool } from '../support/tools.ts'
import { until } from '../support/until.ts'
import { ADMIN, file, READER } from './iam-setup.ts'
import { sharedOwner } from '../support/shared-instance.ts'
import { type Credentials, makeCa, REGION, signRequest, startWithClients } from './with-clients.ts'

const PROTOCOLS = { json: AwsJson1_1Protocol, cbor: AwsSmithyRpcV2CborProtocol }
type ProtocolName = keyof typeof PROTOCOLS
const ACCOUNT = '000000000000'

/** The access key id names the protocol, so that CloudTrail's records can be told apart. */
const configOf = (endpoint: string, name: ProtocolName, credentials?: Credentials) => ({
  endpoint,
  region: REGION,
  credentials: { ...(credentials ?? { accessKeyId: name, secretAccessKey: 'any' }) },
  protocol: PROTOCOLS[name],
  maxAttempts: 1,
})

const instance = await startWithClients(sharedOwner(test), { args: ['--log-level', 'debug'] })
const over = (name: ProtocolName) => configOf(instance.endpoint, name)

/** The output or the error of a call, without its request id. */
const resultOf = (call: Promise<object>): Promise<object> =>
  call.then(
    (output) => ({ ...output, $metadata: undefined }),
    (error: Error & { $metadata: { httpStatusCode: number } }) => ({
      error: error.name,
      // The bundler of the tests renames classes.
      type: error.constructor.name.replace(/^_?(.*?)\d*$/, '$1'),
      message: error.message,
      status: error.$metadata.httpStatusCode,
    }),
  )

/** Replaces the values that differ between two runs: ids, addresses, certificates and times. */
const normalized = (value: unknown): unknown =>
  JSON.parse(
    JSON.stringify(value)
      .replaceAll(/\b(cluster|hsm|backup|eni|sg)-[0-9a-z]{11,17}\b/g, '$1-ID')
      .replaceAll(/"\d+\.\d+\.\d+\.\d+"/g, '"ADDRESS"')
      .replaceAll(/"-----BEGIN[^"]+"/g, '"PEM"')
      .replaceAll(/"\d{4}-\d\d-\d\dT[\d:.]+Z"/g, '"TIME"'),
  )

/** Calls every operation of CloudHSM successfully, and returns the outputs by operation. */
const runLifeCycle = async (t: ExecutionContext, name: ProtocolName, active: Cluster, BackupId: string) => {
  const client = new CloudHSMV2(over(name))
  const outputs: Record<string, unknown> = {}
  const keep = async <Output extends object>(operation: string, call: Promise<Output>): Promise<Output> => {
    outputs[operation] = { ...(await call), $metadata: undefined }
    return call
  }
  const TagList = [{ Key: 'team', Value: 'blü' }]
  const wanted = { HsmType: 'hsm2m.medium', Mode: 'FIPS', TagList } as const
  const created = await keep('CreateCluster', client.createCluster({ ...wanted, SubnetIds: [...instance.subnetIds] }))
  const ClusterId = created.Cluster?.ClusterId ?? ''
  await instance.until(ClusterId, ({ State }) => State === 'UNINITIALIZED')
  const { Hsm } = await keep('CreateHsm', client.createHsm({ ClusterId, AvailabilityZone: 'us-east-1a' }))
  const { Certificates } = await instance.until(ClusterId, ({ Hsms }) => Hsms?.[0]?.State === 'ACTIVE')
  instance.write('cluster.csr', Certificates?.ClusterCsr ?? '')
  await signRequest(t, instance, 'cluster', 'ca', 'cluster')
  const certificates = { SignedCert: instance.read('cluster.crt'), TrustAnchor: instance.read('ca.crt') }
  await keep('InitializeCluster', client.initializeCluster({ ClusterId, ...certificates }))
  await instance.until(ClusterId, ({ State }) => State === 'INITIALIZED')
  await keep('DescribeClusters', client.describeClusters({ Filters: { clusterIds: [ClusterId] }, MaxResults: 5 }))
  await keep('TagResource', client.tagResource({ ResourceId: ClusterId, TagList: [{ Key: 'stage', Value: '' }] }))
  await keep('UntagResource', client.untagResource({ ResourceId: ClusterId, TagKeyList: ['team'] }))
  await keep('ListTags', client.listTags({ ResourceId: ClusterId }))
  await keep('DeleteHsm', client.deleteHsm({ ClusterId, HsmId: Hsm?.HsmId }))
  await instance.until(ClusterId, ({ Hsms }) => Hsms?.length === 0)
  await keep('DeleteCluster', client.deleteCluster({ ClusterId }))

  const BackupRetentionPolicy = { Type: 'DAYS', Value: '30' } as const
  await keep('ModifyCluster', client.modifyCluster({ ClusterId: active.ClusterId, BackupRetentionPolicy }))
  await keep('ModifyBackupAttributes', client.modifyBackupAttributes({ BackupId, NeverExpires: false }))
  await keep('DeleteBackup', client.deleteBackup({ BackupId }))
  await keep('RestoreBackup', client.restoreBackup({ BackupId }))
  const { Backups } = await keep('DescribeBackups', client.describeBackups({ Filters: { backupIds: [BackupId] } }))
  await keep('CopyBackupToRegion', client.copyBackupToRegion({ BackupId, DestinationRegion: 'eu-west-1' }))
  const ResourceArn = Backups?.[0]?.BackupArn
  const statement = { Effect: 'Allow', Principal: { AWS: '111122223333' }, Action: 'cloudhsm:DescribeBackups' }
  const Policy = JSON.stringify({ Version: '2012-10-17', Statement: [{ ...statement, Resource: ResourceArn }] })
  await keep('PutResourcePolicy', client.putResourcePolicy({ ResourceArn, Policy }))
  await keep('GetResourcePolicy', client.getResourcePolicy({ ResourceArn }))
  await keep('DeleteResourcePolicy', client.deleteResourcePolicy({ ResourceArn }))
  return outputs
}

/** The CloudTrail records of the calls over one protocol, oldest first. */
const recordsOf = async (name: ProtocolName, source: string, count: number): Promise<ReadonlyArray<object>> => {
  const reader = new CloudTrail(configOf(instance.endpoint, name, { accessKeyId: ACCOUNT, secretAccessKey: 'any' }))
  const LookupAttributes = [{ AttributeKey: 'AccessKeyId', AttributeValue: name } as const]
  const read = async () =>
    ((await reader.lookupEvents({ LookupAttributes })).Events ?? []).filter(({ EventSource }) => EventSource === source)
  const events = await until(read, ({ length }) => length >= count)
  const own = { eventID: '', requestID: '', eventTime: '', userAgent: '', userIdentity: '' }
  return events.toReversed().map(({ CloudTrailEvent = '' }) => ({ ...(JSON.parse(CloudTrailEvent) as object), ...own }))
}

test.serial(
  'all 18 operations of CloudHSM give the same results and CloudTrail records over CBOR and JSON',
  async (t) => {
    if (requireTool(t, 'openssl') === undefined) return
    await makeCa(t, instance, 'ca')
    const setup = new CloudHSMV2(configOf(instance.endpoint, 'json', { accessKeyId: ACCOUNT, secretAccessKey: 'any' }))
    const [active = {}] = (await setup.describeClusters({})).Clusters ?? []
    const { Backups } = await until(
      () => setup.describeBackups({ Filters: { states: ['READY'] } }),
      (found) => found.Backups?.[0] !== undefined,
    )
    const BackupId = Backups?.[0]?.BackupId ?? ''
    const json = await runLifeCycle(t, 'json', active, BackupId)
    const cbor = await runLifeCycle(t, 'cbor', active, BackupId)

    const model = (await awsModels()).find(({ serviceId }) => serviceId === 'CloudHSM V2')
    t.deepEqual(Object.keys(cbor).toSorted(), Object.keys(model?.operations ?? {}))
    t.is(Object.keys(cbor).length, 18)
    t.deepEqual(normalized(cbor), normalized(json))
    // Both runs used the same backup, so these outputs have the same ids and times.
    for (const operation of ['DescribeBackups', 'RestoreBackup', 'CopyBackupToRegion', 'GetResourcePolicy']) {
      t.deepEqual(cbor[operation], json[operation], operation)
    }
    const recorded = async (name: ProtocolName): Promise<unknown> => {
      const text = JSON.stringify(await recordsOf(name, 'cloudhsm.amazonaws.com', 18))
      return normalized(JSON.parse(text.replaceAll(/Timestamp":"[^"]+"/g, 'Timestamp":"TIME"')))
    }
    t.deepEqual(await recorded('cbor'), await recorded('json'))
  },
)

test.serial('the errors of CloudHSM have the same class, message and status over CBOR and JSON', async (t) => {
  const [ClusterId, BackupId] = ['cluster-aaaaaaaaaaa', 'backup-aaaaaaaaaaa']
  const errorsOver = (name: ProtocolName) => {
    const client = new CloudHSMV2(over(name))
    const calls = [
      client.deleteCluster({ ClusterId }),
      client.deleteCluster({ ClusterId: 'x' }),
      client.createHsm({ ClusterId, AvailabilityZone: undefined }),
      client.restoreBackup({ BackupId }),
      client.describeClusters({ MaxResults: 0 }),
      client.tagResource({ ResourceId: ClusterId, TagList: [{ Key: '<', Value: '' }] }),
    ]
    return Promise.all(calls.map(resultOf))
  }
  const cbor = await errorsOver('cbor')
  t.deepEqual(cbor, await errorsOver('json'))
  t.like(cbor, [{ type: 'CloudHsmResourceNotFoundException' }, { type: 'CloudHsmInvalidRequestException' }])
})

test.serial('KMS exchanges blobs between CBOR and JSON, and CloudTrail records no plaintext', async (t) => {
  const [json, cbor] = [new KMS(over('json')), new KMS(over('cbor'))]
  const KeyId = 'alias/hsmlab'
  const Plaintext = Uint8Array.from(Buffer.from('a secret \0\xff', 'latin1'))
  const EncryptionContext = { order: '7', größe: 'é' }
  for (const [writer, reader] of [
    [json, cbor],
    [cbor, json],
  ] as const) {
    const { CiphertextBlob } = await writer.encrypt({ KeyId, Plaintext, EncryptionContext })
    const decrypted = await reader.decrypt({ CiphertextBlob, EncryptionContext })
    t.deepEqual(Uint8Array.from(decrypted.Plaintext ?? []), Plaintext)
  }
  const records = await recordsOf('cbor', 'kms.amazonaws.com', 2)
  t.deepEqual(records.toReversed(), await recordsOf('json', 'kms.amazonaws.com', 2))
  t.notRegex(JSON.stringify([records, await instance.logLines()]), /a secret|YSBzZWNyZXQ/)

  t.deepEqual(await resultOf(cbor.describeKey({ KeyId })), await resultOf(json.describeKey({ KeyId })))
  await t.throwsAsync(cbor.describeKey({ KeyId: 'alias/unknown' }), { instanceOf: NotFoundException })
  const { KeyMetadata } = await cbor.createKey({})
  await cbor.disableKey({ KeyId: KeyMetadata?.KeyId })
  t.is((await json.describeKey({ KeyId: KeyMetadata?.KeyId })).KeyMetadata?.KeyState, 'Disabled')
})

test.serial('CloudWatch Logs and CloudTrail give the same results over CBOR and JSON', async (t) => {
  const logs = { json: new CloudWatchLogs(over('json')), cbor: new CloudWatchLogs(over('cbor')) }
  await logs.cbor.createLogGroup({ logGroupName: 'orders', tags: { team: 'blue' } })
  await logs.cbor.putRetentionPolicy({ logGroupName: 'orders', retentionInDays: 7 })
  const resultsOver = (name: ProtocolName) => {
    const trail = new CloudTrail(over(name))
    const LookupAttributes = [{ AttributeKey: 'EventName', AttributeValue: 'CreateLogGroup' } as const]
    const calls = [
      logs[name].describeLogGroups({ logGroupNamePrefix: 'orders' }),
      trail.lookupEvents({ LookupAttributes, StartTime: new Date(Date.now() - 3_600_000) }),
      trail.lookupEvents({ LookupAttributes, EndTime: new Date(Date.now() - 3_600_000) }),
      logs[name].createLogGroup({ logGroupName: 'orders' }),
      trail.getTrail({ Name: 'unknown' }),
    ]
    return Promise.all(calls.map(resultOf))
  }
  const cbor = await resultsOver('cbor')
  t.like(cbor, [
    { logGroups: [{ logGroupName: 'orders', retentionInDays: 7 }] },
    { Events: [{ EventName: 'CreateLogGroup' }] },
    { Events: { length: 0 } },
    { type: 'ResourceAlreadyExistsException' },
    { type: 'TrailNotFoundException' },
  ])
  // The refused CreateLogGroup adds an event, so the second result differs between the runs.
  t.deepEqual(cbor.toSpliced(1, 1), (await resultsOver('json')).toSpliced(1, 1))
})

test('every service that accepts JSON accepts CBOR, and the other services refuse CBOR explicitly', async (t) => {
  const models = (await awsModels()).filter(({ protocol }) => protocol !== 'rest-xml')
  t.true(models.length > 10)
  for (const { title, signingName, targetPrefix, operations, serviceId } of models) {
    const operation = Object.keys(operations).find((name) =>
      /^Describe(Alarms|Clusters|LogGroups|Trails)$|^ListKeys$/.test(name),
    )
    const path = `/service/${targetPrefix ?? 'Service'}/operation/${operation}`
    const headers = { ...signedFor(signingName), 'smithy-protocol': 'rpc-v2-cbor' }
    const answer = await sendRaw(instance.endpoint, { method: 'POST', path, headers })
    t.is(answer.headers['smithy-protocol'], 'rpc-v2-cbor', serviceId)
    if (targetPrefix === undefined)
      t.true(answer.body.includes(`${title} does not accept Smithy RPC v2 CBOR`), serviceId)
    else t.is(answer.status, 200, serviceId)
  }
})

test('with IAM, the signature of a CBOR request covers its operation and its body', async (t) => {
  const secured = await startWithClients(t, { iam: file })
  const clientOf = (credentials: Credentials) => new CloudHSMV2(configOf(secured.endpoint, 'cbor', credentials))
  const altering = (alter: (request: { path: string; body: Uint8Array }) => void): CloudHSMV2 => {
    const client = clientOf(ADMIN)
    // This step runs after the request is signed.
    client.middlewareStack.add((next) => (call) => (alter(call.request as never), next(call)), { step: 'deserialize' })
    return client
  }
  t.deepEqual((await clientOf(ADMIN).describeClusters({ MaxResults: 1 })).Clusters, [])
  for (const client of [
    clientOf({ ...ADMIN, secretAccessKey: 'wrong' }),
    altering((request) => void (request.body = request.body.with(request.body.length - 1, 2))),
    altering((request) => void (request.path = request.path.replace('Clusters', 'Backups'))),
  ]) {
    await t.throwsAsync(client.describeClusters({ MaxResults: 1 }), { name: 'InvalidSignatureException' })
  }
  await t.throwsAsync(clientOf(READER).deleteCluster({ ClusterId: 'cluster-aaaaaaaaaaa' }), {
    name: 'CloudHsmAccessDeniedException',
  })
})

test('injected faults reach CBOR clients, which retry them, and the metrics count the calls', async (t) => {
  const running = await startInstance(t, { args: ['--empty'] })
  const { endpoint } = running.ready
  const chaos = async (...args: ReadonlyArray<string>): Promise<void> => {
    const { status, text } = await running.hsmlab('chaos', ...args)
    t.is(status, 0, text)
  }
  await chaos('aws', 'cloudhsm:Describe*', '--error', 'ThrottlingException')
  await chaos('aws', 'kms:*', '--error', 'KMSInternalException')
  const retrying = new CloudHSMV2({ ...configOf(endpoint, 'cbor'), maxAttempts: 2 })
  t.like(await t.throwsAsync(retrying.describeClusters({}), { message: /chaos heal/ }), {
    name: 'ThrottlingException',
    $metadata: { attempts: 2 },
  })
  t.like(await resultOf(new KMS(configOf(endpoint, 'cbor')).listKeys({})), {
    type: 'KMSInternalException',
    status: 500,
  })
  await chaos('heal')
  await retrying.describeClusters({})
  const metrics = await (await fetch(`${endpoint}/metrics`)).text()
  t.regex(metrics, /^hsmlab_aws_requests_total\{.*"DescribeClusters".*"ThrottlingException".*\} 2$/m)
})
