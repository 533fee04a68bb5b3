import test from 'ava'
import { isBucketName } from '../src/buckets/bucket-name.ts'

test('bucket names follow the naming rules of S3', (t) => {
  for (const name of ['abc', 'my.logs-2026', '0'.repeat(63), 'a--b']) t.true(isBucketName(name), name)
  const refused = [
    'ab',
    'a'.repeat(64),
    'Abc',
    'a_b',
    '-abc',
    'abc-',
    'a..b',
    '192.168.5.4',
    'xn--abc',
    'a-s3alias',
    '../x',
    'é-bucket',
  ]
  for (const name of refused) t.false(isBucketName(name), name)
})
