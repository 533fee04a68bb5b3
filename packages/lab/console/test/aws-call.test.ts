import test from 'ava'
import { aliasesOfKeys, type AwsCall, callOf } from '../src/aws-call.ts'

const ARN = 'arn:aws:kms:us-east-1:111122223333:key/1234'
const resources = [{ type: 'AWS::KMS::Key', ARN }]

const call = (more: object): AwsCall =>
  callOf(
    JSON.stringify({
      eventID: '1',
      eventTime: '2026-01-01T00:00:00Z',
      eventSource: 'kms.amazonaws.com',
      eventName: 'Decrypt',
      userAgent: 'aws-cli/2',
      userIdentity: { type: 'Root', arn: 'arn:aws:iam::111122223333:root' },
      readOnly: true,
      ...more,
    }),
  )

test('a call through a service shows the original caller, and is searchable by that name', (t) => {
  const invokedBy = 's3.amazonaws.com'
  const callers = [
    { type: 'IAMUser', userName: 'alice', invokedBy },
    { type: 'AssumedRole', arn: 'arn:aws:sts::111122223333:assumed-role/bob/ci', invokedBy },
    { type: 'Root', arn: 'arn:aws:iam::111122223333:root' },
    { type: 'AWSAccount', accountId: '444455556666' },
    { type: 'AWSService', invokedBy: 'cloudtrail.amazonaws.com' },
  ].map((userIdentity) => call({ userIdentity }))
  t.deepEqual(
    callers.map(({ caller }) => caller),
    ['alice through S3', 'bob/ci through S3', 'root', 'account 444455556666', 'CloudTrail'],
  )
  t.true(callers[1]?.text.includes('bob'))
})

test("hsmlab's own calls are marked as such, unless they involve a key", (t) => {
  const describe = { eventSource: 'cloudhsm.amazonaws.com', eventName: 'DescribeClusters' }
  const service = { userIdentity: { type: 'AWSService', invokedBy: 'cloudtrail.amazonaws.com' } }
  const own = [
    { ...describe, userAgent: 'hsmlab' },
    { ...describe, userAgent: '-' },
    { ...describe, userIdentity: { type: 'AssumedRole', invokedBy: 'cks.kms.amazonaws.com' } },
    service,
  ]
  for (const each of own) t.true(call(each).isOwn)
  for (const each of [describe, { ...service, resources }, { ...service, errorCode: 'AccessDenied' }])
    t.false(call(each).isOwn)
})

test("a key's current aliases are listed before the aliases seen in calls", (t) => {
  const calls = [call({ resources, requestParameters: { keyId: 'alias/old' } }), call({ resources })]
  t.deepEqual(
    calls.map(({ keys }) => keys),
    [[ARN], [ARN]],
  )
  const aliases = aliasesOfKeys([{ arn: ARN, aliases: ['alias/new'] }], calls)
  for (const name of [ARN, '1234']) t.deepEqual(aliases.get(name), ['alias/new', 'alias/old'])
})
