import test from 'ava'
import { decide, type GuardTarget } from '../src/guard/decide.ts'
import { signedRequest } from '../src/guard/signed-request.ts'

const STARTED = { _tag: 'started', endpoint: 'http://127.0.0.1:5001' } as const
const AWS = 'https://kms.us-east-1.amazonaws.com'
const STATE = {
  running: new Set(['localhost:5001', 'localhost:5002']),
  ofTargets: new Set(['localhost:5000', 'localhost:5001']),
  ofShell: new Set([
    'localhost:4566',
    'localhost:5002',
    'localhost:8000',
    'aws.corp.test',
    'sqs.us-east-1.amazonaws.com',
  ]),
  emulators: new Set(['localhost:8000', 'sqs.us-east-1.amazonaws.com']),
}

const outcomeOf = (url: string, service = 'kms', target: GuardTarget = STARTED) => {
  const request = signedRequest(url, '/', `AWS4-HMAC-SHA256 Credential=OWN/20270101/us-east-1/${service}/aws4_request`)
  const found = request && decide({ ...STATE, target }, request)
  return found === undefined ? 'passes' : (found.endpoint ?? found.refusal)
}

test("a request for AWS, the shell's endpoint or a stopped cluster goes to the cluster", (t) => {
  const urls = [
    AWS,
    'KMS.us-east-1.AmazonAWS.com.:8443',
    'kms.eu-west-1.api.aws',
    'vpce-1.kms.us-east-1.vpce.amazonaws.com',
    'kms.cn-north-1.api.amazonwebservices.com.cn',
    'kms.eusc-de-east-1.amazonaws.eu',
    'http://127.0.0.1:4566',
    '[::1]:4566',
    'orders.aws.corp.test:443',
    'http://127.0.0.1:5000',
  ]
  for (const url of urls)
    for (const service of ['kms', 'dynamodb']) t.is(outcomeOf(url, service), STARTED.endpoint, url)
})

test("a request for a running cluster or the test's own server passes", (t) => {
  for (const url of [STARTED.endpoint, '127.0.0.1:5002', '127.0.0.1:9000', 'minio', 'notamazonaws.com'])
    t.is(outcomeOf(url), 'passes', url)
})

test('the variable of a service that hsmlab lacks leads to an emulator, but not to AWS', (t) => {
  t.is(outcomeOf('localhost:8000', 'dynamodb'), 'passes')
  t.is(outcomeOf('localhost:8000', 'kms'), STARTED.endpoint)
  t.is(outcomeOf('sqs.us-east-1.amazonaws.com', 'sqs'), STARTED.endpoint)
})

test('only the services outside `services` pass', (t) => {
  const target = { ...STARTED, services: ['kms', 'cloudhsmv2', 'cloudwatch'] }
  for (const service of ['s3', 'dynamodb']) t.is(outcomeOf(AWS, service, target), 'passes')
  for (const service of ['kms', 'cloudhsm', 'monitoring']) t.is(outcomeOf(AWS, service, target), STARTED.endpoint)
})

test('without a running cluster, a request is refused with the cause', (t) => {
  t.regex(outcomeOf(AWS, 'kms', { _tag: 'starting' }), /kms\.us-east-1\.amazonaws\.com was not sent.*still starting/)
  t.regex(outcomeOf(AWS, 'kms', { _tag: 'failed' }), /did not start/)
  t.regex(outcomeOf(AWS, 'kms', { ...STARTED, endpoint: 'http://127.0.0.1:5000' }), /has stopped/)
})

test('a signature is recognized in each of its forms', (t) => {
  const serviceOf = (path: string, authorization = '') => signedRequest(AWS, path, authorization)?.service
  t.is(serviceOf('/?X-Amz-Credential=OWN%2F20270101%2Fus-east-1%2Fsts%2Faws4_request'), 'sts')
  t.is(serviceOf('/', 'AWS4-ECDSA-P256-SHA256 Credential=OWN/20270101/s3/aws4_request, Signature=0'), 's3')
  t.is(serviceOf('/a?AWSAccessKeyId=OWN&Signature=0'), 's3')
  t.is(serviceOf('/a', 'AWS OWN:0'), 's3')
  t.is(serviceOf('/ip-ranges.json'), undefined)
})

test('S3 Control is told from S3 by its host, because both sign as s3', (t) => {
  const target = { ...STARTED, services: ['s3control'] }
  t.is(outcomeOf('111122223333.s3-control.us-east-1.amazonaws.com', 's3', target), STARTED.endpoint)
  t.is(outcomeOf('s3-control.s3.amazonaws.com', 's3', target), 'passes')
})
