import test from 'ava'
import { type Exchange } from '@hsmlab/aws-cloudhsm/testing'
import type { HttpRequest } from '@hsmlab/ports'
import { apiLab } from './api.ts'

const api = await apiLab()
test.after.always(() => api.close())

const signedFor = (service: string, region = 'eu-west-1'): string =>
  `AWS4-HMAC-SHA256 Credential=AKIDEXAMPLE/20261124/${region}/${service}/aws4_request, SignedHeaders=host, Signature=${'0a'.repeat(32)}`

type RequestOverrides = Partial<Omit<HttpRequest, 'body'>> & Readonly<{ service?: string; body?: string }>

const ask = ({ service, body = '', headers = {}, ...rest }: RequestOverrides): ReturnType<Exchange> =>
  api.handler({
    method: 'POST',
    path: '/',
    headers: { ...(service === undefined ? {} : { authorization: signedFor(service) }), ...headers },
    body: Buffer.from(body),
    ...rest,
  })

const FORM = { 'content-type': 'application/x-www-form-urlencoded; charset=utf-8' }
const JSON_1_0 = { 'content-type': 'application/x-amz-json-1.0' }

test('an AWS JSON error for an absent service names the service and its endpoint variable', async (t) => {
  const headers = { ...JSON_1_0, 'x-amz-target': 'DynamoDBStreams_20120810.ListStreams' }
  const answer = await ask({ service: 'dynamodb', headers, body: '{}' })
  t.is(answer.status, 400)
  t.is(answer.headers['content-type'], 'application/x-amz-json-1.0')
  t.is(answer.headers['x-amzn-errortype'], 'UnknownOperationException')
  t.deepEqual(JSON.parse(answer.body), {
    __type: 'UnknownOperationException',
    message:
      'hsmlab does not have Amazon DynamoDB Streams. To send its calls to AWS instead, set AWS_ENDPOINT_URL_DYNAMODB_STREAMS=https://streams.dynamodb.eu-west-1.amazonaws.com, or give that address to aws --endpoint-url. The kits for Node and pytest let a call reach AWS only with the option "services".',
  })
})

test('a query request gets an ErrorResponse, even for a service that uses AWS JSON', async (t) => {
  for (const [service, name] of [
    ['sns', 'Amazon SNS'],
    ['sqs', 'Amazon SQS'],
  ] as const) {
    const { status, headers, body } = await ask({ service, headers: FORM, body: 'Action=List&Version=2010-03-31' })
    t.is(status, 400)
    t.is(headers['content-type'], 'text/xml')
    t.regex(body, /<ErrorResponse><Error><Type>Sender<\/Type><Code>InvalidAction<\/Code><Message>hsmlab does not have /)
    t.true(body.includes(name))
  }
})

test('every S3 request gets an S3 error, including presigned and anonymous requests', async (t) => {
  const presigned = 'X-Amz-Algorithm=AWS4-HMAC-SHA256&X-Amz-Credential=A%2F20261124%2Fus-east-1%2Fs3%2Faws4_request'
  const sdk = { 'user-agent': 'aws-cli/2.9.19 Python/3.11.2' }
  for (const request of [
    { service: 's3', method: 'GET' },
    { service: 's3', method: 'GET', path: '/metrics' },
    { service: 's3', method: 'PUT', path: '/bucket/key', body: 'x'.repeat(300_000) },
    { service: 's3', method: 'DELETE', path: '/bucket/key' },
    { method: 'GET', path: '/health', query: presigned },
    { method: 'GET', path: '/bucket/key', headers: { authorization: 'AWS AKIDEXAMPLE:c2lnbmF0dXJl' } },
    { method: 'GET', path: '/bucket/key', headers: sdk },
  ]) {
    const { status, body } = await ask(request)
    t.is(status, 400)
    t.regex(body, /<Error><Code>NotImplemented<\/Code><Message>hsmlab does not have Amazon S3\. .*AWS_ENDPOINT_URL_S3=/)
  }
})

test('a HEAD request gets only a status code', async (t) => {
  t.is((await ask({ service: 's3', method: 'HEAD', path: '/bucket/key' })).status, 501)
})

test('REST-JSON and REST-XML requests get errors in their own protocol, even if services share a signing name', async (t) => {
  const mail = await ask({ service: 'ses', method: 'GET', path: '/v2/email/identities' })
  t.regex((JSON.parse(mail.body) as { message: string }).message, /AWS_ENDPOINT_URL_SESV2=/)
  const zones = await ask({ service: 'route53', method: 'GET', path: '/2013-04-01/hostedzone' })
  t.regex(
    zones.body,
    /<ErrorResponse><Error><Type>Sender<\/Type><Code>NotImplemented<\/Code>.*https:\/\/route53\.amazon/,
  )
})

test('a Smithy RPC v2 request gets its error as a CBOR map', async (t) => {
  const path = '/service/GraniteServiceVersion20100801/operation/ListMetrics'
  const { headers, bytes } = await ask({ service: 'monitoring', path, headers: { 'smithy-protocol': 'rpc-v2-cbor' } })
  t.is(headers['smithy-protocol'], 'rpc-v2-cbor')
  const text = Buffer.from(bytes ?? []).toString('latin1')
  t.true(text.startsWith('\xa2\x66__type\x78\x32com.amazon.coral.service#UnknownOperationException\x67message\x79'))
  t.regex(text, /AWS_ENDPOINT_URL_CLOUDWATCH=/)
})

test('the service of an unsigned request is identified by its target, version or path', async (t) => {
  const target = { ...JSON_1_0, 'x-amz-target': 'AWSCognitoIdentityProviderService.InitiateAuth' }
  t.regex((await ask({ headers: target, body: '{}' })).body, /AWS_ENDPOINT_URL_COGNITO_IDENTITY_PROVIDER/)
  t.regex((await ask({ headers: FORM, body: 'Action=ListTopics&Version=2010-03-31' })).body, /Amazon SNS/)
  const sdk = { 'x-amz-sso_bearer_token': 'x' }
  t.regex((await ask({ method: 'GET', path: '/assignment/accounts', headers: sdk })).body, /AWS_ENDPOINT_URL_SSO=/)
})
