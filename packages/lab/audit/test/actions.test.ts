import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { useFacts } from '@hsmlab/client-proxy/key-uses'
import type { HsmEvent } from '@hsmlab/domain/hsm'
import { activityIn } from '../src/actions/activity.ts'
import { namedAction } from '../src/actions/hsm-activity.ts'
import { namesOfPerson } from '../src/actions/person.ts'
import { userHistoryIn } from '../src/key-history/user-history.ts'
import { custodyIn } from '../src/key-history/custody-in.ts'
import { holdersIn } from '../src/key-history/holders-in.ts'
import { keyHistoryIn } from '../src/key-history/key-history.ts'
import { keyOfDependant } from '../src/keys/find-dependant.ts'
import { bundledHistory } from '../src/provable/bundled-history.ts'
import { actionTable } from '../src/report/action-tables.ts'
import { regionClock } from '../src/replay/when.ts'
import { actionsCsv } from '../src/report/actions-csv.ts'
import { auditPage } from '../src/report/page.ts'
import {
  CLUSTER,
  FIRST,
  generated,
  handleIn,
  hsmLog,
  inserted,
  logs,
  memoryLog,
  provisioned,
  SECOND,
} from './support/memory-logs.ts'

const SECOND_MICROS = 1_000_000
const MINUTE = 60 * SECOND_MICROS
const KEY = handleIn(1, 1)
const login = { type: 'LoginSucceeded', session: 1, username: 'alice', role: 'crypto-user' } as HsmEvent
const COUNT = { minuteMicros: MINUTE, clusterId: CLUSTER, handle: KEY, user: 'alice', program: 'app', count: 2 }

const right = <A>(result: E.Either<{ message: string }, A>): A => {
  if (E.isLeft(result)) throw new Error(result.left.message)
  return result.right
}

/** alice logs in twice, generates a key in the 30th second of a minute, and signs twice. */
const story = (label: string, times = {}) =>
  logs([
    hsmLog(FIRST, [
      [1, provisioned(FIRST, 1)],
      [2, login],
      [5, login],
      [MINUTE + 30 * SECOND_MICROS, generated(KEY, label)],
    ]),
    hsmLog(SECOND, [
      [1, provisioned(SECOND, 2)],
      [3, login],
      [6, login],
      [MINUTE + 31 * SECOND_MICROS, inserted(KEY, label)],
    ]),
    memoryLog('key-uses', [
      useFacts.encode({ at: 1, event: { type: 'CountingBegan', beyondAws: true } }),
      useFacts.encode({ at: 2 * MINUTE, event: { type: 'KeyUsed', ...COUNT, operation: 'sign', ...times } }),
    ]),
  ])

test('a command on several HSMs is one action, and its repetition is another', async (t) => {
  const { lines } = right(await userHistoryIn(story('orders'), 'Alice', {}))
  t.deepEqual(
    lines.map(({ what, reference, moreReferences }) => [what, reference, moreReferences]),
    [
      ['logged in', `${FIRST}/0`, [`${SECOND}/0`]],
      ['logged in', `${FIRST}/1`, [`${SECOND}/1`]],
      ['generated', `${FIRST}/2`, [`${SECOND}/2`]],
      ['sign', 'key-uses/0', undefined],
    ],
  )
  t.like(await userHistoryIn(story('orders'), 'alise', {}), {
    left: { code: 'UserUnknown', message: 'No action of "alise" is on record. Did you mean "alice"?' },
  })
})

test('a count shows its first time, and a count of release 0.3.0 shows only its minute', async (t) => {
  const timesOf = async (times: object) => {
    const { lines } = right(await keyHistoryIn(story('orders', times), 'orders', {}))
    const csv = [...actionsCsv(lines)].at(-1)?.split(',')[0]
    return [...actionTable('', lines, { empty: '' }).rows.map(([time]) => time), csv]
  }
  t.deepEqual(await timesOf({ firstMicros: MINUTE + 40 * SECOND_MICROS, lastMicros: MINUTE + 41 * SECOND_MICROS }), [
    '1970-01-01 00:01:30',
    '1970-01-01 00:01:40',
    '"1970-01-01T00:01:40.000Z"',
  ])
  t.deepEqual(await timesOf({}), ['1970-01-01 00:01:30', '1970-01-01 00:01', '"1970-01-01T00:01Z"'])
})

