import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import {
  type Ask,
  type CallRecord,
  type Caller,
  type Service,
  serviceCaller,
  type ServiceModel,
} from '@hsmlab/aws-front'
import { seededRandom } from '@hsmlab/ports/memory'
import { recordsOf } from '../src/record/records-of.ts'
import { recordLine } from '../src/record/trail-record.ts'
import { userIdentities } from '../src/record/user-identity.ts'

const SHAPES: ServiceModel['shapes'] = {
  In: {
    type: 'structure',
    members: {
      AWSAccountId: { shape: 'Text' },
      Secret: { shape: 'Secret' },
      Hidden: { shape: 'Text' },
      Bytes: { shape: 'Bytes' },
      ValidTo: { shape: 'Moment' },
      Parts: { shape: 'Parts' },
    },
  },
  Text: { type: 'string' },
  Secret: { type: 'string', sensitive: true },
  Bytes: { type: 'blob' },
  Moment: { type: 'timestamp' },
  Parts: { type: 'list', member: { shape: 'Part' } },
  Part: { type: 'structure', members: { TagKey: { shape: 'Text' }, Password: { shape: 'Secret' } } },
}
const operation = { method: 'POST', path: '/', input: 'In', output: 'In' }
const MODEL: ServiceModel = {
  title: 'Safes',
  signingName: 'safes',
  serviceId: 'Safes',
  apiVersion: '2026-01-01',
  endpointPrefix: 'safes',
  protocol: 'json',
  operations: { OpenSafe: operation, ListSafes: operation },
  shapes: SHAPES,
}
const row = { hides: ['Hidden'], run: () => E.right({}) }
const safes: Service = { model: MODEL, rows: { OpenSafe: row, ListSafes: row } }

const ACCOUNT = '111122223333'
const AT = 1_634_233_190_900_000
const accountRegion = { account: ACCOUNT, region: 'us-east-1' }
const alice: Caller = {
  accountRegion,
  identity: { account: ACCOUNT, kind: 'user', name: 'alice' },
  accessKeyId: 'AKIAEXAMPLE000000001',
  isTemporary: false,
  refusalOf: () => undefined,
}
const env = { random: seededRandom(1), identityOf: userIdentities((prefix) => `${prefix}EXAMPLE`) }
const request = {
  method: 'POST',
  path: '/',
  headers: { host: 'localhost:4580', 'user-agent': 'aws-cli/2' },
  sourceIp: '::ffff:192.0.2.10',
}

const call = (more: Partial<CallRecord> = {}): CallRecord => ({
  service: safes,
  operation: 'OpenSafe',
  requestId: 'r1',
  caller: alice,
  input: { AWSAccountId: ACCOUNT },
  outcome: E.right({}),
  asks: [],
  request,
  ...more,
})
const records = (more?: Partial<CallRecord>) =>
  recordsOf(env, call(more), AT).map((record) => JSON.parse(recordLine(record)) as Readonly<Record<string, unknown>>)

test('the record of a change has the members that AWS documents', (t) => {
  const [{ eventID, ...record } = {}] = records({ outcome: E.right({ ValidTo: AT }) })
  t.regex(String(eventID), /^[0-9a-f-]{36}$/)
  t.deepEqual(record, {
    eventVersion: '1.11',
    userIdentity: {
      type: 'IAMUser',
      principalId: 'AIDAEXAMPLE',
      arn: `arn:aws:iam::${ACCOUNT}:user/alice`,
      accountId: ACCOUNT,
      accessKeyId: 'AKIAEXAMPLE000000001',
      userName: 'alice',
    },
    eventTime: '2021-10-14T17:39:50Z',
    eventSource: 'safes.amazonaws.com',
    eventName: 'OpenSafe',
    awsRegion: 'us-east-1',
    sourceIPAddress: '192.0.2.10',
    userAgent: 'aws-cli/2',
    requestParameters: { aWSAccountId: ACCOUNT },
    responseElements: { validTo: 'Oct 14, 2021, 5:39:50 PM' },
    requestID: 'r1',
    readOnly: false,
    eventType: 'AwsApiCall',
    managementEvent: true,
    recipientAccountId: ACCOUNT,
    eventCategory: 'Management',
    tlsDetails: { clientProvidedHostHeader: 'localhost' },
  })
})

