import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { LENIENT, STRICT } from '@hsmlab/ports'
import { selectsOf } from '../src/delivery/selects.ts'
import { namedResources, shortNameOf } from '../src/record/named-resources.ts'
import type { TrailRecord } from '../src/record/trail-record.ts'
import { lookupEvents } from '../src/events/lookup-events.ts'
import type { EventReader } from '../src/events/event-reader.ts'
import { alice } from './world.ts'

/** Release 0.2.0 stored events under the name of the operation. */
const OLD: TrailRecord = {
  eventVersion: '1.11',
  userIdentity: { type: 'Root' },
  eventTime: '2026-01-01T00:00:00Z',
  eventSource: 's3.amazonaws.com',
  eventName: 'PutBucketLifecycleConfiguration',
  awsRegion: alice.accountRegion.region,
  sourceIPAddress: '127.0.0.1',
  userAgent: '-',
  requestParameters: { bucketName: 'orders' },
  responseElements: null,
  eventID: '1',
  readOnly: false,
  resources: [{ type: 'AWS::S3::Bucket', ARN: 'arn:aws:s3:::orders' }],
  eventType: 'AwsApiCall',
  managementEvent: true,
  recipientAccountId: alice.accountRegion.account,
  eventCategory: 'Management',
}

test('an event of an older release is found by its event name and its operation name, and is returned unchanged', async (t) => {
  const text = JSON.stringify(OLD)
  const read = async (_from: number, visit: Parameters<EventReader['forwards']>[1]) =>
    E.right(void visit({ position: 0, text }))
  const events: EventReader = { end: () => 1, firstSince: async () => E.right(0), backwards: read, forwards: read }
  const now = (): number => Date.parse(OLD.eventTime) * 1000
  for (const AttributeValue of ['PutBucketLifecycle', OLD.eventName]) {
    const found = await lookupEvents(
      { events, now },
      { LookupAttributes: [{ AttributeKey: 'EventName', AttributeValue }] },
      alice,
    )
    const Resources = [{ ResourceType: 'AWS::S3::Bucket', ResourceName: 'orders' }]
    t.like(found, { right: { Events: [{ EventName: 'PutBucketLifecycle', Resources, CloudTrailEvent: text }] } })
  }
})

test("a selector matches CloudTrail's event name, and outside strict mode also the operation name", (t) => {
  const takes = (name: string, eventName: string, strict: boolean): boolean => {
    const text = JSON.stringify([{ FieldSelectors: [{ Field: 'eventName', Equals: [name] }] }])
    return selectsOf({ selectors: { isAdvanced: true, text } }, strict ? STRICT : LENIENT)({ ...OLD, eventName })
  }
  for (const stored of ['ListObjects', 'ListObjectsV2']) {
    t.true(takes('ListObjects', stored, true))
    t.true(takes('ListObjectsV2', stored, false))
    t.false(takes('ListObjectsV2', stored, true))
  }
})

test('ids in descriptions, tags and encryption contexts are not listed as resources', (t) => {
  const requestParameters = {
    volumeId: 'vol-1',
    description: 'vol-2',
    tags: [{ key: 'volumeId', value: 'vol-3' }],
    encryptionContext: { volumeId: 'vol-4', kmsKeyId: 'alias/other' },
  }
  t.deepEqual(namedResources({ eventSource: 'ec2.amazonaws.com', requestParameters, responseElements: null }), [
    { type: 'AWS::EC2::Volume', name: 'vol-1' },
  ])
})

test('the short name of an ARN is the name that its service accepts', (t) => {
  const names = [
    's3:::orders',
    'kms:r:1:alias/a/b',
    'kms:r:1:key/k',
    'rds:r:1:snapshot:rds:db-1',
    'redshift:r:1:snapshot:c/s',
  ]
  t.deepEqual(
    names.map((name) => shortNameOf(`arn:aws:${name}`)),
    ['orders', 'alias/a/b', 'k', 'rds:db-1', 's'],
  )
})
