import test from 'ava'
import { sharedOwner } from '../support/shared-instance.ts'
import { type InstanceWithClients, startWithClients } from '../aws-api/with-clients.ts'

/** The expected records follow the examples in "Logging AWS KMS API calls with AWS CloudTrail". */

type Members = Readonly<Record<string, unknown>>
type LoggedEvent = Members & Readonly<{ eventName: string }>

const ACCOUNT = '000000000000'
const KEYS = `arn:aws:kms:us-east-1:${ACCOUNT}`

let instance: InstanceWithClients
const owner = sharedOwner(test)
test.before(async () => {
  instance = await startWithClients(owner)
})

const call = async (service: 'cloudtrail' | 'kms', operation: string, input: Members): Promise<Members> => {
  const target = service === 'kms' ? 'TrentService' : 'CloudTrail_20131101'
  const scope = `Credential=${ACCOUNT}/20260101/us-east-1/${service}/aws4_request`
  const answer = await fetch(instance.endpoint, {
    method: 'POST',
    headers: {
      'content-type': 'application/x-amz-json-1.1',
      'x-amz-target': `${target}.${operation}`,
      authorization: `AWS4-HMAC-SHA256 ${scope}, SignedHeaders=host, Signature=${'0'.repeat(64)}`,
    },
    body: JSON.stringify(input),
  })
  return (await answer.json()) as Members
}

/** The record of an operation's latest call. Read-only calls are recorded within 100 ms. */
const recordOf = async (operation: string): Promise<LoggedEvent> => {
  const LookupAttributes = [{ AttributeKey: 'EventName', AttributeValue: operation }]
  for (;;) {
    const { Events } = (await call('cloudtrail', 'LookupEvents', { LookupAttributes, MaxResults: 1 })) as Readonly<{
      Events: ReadonlyArray<Readonly<{ CloudTrailEvent: string }>>
    }>
    const [event] = Events
    if (event !== undefined) return JSON.parse(event.CloudTrailEvent) as LoggedEvent
  }
}

const makeKey = async (input: Members = {}): Promise<Readonly<{ KeyId: string; Arn: string }>> =>
  ((await call('kms', 'CreateKey', input)) as Readonly<{ KeyMetadata: { KeyId: string; Arn: string } }>).KeyMetadata

const ofKey = (ARN: string) => ({ accountId: ACCOUNT, type: 'AWS::KMS::Key', ARN })
const TEXT = Buffer.from('a secret').toString('base64')

test('the record of CreateKey has the default parameters and the new key', async (t) => {
  const { Arn, KeyId } = await makeKey({ Description: 'orders', Tags: [{ TagKey: 'team', TagValue: 'a' }] })
  const record = await recordOf('CreateKey')
  t.like(record, {
    readOnly: false,
    requestParameters: {
      keyUsage: 'ENCRYPT_DECRYPT',
      keySpec: 'SYMMETRIC_DEFAULT',
      customerMasterKeySpec: 'SYMMETRIC_DEFAULT',
      origin: 'AWS_KMS',
      description: 'orders',
      bypassPolicyLockoutSafetyCheck: false,
      tags: [{ tagKey: 'team', tagValue: 'a' }],
    },
    responseElements: { keyMetadata: { aWSAccountId: ACCOUNT, keyId: KeyId, arn: Arn, keyState: 'Enabled' } },
    resources: [ofKey(Arn)],
  })
  t.regex(JSON.stringify(record), /"creationDate":"[A-Z][a-z]{2} \d{1,2}, \d{4}, \d{1,2}:\d\d:\d\d [AP]M"/)
})