test('secrets, blobs and hidden members are omitted, also inside nested lists', (t) => {
  const input = {
    Secret: 'a',
    Hidden: 'b',
    Bytes: new Uint8Array(3),
    Parts: [{ TagKey: 'team', Password: 'c' }],
  }
  t.like(records({ input, outcome: E.right(input) }), [
    { requestParameters: { parts: [{ tagKey: 'team' }] }, responseElements: { parts: [{ tagKey: 'team' }] } },
  ])
  const { Parts: _, ...secrets } = input
  t.like(records({ input: secrets }), [{ requestParameters: null }])
})

test('the record of a read-only call has no response elements', (t) => {
  t.like(records({ operation: 'ListSafes', outcome: E.right({ AWSAccountId: ACCOUNT }) }), [
    { readOnly: true, responseElements: null },
  ])
})

test('an IAM denial is recorded as AccessDenied, and long messages are truncated', (t) => {
  const outcome = E.left({ code: 'AccessDeniedException', message: 'x'.repeat(2000) })
  t.like(records({ outcome }), [{ errorCode: 'AccessDenied', errorMessage: 'x'.repeat(1024), responseElements: null }])
})

test('parameters of more than 100 KB are left out', (t) => {
  t.like(records({ input: { AWSAccountId: 'x'.repeat(100_001) } }), [{ requestParameters: null }])
})

test('a call without a known caller has no record', (t) => {
  t.deepEqual(records({ caller: undefined }), [])
})

test('the record of a role session names the role and the service that called on its behalf', (t) => {
  const identity = { account: ACCOUNT, kind: 'role', name: 'deploy', sessionName: 'ci' } as const
  const caller: Caller = { ...alice, identity, isTemporary: true, issuedAtMicros: AT - (AT % 1_000_000) }
  t.like(records({ caller, via: 's3.amazonaws.com', request: undefined }), [
    {
      userIdentity: {
        type: 'AssumedRole',
        principalId: 'AROAEXAMPLE:ci',
        arn: `arn:aws:sts::${ACCOUNT}:assumed-role/deploy/ci`,
        sessionContext: {
          sessionIssuer: { type: 'Role', userName: 'deploy', arn: `arn:aws:iam::${ACCOUNT}:role/deploy` },
          attributes: { creationDate: '2021-10-14T17:39:50Z', mfaAuthenticated: 'false' },
        },
        invokedBy: 's3.amazonaws.com',
      },
      sourceIPAddress: 's3.amazonaws.com',
      userAgent: 's3.amazonaws.com',
    },
  ])
})

test('a service principal is recorded as an AWSService', (t) => {
  const caller = serviceCaller('cloudtrail.amazonaws.com', { accountRegion, sourceArn: 'arn:aws:cloudtrail:::trail/x' })
  t.like(records({ caller, request: undefined }), [
    {
      userIdentity: { type: 'AWSService', invokedBy: 'cloudtrail.amazonaws.com' },
      sourceIPAddress: 'cloudtrail.amazonaws.com',
      recipientAccountId: ACCOUNT,
    },
  ])
})

const OWNER = '444455556666'
const ARN = `arn:aws:safes:us-east-1:${OWNER}:safe/1`
const foreign: ReadonlyArray<Ask> = [
  { action: 'safes:OpenSafe', resource: ARN, policies: { resource: { account: OWNER, policy: [], mustAllow: true } } },
]
const guarded: Service = { ...safes, trail: { typeOf: () => 'AWS::Safes::Safe' } }

test('the use of another account’s key is recorded in both accounts with a shared event id', (t) => {
  const [own, theirs, ...more] = records({ service: guarded, asks: foreign })
  t.deepEqual(more, [])
  t.like(own, { recipientAccountId: ACCOUNT, userIdentity: { type: 'IAMUser' } })
  t.like(theirs, { recipientAccountId: OWNER, userIdentity: { type: 'AWSAccount', accountId: ACCOUNT } })
  t.is(own?.['sharedEventID'], theirs?.['sharedEventID'])
  t.not(own?.['eventID'], theirs?.['eventID'])
  t.deepEqual(own?.['resources'], [{ accountId: OWNER, type: 'AWS::Safes::Safe', ARN }])
})

test('a denied use of another account’s key is recorded only in the caller’s account', (t) => {
  const outcome = E.left({ code: 'AccessDeniedException', message: 'no' })
  t.like(records({ service: guarded, asks: foreign, outcome }), [{ recipientAccountId: ACCOUNT }])
  t.is(records({ service: guarded, asks: foreign, outcome }).length, 1)
})
