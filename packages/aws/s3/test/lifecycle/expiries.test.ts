import test from 'ava'
import { sortedMap } from '@hsmlab/aws-kit'
import { expiriesOf, findAbortTime } from '../../src/lifecycle/expiries.ts'
import type { LifecycleRule } from '../../src/model.ts'
import type { StoredPart } from '../../src/state/state.ts'
import type { ObjectVersion, Version } from '../../src/state/versions.ts'

const DAY = 86_400_000_000
const NOON = DAY / 2
const rule = (more: Partial<LifecycleRule>): LifecycleRule => ({ Status: 'Enabled', Filter: {}, ...more })
const version = (day: number, more: Partial<ObjectVersion> = {}): ObjectVersion => ({
  at: day * DAY + NOON,
  size: 10,
  etag: 'e',
  versionId: `v${day}`,
  ...more,
})
const marker = (day: number): Version => ({ at: day * DAY + NOON, versionId: `v${day}`, isMarker: true })

const due = (one: LifecycleRule, versions: ReadonlyArray<Version>, key = 'logs/a') =>
  expiriesOf([one], key, versions).map(({ at, versionId }) => [at / DAY, versionId])

test("an object expires at the first midnight after the rule's number of days", (t) => {
  t.deepEqual(due(rule({ Expiration: { Days: 3 } }), [version(10)]), [[14, undefined]])
  t.deepEqual(due(rule({ Expiration: { Date: 20 * DAY } }), [version(10)]), [[20, undefined]])
})

test('a rule applies only to the objects that match its filter', (t) => {
  const expires = { Expiration: { Days: 1 } }
  const tags = [{ key: 'stage', value: 'test' }]
  const And = { Prefix: 'logs/', Tags: [{ Key: 'stage', Value: 'test' }], ObjectSizeGreaterThan: 9 }
  t.is(due(rule({ ...expires, Filter: { And } }), [version(1, { tags })]).length, 1)
  t.is(due(rule({ ...expires, Filter: { And } }), [version(1)]).length, 0)
  t.is(due(rule({ ...expires, Filter: { And } }), [version(1, { tags, size: 9 })]).length, 0)
  t.is(due(rule({ ...expires, Filter: { Prefix: 'other/' } }), [version(1)]).length, 0)
  t.is(due(rule({ ...expires, Status: 'Disabled' }), [version(1)]).length, 0)
})

test('noncurrent versions expire relative to their replacement date, and a rule can retain the newest ones', (t) => {
  const versions = [version(9), version(5), version(1)]
  const NoncurrentVersionExpiration = { NoncurrentDays: 2 }
  t.deepEqual(due(rule({ NoncurrentVersionExpiration }), versions), [
    [12, 'v5'],
    [8, 'v1'],
  ])
  const keepsOne = { NoncurrentVersionExpiration: { NoncurrentDays: 2, NewerNoncurrentVersions: 1 } }
  t.deepEqual(due(rule(keepsOne), versions), [[8, 'v1']])
})

test('a delete marker expires when no older version remains', (t) => {
  const one = rule({ Expiration: { ExpiredObjectDeleteMarker: true } })
  t.deepEqual(due(one, [marker(4), version(1)]), [])
  t.deepEqual(due(one, [marker(4)]), [[4.5, 'v4']])
})

test("an incomplete upload is aborted at the first midnight after the rule's number of days", (t) => {
  const one = rule({ AbortIncompleteMultipartUpload: { DaysAfterInitiation: 7 }, Filter: { Prefix: 'big/' } })
  const upload = { uploadId: 'u', bucket: 'b', at: NOON, parts: sortedMap<number, StoredPart>() }
  t.is(findAbortTime([one], { ...upload, key: 'big/a' }), 8 * DAY)
  t.is(findAbortTime([one], { ...upload, key: 'small' }), undefined)
})
