import test from 'ava'
import { bucketOfHost } from '@hsmlab/ports'
import { findService } from '../src/absent/find-service.ts'

const get = (host: string, path = '/k', headers: Readonly<Record<string, string>> = {}) => ({
  method: 'GET',
  path,
  headers: { host, ...headers },
  body: new Uint8Array(0),
})

for (const [host, bucket] of [
  ['b.s3.localhost:4580', 'b'],
  ['b.localhost:4580', 'b'],
  ['my.bucket.s3.us-east-1.localhost:4580', 'my.bucket'],
  ['b.s3.eu-west-1.amazonaws.com', 'b'],
  ['s3.s3.localhost', 's3'],
  ['s3.localhost:4580', undefined],
  ['s3.us-east-1.localhost:4580', undefined],
  ['localhost:4580', undefined],
  ['127.0.0.1:4580', undefined],
  ['hsmlab.example', undefined],
] as const) {
  test(`${host} names ${bucket === undefined ? 'no bucket' : `the bucket ${bucket}`}`, (t) =>
    t.is(bucketOfHost(get(host)), bucket))
}

test('an unsigned request goes to S3 if no other service matches', (t) => {
  const served = new Set(['S3', 'KMS'])
  t.is(findService(get('127.0.0.1', '/b/k'), served)?.serviceId, 'S3')
  t.is(findService(get('b.localhost', '/'), served)?.serviceId, 'S3')
  t.is(findService(get('127.0.0.1', '/'), served), undefined)
  t.is(findService(get('127.0.0.1', '/b/k'), new Set()), undefined)
  t.is(findService(get('127.0.0.1', '/', { 'x-amz-target': 'TrentService.ListKeys' }), served)?.serviceId, 'KMS')
})
