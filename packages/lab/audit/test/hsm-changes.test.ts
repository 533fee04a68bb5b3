import { X509Certificate } from 'node:crypto'
import test from 'ava'
import { createCa } from '@hsmlab/adapter-node'
import { utf8Text } from '@hsmlab/base'
import { userHistoryIn } from '../src/key-history/user-history.ts'
import { keyHistoryIn } from '../src/key-history/key-history.ts'
import { parseReference } from '../src/keys/reference.ts'
import { changeLogs } from '../src/provable/provable-logs.ts'
import { userView } from '../src/report/user-view.ts'
import { FIRST, SECOND } from './support/memory-logs.ts'
import { right } from './support/results.ts'
import { hsm, logsOf, onBoth, record, request, type Script, timeOf, user } from './support/script.ts'

const ADMIN = user('admin', 'admin')
const LOGIN = onBoth('LoginSucceeded', ADMIN)

const changesOf = async (script: Script, name: string) =>
  right(await userHistoryIn(logsOf(script), name, {})).lines.filter(({ kind }) => kind === 'change')

test('an anchor on one HSM is one provable action with its certificate, even if an older client proxy recorded it too', async (t) => {
  const { certificate } = createCa('Clients', timeOf(0))
  const digest = new X509Certificate(certificate).fingerprint256.replaceAll(':', '').toLowerCase()
  const detail = `reference 1, CN=Clients, SHA-256 ${digest}`
  const script = [
    ...LOGIN,
    ...onBoth('MtlsLevelSet', { ...ADMIN, level: 'cluster' }),
    hsm('TrustAnchorRegistered', { ...ADMIN, anchor: { reference: 1, certificate } }, SECOND),
    request(0, 'register a trust anchor', { user: 'admin' }),
    hsm('TrustAnchorDeregistered', { ...ADMIN, reference: 1 }, SECOND),
  ]
  t.like(await changesOf(script, 'admin'), [
    { detail: 'to cluster', reference: `${FIRST}-changes/0`, moreReferences: [`${SECOND}-changes/0`] },
    { what: 'registered a trust anchor', detail, reference: `${SECOND}-changes/1` },
    { what: 'deregistered a trust anchor', detail },
  ])
  const entries: Array<string | undefined> = []
  for (const { read } of await changeLogs(logsOf(script), [parseReference(`${SECOND}-changes/1`)?.log ?? '']))
    right(await read((entry) => entries.push(utf8Text(entry))))
  t.regex(entries[1] ?? '', /BEGIN CERTIFICATE/)
})

test("an approval names its approvers in the key's history, and an older one says that they are unknown", async (t) => {
  const key = record(1, 'key')
  const approval = { ...user('user1'), service: 'key-usage', approvals: 2 }
  const script = [
    hsm('KeyGenerated', { record: { ...key, fixed: { ...key.fixed, quorum: { use: 2, manage: 2 } } } }),
    ...onBoth('QuorumTokenApproved', approval),
    ...onBoth('QuorumTokenApproved', { ...approval, approvers: ['bob', 'eve'], key: 1 }),
  ]
  const { lines, blindSpots } = right(await keyHistoryIn(logsOf(script), 'key', {}))
  t.deepEqual(
    lines.slice(1).map(({ detail }) => detail),
    ['2 for key-usage, approved by bob, eve'],
  )
  t.regex(blindSpots?.join() ?? '', /without their key/)
  t.is((await changesOf(script, 'user1'))[1]?.detail, '2 for key-usage, the approvers and the key were not recorded')
})

test("a user's history names the admin who created the user and set the password", async (t) => {
  const lines = await changesOf(
    [...LOGIN, ...onBoth('UserCreated', user('bob')), ...onBoth('PasswordChanged', user('bob'))],
    'bob',
  )
  t.deepEqual(
    lines.map(({ by, what }) => `${by} ${what}`),
    ['admin created a user', 'admin changed a password'],
  )
  t.false(userView(lines, '', ['bob']).hasOnePerson)
})
