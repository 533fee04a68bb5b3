import test from 'ava'
import { decide, type GuardState, type GuardTarget } from '../src/guard/decide.ts'
import { signedRequest } from '../src/guard/signed-request.ts'

const STARTED = { _tag: 'started', endpoint: 'http://127.0.0.1:5001' } as const
const AWS = 'https://kms.us-east-1.amazonaws.com'
const STATE = {
  running: new Set(['localhost:5001', 'localhost:5002']),
  ofTargets: new Set(['localhost:5000', 'localhost:5001']),
  ofShell: [
    ...['localhost:4566', 'localhost:5002', 'aws.corp.test'].map((url) => ({
      url,
      source: 'AWS_ENDPOINT_URL',
      isOfAbsentService: false,
    })),
    ...['localhost:8000', 'sqs.us-east-1.amazonaws.com'].map((url) => ({
      url,
      source: 'AWS_ENDPOINT_URL_SQS',
      isOfAbsentService: true,
    })),
    ...['http://127.0.0.1:9100', '127.0.0.2:9100', 'localhost:4566', 'gateway.test', 'localhost.test'].map((url) => ({
      url,
      source: '[profile local] in config',
      isOfAbsentService: false,
      unselectedProfiles: ['local'],
    })),
  ],
  profiles: ['default'],
}

const decisionOn = (url: string, service: string, state: Partial<GuardState> = {}, key = 'OWN') => {
  const request = signedRequest(
    url,
    '/',
    `AWS4-HMAC-SHA256 Credential=${key}/20270101/us-east-1/${service}/aws4_request`,
  )
  return request && decide({ ...STATE, target: STARTED, ...state }, request)
}

const outcomeOf = (url: string, service = 'kms', target: GuardTarget = STARTED) => {
  const found = decisionOn(url, service, { target })
  return found === undefined ? 'passes' : (found.endpoint ?? found.refusal)
}

test("a request for AWS, the shell's endpoint or a stopped cluster goes to the cluster, or is refused if hsmlab lacks the service", (t) => {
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
  for (const url of urls) {
    t.is(outcomeOf(url), STARTED.endpoint, url)
    t.regex(outcomeOf(url, 'dynamodb'), /does not have this service\. Mock it, .* an emulator's address/, url)
  }
})

test("a request for a running cluster or the test's own server passes", (t) => {
  for (const url of [STARTED.endpoint, '127.0.0.1:5002', '127.0.0.1:9000', 'minio', 'notamazonaws.com'])
    t.is(outcomeOf(url), 'passes', url)
})

test('the variable of a service that hsmlab lacks leads to an emulator, but not to AWS', (t) => {
  t.is(outcomeOf('localhost:8000', 'dynamodb'), 'passes')
  t.is(outcomeOf('localhost:8000', 'kms'), STARTED.endpoint)
  t.regex(outcomeOf('sqs.us-east-1.amazonaws.com', 'sqs'), /was not sent/)
})

test('a loopback address passes if only an unselected profile names it', (t) => {
  for (const service of ['s3', 'dynamodb']) {
    for (const url of ['localhost:9100', 'uploads.localhost:9100', '[::1]:9100', '127.0.0.2:9100'])
      t.is(decisionOn(url, service), undefined, url)
    for (const url of ['localhost:4566', 'gateway.test', 'localhost.test']) t.truthy(decisionOn(url, service), url)
    t.truthy(decisionOn('localhost:9100', service, { profiles: ['default', 'local'] }))
  }
})

test('the loopback address of an unselected profile stays guarded for a key that AWS could accept', (t) => {
  for (const key of ['AKIAOFTHEUSER', 'ASIAOFTHEUSER'])
    t.regex(
      decisionOn('localhost:9100', 's3', {}, key)?.refusal ?? '',
      /in config, and the access key looks like a real/,
    )
  t.is(decisionOn('localhost:9100', 's3', {}, 'AKIAIOSFODNN7EXAMPLE'), undefined)
  t.is(decisionOn('localhost:9200', 's3', {}, 'AKIAOFTHEUSER'), undefined)
  for (const path of ['/a?AWSAccessKeyId=AKIAOWN', '/?X-Amz-Credential=ASIAOWN%2F1%2Fa%2Fs3%2Faws4_request'])
    t.true(signedRequest(AWS, path, '')?.hasAwsKey, path)
  t.true(signedRequest(AWS, '/a', 'AWS AKIAOWN:0')?.hasAwsKey)
})

test('a refusal names where its address came from', (t) => {
  const origins = {
    [AWS]: "is one of AWS's own hosts",
    'localhost:4566': 'comes from AWS_ENDPOINT_URL',
    'sqs.us-east-1.amazonaws.com': 'comes from AWS_ENDPOINT_URL_SQS',
    'gateway.test': 'comes from [profile local] in config',
    'localhost:5000': 'belongs to a stopped cluster',
  }
  for (const [url, origin] of Object.entries(origins))
    t.true(outcomeOf(url, 'sqs').includes(`was not sent. The address ${origin}. `), url)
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
