import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import type { AwsCallFilter } from '@hsmlab/operator-api'
import type { EventReader } from '../src/events/event-reader.ts'
import { newestCalls } from '../src/events/newest-calls.ts'
import { type AwsCall, callOf, matchesFilter } from '../src/record/call-summary.ts'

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

test('a filter needs every word, and a word also stands for the keys of its alias', (t) => {
  const word = (text: string, ...keyArns: string[]) => ({ word: text, keyArns })
  const cases: ReadonlyArray<readonly [Partial<AwsCallFilter>, object, boolean]> = [
    [{ words: [word('decrypt'), word('root')] }, {}, true],
    [{ words: [word('decrypt'), word('bob')] }, {}, false],
    [{ words: [word('pay', ARN)] }, { resources }, true],
    [{ words: [word('pay', ARN)] }, { requestParameters: { keyId: '1234' } }, true],
    [{ words: [word('pay', `${ARN}5`)] }, { resources }, false],
    [{ isRefused: true }, {}, false],
    [{ isRefused: true }, { errorCode: 'AccessDenied' }, true],
    [{}, { userAgent: 'hsmlab' }, false],
    [{ withOwn: true }, { userAgent: 'hsmlab' }, true],
    [{ toMicros: Date.UTC(2026, 0) * 1000 }, {}, true],
    [{ toMicros: Date.UTC(2026, 0) * 1000 - 1 }, {}, false],
  ]
  for (const [filter, record, expected] of cases)
    t.is(matchesFilter({ words: [], ...filter })(call(record)), expected, JSON.stringify([filter, record]))
})

test('the pages of a search have each match between two positions once, also across pages without a match', async (t) => {
  const names = Array.from({ length: 6000 }, (_, i) => (i < 300 || i > 5700 ? 'Sign' : 'Decrypt'))
  const lines = names.map((eventName, i) => call({ eventID: String(i), eventName }).line)
  const reader = {
    end: () => lines.length,
    backwards: async (end, visit) => {
      for (let position = end - 1; position >= 0 && visit({ position, text: lines[position] ?? '' }); position -= 1);
      return E.right(undefined)
    },
  } as EventReader
  for (const after of [0, 17, 5999, 6000]) {
    const found: string[] = []
    for (let before: number | undefined = lines.length; before !== undefined;) {
      const page = await newestCalls(reader, { before, after, filter: { words: [{ word: 'sign', keyArns: [] }] } })
      if (E.isLeft(page)) return t.fail()
      found.push(...page.right.calls)
      before = page.right.before
    }
    t.deepEqual(found, lines.filter((_, i) => i >= after && names[i] === 'Sign').reverse())
  }
})