test('a bundle of release 0.3.0 shows its counts by the minute, and a malformed history is not shown', async (t) => {
  const history = right(await keyHistoryIn(story('orders'), 'orders', {}))
  const lines = history.lines.map(({ isMinute: _minute, lastMicros: _last, ...line }) => line)
  t.like(bundledHistory({ ...history, lines })?.lines, [{ what: 'generated' }, { what: 'sign', isMinute: true }])
  t.is(bundledHistory({ ...history, lines: [{ ...lines[0], atMicros: 1e300 }] }), undefined)
})

test('a label stays text in the report and in its CSV file', async (t) => {
  const reportOn = async (label: string) => {
    const activity = right(await activityIn(story(label), {}, () => true))
    const findings = E.left({ code: 'LogDamaged', message: 'The log is damaged.' })
    const period = {
      fromMicros: 0,
      toMicros: 2 * MINUTE,
      madeAtMicros: 0,
      activity,
      summary: activity,
      custodyOf: await custodyIn(story(label), activity.index, activity.keys),
      holders: await holdersIn(story(label), activity.index, activity.accounts, activity.actions, activity),
      records: [],
      ranges: new Map(),
      verified: {
        sound: true,
        hsms: [],
        hsmLogs: [],
        backups: { checked: 0, damaged: [] },
        repairs: [],
        auditLost: [],
      },
      findings,
      faultHistory: E.right(undefined),
      clock: regionClock([]),
      logs: [],
      folder: '',
    }
    const csv = [...actionsCsv(activity.actions.map((action) => namedAction(activity, action)))].at(-1) ?? ''
    return {
      page: auditPage(period, { actions: 'a', holders: 'a', records: 'b', uses: 'c' }),
      name: csv.slice(csv.indexOf(CLUSTER) + CLUSTER.length + 2, csv.lastIndexOf(',')),
    }
  }
  const script = await reportOn('<script>alert("1")</script>')
  t.false(script.page.includes('<script'))
  t.true(script.page.includes('&lt;script&gt;alert(&quot;1&quot;)&lt;/script&gt;'))
  t.true(script.page.includes('NOT CHECKED'))
  t.is(script.name, '"<script>alert(""1"")</script>"')
  for (const formula of ['=1+1', '+1', '-1', '@SUM(A1)', ' =1', '\t=1', '＝1'])
    t.regex((await reportOn(formula)).name, /^"(?:'|\\u\{9\})/, formula)
  t.true((await reportOn('a\u{202e}b\nc')).page.includes('a\\u{202e}b\\u{a}c'))
  t.is((await reportOn('Schlüssel 鍵')).name, '"Schlüssel 鍵"')
})

test('a session of a role is selected by its role, its session and its account', (t) => {
  const names = namesOfPerson('arn:aws:sts::111122223333:assumed-role/billing/carol')
  for (const name of ['billing', 'role/billing', 'arn:aws:iam::111122223333:role/billing', 'carol', '111122223333'])
    t.true(names.includes(name), name)
  t.false(names.includes('assumed-role'))
})

test('a resource leads to its key, unless its versions have several', (t) => {
  const dependants = [
    { keyArn: 'one', kind: 'object', name: 's3://pay/may?versionId=1' },
    { keyArn: 'two', kind: 'object', name: 's3://pay/may?versionId=2' },
    { keyArn: 'two', kind: 'object', name: 's3://pay/june' },
    { keyArn: 'three', kind: 'database', name: 'arn:aws:rds:us-east-1:000000000000:db:shop' },
    { keyArn: 'four', kind: 'volume', name: 'vol-1' },
  ] as const
  const keyOf = (name: string) =>
    E.getOrElse(({ code }: { code: string }) => code)(
      keyOfDependant({ dependants, broken: [] }, name, { code: 'KeyUnknown', message: '' }),
    )
  t.deepEqual(
    [
      's3://pay/may',
      's3://pay/may?versionId=1',
      'arn:aws:s3:::pay/june',
      'june',
      's3://pay/ju',
      'shop',
      'arn:aws:ec2:us-east-1:0:volume/vol-1',
    ].map(keyOf),
    ['KeyAmbiguous', 'one', 'two', 'KeyUnknown', 'KeyUnknown', 'three', 'four'],
  )
})
