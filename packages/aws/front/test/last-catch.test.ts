import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { BUG, ClientGone, type HttpIncoming, type LogFields, type Logger } from '@hsmlab/ports'
import { seededRandom } from '@hsmlab/ports/memory'
import { awsFront, type CallRecord, openAccess, type Service, type ServiceModel } from '../src/index.ts'

const modelOf = (serviceId: string, signingName: string, protocol: ServiceModel['protocol']): ServiceModel => ({
  title: serviceId,
  serviceId,
  signingName,
  protocol,
  apiVersion: '1',
  endpointPrefix: signingName,
  targetPrefix: 'Service',
  operations: { Make: { method: 'POST', path: '/make', output: 'Made' } },
  shapes: {
    Made: { type: 'structure', members: { Name: { shape: 'Text', location: 'header' } } },
    Text: { type: 'string' },
  },
})

const FORM = { headers: { 'content-type': 'application/x-www-form-urlencoded' }, path: '/', text: 'Action=Make' }
const JSON_CALL = {
  headers: { 'content-type': 'application/x-amz-json-1.0', 'x-amz-target': 'Service.Make' },
  path: '/',
  text: '{}',
}
const REST = { headers: {}, path: '/make', text: '' }
const S3 = modelOf('S3', 's3', 'rest-xml')

const PROTOCOLS = [
  [modelOf('KMS', 'kms', 'json'), JSON_CALL, /"__type":"InternalFailure"/],
  [modelOf('STS', 'sts', 'query'), FORM, /<ErrorResponse>.*<Code>InternalFailure</],
  [modelOf('EC2', 'ec2', 'ec2'), FORM, /<Errors><Error><Code>InternalError</],
  [modelOf('EBS', 'ebs', 'rest-json'), REST, /"message":"hsmlab has a bug/],
  [S3, REST, /<Error><Code>InternalError</],
] as const

async function* bytesOf(text: string): AsyncGenerator<Uint8Array> {
  yield Buffer.from(text)
}

const call = async (
  model: ServiceModel,
  sent: typeof REST,
  row: Service['rows'][string],
  body = bytesOf(sent.text),
) => {
  const bugs: LogFields[] = []
  const records: CallRecord[] = []
  const logger: Logger = {
    log: (_, message, fields = {}) => void (message === BUG && bugs.push(fields)),
    with: () => logger,
  }
  const env = {
    random: seededRandom(1),
    logger,
    access: openAccess,
    record: (one: CallRecord) => void records.push(one),
  }
  const authorization = `AWS4-HMAC-SHA256 Credential=AKID/20260101/us-east-1/${model.signingName}/aws4_request, SignedHeaders=host, Signature=${'0'.repeat(64)}`
  const incoming: HttpIncoming = { method: 'POST', path: sent.path, headers: { ...sent.headers, authorization }, body }
  const response = await awsFront(env, [{ model, rows: { Make: row } }])(incoming)
  return { ...response, body: response.body as string, bugs, records }
}

const broken = (): never => {
  throw new TypeError('broken')
}

for (const [model, sent, form] of PROTOCOLS) {
  test(`an exception in an operation returns status 500 in the protocol ${model.protocol}, and is logged and recorded`, async (t) => {
    const { status, body, bugs, records } = await call(model, sent, { run: broken })
    t.is(status, 500)
    t.regex(body, form)
    t.like(bugs, [{ service: model.serviceId, operation: 'Make', requestId: records[0]?.requestId }])
    t.regex(String(bugs[0]?.['stack']), /^TypeError: broken\n +at /)
    t.like(records, [{ operation: 'Make', caller: { accessKeyId: 'AKID' }, outcome: { left: { status: 500 } } }])
  })
}

test('an exception while computing the permissions also returns an error response', async (t) => {
  const { status, bugs } = await call(S3, REST, { asks: broken, run: () => E.right({}) })
  t.deepEqual([status, bugs.length], [500, 1])
})

test('a response that HTTP cannot encode is recorded as the error that the client receives', async (t) => {
  const { status, bugs, records } = await call(S3, REST, { run: () => E.right({ Name: '€' }) })
  t.deepEqual([status, bugs.length], [500, 1])
  t.like(records, [{ outcome: { left: { status: 500 } } }])
})

test('a client that disconnects is not logged as a bug', async (t) => {
  async function* cutOff(): AsyncGenerator<Uint8Array> {
    yield* bytesOf('<')
    throw new ClientGone()
  }
  const { status, bugs } = await call(S3, REST, { run: () => E.right({}) }, cutOff())
  t.deepEqual([status, bugs], [400, []])
})
