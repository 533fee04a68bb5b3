import test from 'ava'
import { parseAccountArn, parseArn } from '../src/arn.ts'

test('the resource of an ARN keeps its colons', (t) => {
  t.deepEqual(parseArn('arn:aws-cn:rds:cn-north-1:111122223333:db:main'), {
    partition: 'aws-cn',
    service: 'rds',
    region: 'cn-north-1',
    account: '111122223333',
    resource: 'db:main',
  })
  t.is(parseArn('arn:aws:kms:us-east-1'), undefined)
})

test('the ARN of a bucket has no account', (t) => {
  t.is(parseArn('arn:aws:s3:::docs')?.account, '')
  t.is(parseAccountArn('arn:aws:s3:::docs'), undefined)
  t.is(parseAccountArn('arn:aws:iam::111122223333:root')?.resource, 'root')
})
