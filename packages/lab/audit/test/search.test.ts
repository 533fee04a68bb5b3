import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { toBase64 } from '@hsmlab/base'
import { hsmActionPageIn } from '../src/search/in-hsm-logs.ts'
import { keyPageIn } from '../src/search/key-page.ts'
import { searchActionsIn } from '../src/search/search-actions.ts'
import { FIRST, SECOND } from './support/memory-logs.ts'
import { right } from './support/results.ts'
import * as S from './support/script.ts'

const ID = { CKA_ID: toBase64(Uint8Array.of(0xca, 0xfe)) }

const SCRIPT: S.Script = [
  S.generate(1, 'tmp-draft', ID),
  S.change(1, 'invoices', {}, 2),
  S.use(1, { user: 'bob', count: 3 }),
  S.use(1, { user: 'bobby' }),
  S.generate(2, 'other'),
  S.use(2, { user: 'bob', ...S.REFUSED }),
  S.wrap(1, 2),
  S.destroy(1),
  S.createKey(),
  S.kms('AliasPointed', S.ALIAS),
  S.call('Encrypt'),
  S.call('DescribeKey', { readOnly: true }),
  S.kms('AliasDeleted', S.ALIAS),
]
const logs = S.logsOf(SCRIPT)

type Query = Parameters<typeof searchActionsIn>[1]
const stepOf = ({ atMicros }: Readonly<{ atMicros: number }>): number => (atMicros - S.timeOf(0)) / 1e6

/** Each query with the steps of the script that it finds, newest first. */
const CASES: ReadonlyArray<readonly [Query, ...number[]]> = [
  [{ user: 'bob' }, 5, 2],
  [{ user: 'BOBBY' }, 3],
  [{ search: 'bob' }, 5, 3, 2],
  [{ user: 'bob', key: 'other' }, 5],
  [{ user: 'bobby', key: 'other' }],
  [{ user: 'bob', which: 'refusal' }, 5],
  [{ search: 'refused' }, 5],
  [{ key: 'tmp-draft' }, 7, 6, 3, 2, 1, 0],
  [{ key: 'invoices', which: 'export' }, 6],
  [{ key: 'invoices', fromMicros: S.timeOf(2), toMicros: S.timeOf(6) }, 3, 2],
  [{ key: 'invoices', from: 1, count: 2 }, 6, 3],
  [{ search: 'TMP-DRAFT sign' }, 3, 2],
  [{ search: 'cafe deleted' }, 7],
  [{ user: 'carol' }, 10],
  [{ user: 'carol', withLogins: true }, 11, 10],
  [{ search: 'alias/pay encrypt carol' }, 10],
  [{ user: 'bob', clusterId: 'cluster-other' }],
]

test('each filter finds exactly its actions', async (t) => {
  for (const [query, ...steps] of CASES)
    t.deepEqual(right(await searchActionsIn(logs, query)).rows.map(stepOf), steps, JSON.stringify(query))
})

test('a browser finds the same changes in the HSM logs alone', async (t) => {
  const period = { fromMicros: S.timeOf(1), toMicros: S.timeOf(7), which: 'change' }
  for (const query of [
    period,
    { ...period, key: 'invoices' },
    { ...period, user: 'user1' },
    { ...period, search: 'other' },
  ])
    t.deepEqual(right(await hsmActionPageIn(logs, query)).rows, right(await searchActionsIn(logs, query)).rows)
})

test('the counts are those of all matches, and the open row is always a match', async (t) => {
  const all = right(await searchActionsIn(logs, { search: 'bob', count: 1 }))
  t.like(all, { total: 3, counts: { all: 5, use: 4, refusal: 1, change: 0 } })
  const chosen = right(await searchActionsIn(logs, { search: 'bobby' })).chosen?.id ?? ''
  t.is(right(await searchActionsIn(logs, { search: 'bob', count: 1, chosen })).chosen?.by, 'bobby')
  t.is(right(await searchActionsIn(logs, { which: 'refusal', chosen })).chosen?.kind, 'refusal')
})

test('an unknown name is an error, and an unreadable log is named', async (t) => {
  for (const [query, code] of [
    [{ user: 'bo' }, 'UserUnknown'],
    [{ user: 'bo', key: 'other' }, 'UserUnknown'],
    [{ key: 'invoice' }, 'KeyUnknown'],
  ] as const)
    t.like(await searchActionsIn(logs, query), E.left({ code }))
  t.like(right(await searchActionsIn(S.logsOf(SCRIPT, FIRST), { search: 'none' })).broken, [{ log: FIRST }])
  t.like((await keyPageIn(S.logsOf(SCRIPT, SECOND), { search: 'none' })).broken, [{ log: SECOND }])
})

test('a deleted key is found by each label and id that it has had, up to the selected time', async (t) => {
  for (const search of ['tmp-draft', 'invoices', 'CAFE', '0xcafe', '0x0000000000000001'])
    t.like(await keyPageIn(logs, { search }), { total: 1, rows: [{ label: 'invoices', isDeleted: true }] }, search)
  t.like(await keyPageIn(logs, { search: 'invoices', atMicros: S.timeOf(0) }), { total: 0 })
  t.like(await keyPageIn(logs, { atMicros: S.timeOf(0) }), { rows: [{ label: 'tmp-draft', isDeleted: false }] })
  t.like(await keyPageIn(logs, { which: 'partly' }), { total: 1, rows: [{ label: 'other', hsmIds: [FIRST] }] })
  t.like(await keyPageIn(S.logsOf([...SCRIPT, S.replicate(2, 'other')]), {}), {
    counts: { all: 2, partly: 0, deleted: 1 },
  })
})

test('a page names the other keys that had the label, and counts the actions on session keys', async (t) => {
  const more = S.logsOf([
    ...SCRIPT,
    S.generate(3, 'tmp-draft'),
    S.hsm('SessionKeyGenerated', { handle: 4 }),
    S.wrap(4, 2),
  ])
  const { total, namesakes } = right(await searchActionsIn(more, { key: 'tmp-draft', user: 'bob' }))
  t.deepEqual([total, namesakes?.map((name) => Number(name.split('/')[1]))], [0, [1]])
  t.like(right(await searchActionsIn(more, { which: 'session' })), { total: 2, counts: { export: 1, session: 2 } })
})

test('a search for keys leaves out session keys and other clusters', async (t) => {
  t.is((await keyPageIn(S.logsOf([...SCRIPT, S.hsm('SessionKeyGenerated', { handle: 4 })]), {})).total, 2)
  t.is((await keyPageIn(logs, { clusterId: 'cluster-other' })).total, 0)
})
