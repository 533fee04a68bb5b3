import test, { type ExecutionContext } from 'ava'
import { sharedOwner } from '../support/shared-instance.ts'
import { type Credentials, type InstanceWithClients, refusal, startWithClients } from '../aws-api/with-clients.ts'
import { requireTool } from '../support/tools.ts'

const SECRET = 'bXkgc2VjcmV0IHRleHQ='
const OTHER: Credentials = { accessKeyId: '444455556666', secretAccessKey: 'x' }

let instance: InstanceWithClients
const owner = sharedOwner(test)
test.before(async () => {
  instance = await startWithClients(owner)
})

type EventSummary = Readonly<Record<'EventId' | 'EventName' | 'ReadOnly' | 'Username' | 'CloudTrailEvent', string>> &
  Readonly<{ Resources: ReadonlyArray<Readonly<{ ResourceType: string; ResourceName: string }>> }>
type LookupResponse = Readonly<{ Events: ReadonlyArray<EventSummary>; NextToken?: string }>

const clients = (t: ExecutionContext) => {
  const command = requireTool(t, 'aws')
  if (command === undefined) return undefined
  const kms = instance.aws(command, 'kms')
  const createKey = async (...args: ReadonlyArray<string>): Promise<string> =>
    ((await kms('create-key', ...args)) as Readonly<{ KeyMetadata: Readonly<{ Arn: string }> }>).KeyMetadata.Arn
  const lookup =
    (credentials?: Credentials) =>
    async (...args: ReadonlyArray<string>): Promise<ReadonlyArray<EventSummary>> =>
      ((await instance.aws(command, 'cloudtrail', credentials)('lookup-events', ...args)) as LookupResponse).Events
  const by = (key: string, value: string) => ['--lookup-attributes', `AttributeKey=${key},AttributeValue=${value}`]
  return { command, kms, createKey, lookup, by }
}

const recordOf = ({ CloudTrailEvent }: EventSummary) => JSON.parse(CloudTrailEvent) as Readonly<Record<string, unknown>>

test('aws cloudtrail lookup-events shows who used which key, but never the plaintext', async (t) => {
  const tools = clients(t)
  if (tools === undefined) return
  const { kms, createKey, lookup, by } = tools
  const arn = await createKey('--description', 'orders')
  await kms('encrypt', '--key-id', arn, '--plaintext', SECRET, '--encryption-context', 'order=7')
  const fixture = (await kms('generate-data-key', '--key-id', arn, '--key-spec', 'AES_256')) as Readonly<{
    Plaintext: string
    CiphertextBlob: string
  }>
  await refusal(kms, 'decrypt', '--key-id', arn, '--ciphertext-blob', SECRET)

  const events = await lookup()(...by('ResourceName', arn))
  t.deepEqual(
    events.map(({ EventName, ReadOnly }) => `${EventName} ${ReadOnly}`),
    ['Decrypt true', 'GenerateDataKey true', 'Encrypt true', 'CreateKey false'],
  )
  const [refused, , encrypted] = events.map(recordOf)
  t.is(refused?.['errorCode'], 'InvalidCiphertextException')
  t.like(encrypted, {
    eventSource: 'kms.amazonaws.com',
    userIdentity: { type: 'Root', accountId: '000000000000' },
    requestParameters: { keyId: arn, encryptionContext: { order: '7' }, encryptionAlgorithm: 'SYMMETRIC_DEFAULT' },
    responseElements: null,
    resources: [{ accountId: '000000000000', type: 'AWS::KMS::Key', ARN: arn }],
  })
  const everything = JSON.stringify(await lookup()())
  for (const secret of [SECRET, fixture.Plaintext, fixture.CiphertextBlob]) t.false(everything.includes(secret))
})

test('the short X-Amz-Target of SDK v3 and Terraform is accepted', async (t) => {
  const scope = `Credential=000000000000/20260101/us-east-1/cloudtrail/aws4_request`
  const answer = await fetch(instance.endpoint, {
    method: 'POST',
    headers: {
      'content-type': 'application/x-amz-json-1.1',
      'x-amz-target': 'CloudTrail_20131101.ListTrails',
      authorization: `AWS4-HMAC-SHA256 ${scope}, SignedHeaders=host, Signature=${'0'.repeat(64)}`,
    },
    body: '{}',
  })
  t.deepEqual([answer.status, await answer.json()], [200, { Trails: [] }])
})

test('the AWS CLI paginates through all events', async (t) => {
  const fixture = clients(t)
  if (fixture === undefined) return
  const { createKey, lookup, by } = fixture
  const keys = [await createKey(), await createKey(), await createKey()]
  const found = await lookup()(...by('EventName', 'CreateKey'), '--page-size', '1')
  t.true(found.length >= keys.length)
  t.is(new Set(found.map(({ EventId }) => EventId)).size, found.length)
})

test("key store passwords are not recorded, and another account's call is recorded in that account", async (t) => {
  const fixture = clients(t)
  if (fixture === undefined) return
  const { command, lookup, by } = fixture
  instance.write('ca.crt', '-----BEGIN CERTIFICATE-----')
  const args = ['--custom-key-store-name', 'orders', '--cloud-hsm-cluster-id', 'cluster-aaaaaaaaaaa']
  const secrets = ['--key-store-password', 'kmsPassword1', '--trust-anchor-certificate', 'file://ca.crt']
  await refusal(instance.aws(command, 'kms', OTHER), 'create-custom-key-store', ...args, ...secrets)
  const [event] = await lookup(OTHER)(...by('EventName', 'CreateCustomKeyStore'))
  t.like(event && recordOf(event), {
    errorCode: 'CloudHsmClusterNotFoundException',
    requestParameters: { customKeyStoreName: 'orders', clusterId: 'cluster-aaaaaaaaaaa' },
    recipientAccountId: OTHER.accessKeyId,
  })
  t.false(JSON.stringify(event).includes('kmsPassword1'))
  t.deepEqual(await lookup()(...by('EventName', 'CreateCustomKeyStore')), [])
})