test('records of key usage have the key and the encryption context, but no plaintext or ciphertext', async (t) => {
  const { Arn, KeyId } = await makeKey()
  const EncryptionContext = { order: '7' }
  const grant = { KeyId, GranteePrincipal: 'arn:aws:iam::000000000000:root', Operations: ['Encrypt'] }
  const GrantTokens = [(await call('kms', 'CreateGrant', grant))['GrantToken']]
  const sealed = await call('kms', 'Encrypt', { KeyId, Plaintext: TEXT, EncryptionContext, GrantTokens })
  const CiphertextBlob = String(sealed['CiphertextBlob'])
  await call('kms', 'Decrypt', { CiphertextBlob, EncryptionContext })
  const moved = { CiphertextBlob, SourceEncryptionContext: EncryptionContext, DestinationKeyId: KeyId }
  await call('kms', 'ReEncrypt', moved)
  await call('kms', 'GenerateDataKey', { KeyId, KeySpec: 'AES_256' })
  await call('kms', 'GenerateDataKeyWithoutPlaintext', { KeyId, NumberOfBytes: 32 })
  await call('kms', 'GenerateRandom', { NumberOfBytes: 32 })

  const encryptionContext = { order: '7' }
  const algorithm = { encryptionAlgorithm: 'SYMMETRIC_DEFAULT' }
  const both = { sourceEncryptionAlgorithm: 'SYMMETRIC_DEFAULT', destinationEncryptionAlgorithm: 'SYMMETRIC_DEFAULT' }
  const expectedParameters = {
    Encrypt: { keyId: KeyId, encryptionContext, ...algorithm },
    Decrypt: { encryptionContext, ...algorithm },
    ReEncrypt: { destinationKeyId: KeyId, sourceEncryptionContext: encryptionContext, ...both },
    GenerateDataKey: { keyId: KeyId, keySpec: 'AES_256' },
    GenerateDataKeyWithoutPlaintext: { keyId: KeyId, numberOfBytes: 32 },
  }
  for (const [operation, requestParameters] of Object.entries(expectedParameters)) {
    const record = await recordOf(operation)
    t.deepEqual(record['requestParameters'], requestParameters, operation)
    t.like(record, { responseElements: null, readOnly: true, resources: [ofKey(Arn)] }, operation)
    if (operation !== 'ReEncrypt') {
      t.regex(JSON.stringify(record['additionalEventData']), /^\{"keyMaterialId":"[0-9a-f]{64}"\}$/, operation)
    }
  }
  t.like(await recordOf('GenerateRandom'), { requestParameters: null, resources: [] })
})

test('changes to a key, its grants and its aliases are recorded as on AWS', async (t) => {
  const { Arn, KeyId } = await makeKey()
  await call('kms', 'CreateAlias', { AliasName: 'alias/orders', TargetKeyId: KeyId })
  const resources = [ofKey(Arn), ofKey(`${KEYS}:alias/orders`)]
  t.like(await recordOf('CreateAlias'), {
    requestParameters: { aliasName: 'alias/orders', targetKeyId: KeyId },
    responseElements: null,
    resources,
  })
  await call('kms', 'DeleteAlias', { AliasName: 'alias/orders' })
  t.like(await recordOf('DeleteAlias'), { requestParameters: { aliasName: 'alias/orders' }, resources })

  const grantee = `arn:aws:iam::${ACCOUNT}:root`
  const granted = await call('kms', 'CreateGrant', { KeyId, GranteePrincipal: grantee, Operations: ['Decrypt'] })
  const GrantId = String(granted['GrantId'])
  const created = await recordOf('CreateGrant')
  t.deepEqual(created['requestParameters'], { keyId: KeyId, granteePrincipal: grantee, operations: ['Decrypt'] })
  t.deepEqual(created['responseElements'], { grantId: GrantId })
  await call('kms', 'RetireGrant', { KeyId: Arn, GrantId })
  t.like(await recordOf('RetireGrant'), {
    requestParameters: null,
    responseElements: null,
    additionalEventData: { grantId: GrantId },
  })

  await call('kms', 'DisableKey', { KeyId })
  t.like(await recordOf('DisableKey'), { requestParameters: { keyId: KeyId }, resources: [ofKey(Arn)] })
  await call('kms', 'Encrypt', { KeyId, Plaintext: TEXT })
  await call('kms', 'ScheduleKeyDeletion', { KeyId, PendingWindowInDays: 7 })
  const deletion = await recordOf('ScheduleKeyDeletion')
  t.deepEqual(deletion['requestParameters'], { keyId: KeyId, pendingWindowInDays: 7 })
  t.like(deletion['responseElements'], { keyId: Arn, keyState: 'PendingDeletion', pendingWindowInDays: 7 })
})
