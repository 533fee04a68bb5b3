import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { OWN_USER_AGENT } from '@hsmlab/operator-api'
import { refusalReader } from '../src/refusals.ts'

const ARN = 'arn:aws:kms:us-east-1:111122223333:key/1'
const BY_S3 = { userIdentity: { invokedBy: 's3.amazonaws.com' } }

const actionsOf = async (...records: ReadonlyArray<object>) => {
  const base = { eventName: 'Decrypt', eventTime: '2026-01-01T00:00:00Z', userAgent: 'aws-cli', resources: [{ ARN }] }
  const calls = records.map((record) => JSON.stringify({ ...base, ...record }))
  const read = refusalReader(async () => E.right({ calls }))
  return (await read()).map(({ what }) => what)
}

test('a refusal says whether S3 made the call, and refusals of hsmlab itself are omitted', async (t) => {
  const refused = { _tag: 'CallRefused', operation: 'Decrypt', code: 'Denied', keyArns: [ARN] }
  const denied = { errorCode: 'Denied' }
  t.deepEqual(await actionsOf(denied, { ...denied, ...BY_S3 }, { ...denied, userAgent: OWN_USER_AGENT }), [
    { ...refused, isByS3: false },
    { ...refused, isByS3: true },
  ])
})

test('of the successful calls, only the newest decryption by S3 with each key is kept', async (t) => {
  t.deepEqual(await actionsOf({}, { ...BY_S3, eventName: 'GenerateDataKey' }), [])
  t.deepEqual(await actionsOf(BY_S3, BY_S3), [{ _tag: 'DataKeyDecrypted', arn: ARN }])
})
