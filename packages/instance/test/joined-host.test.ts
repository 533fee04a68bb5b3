import test, { type ExecutionContext } from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { ownAddresses } from '@hsmlab/adapter-node'
import { fingerprintOf } from '@hsmlab/adapter-node/link'
import { instancePaths } from '@hsmlab/adapter-node/local'
import { homeZonesOf } from '@hsmlab/domain/cluster'
import { memoryLogger } from '@hsmlab/ports/memory'
import { membersOf } from '../src/hosts/members.ts'
import type { OpenLinks } from '../src/hosts/open-links.ts'
import { tokenText } from '../src/hosts/token.ts'
import { renew } from '../src/join/ask-operator.ts'
import { lastOwnAddress, readJoined, writeJoined } from '../src/join/joined-folder.ts'
import { startJoined } from '../src/join/start-joined.ts'
import { readCredentials, writeCredentials } from '../src/link/credentials.ts'
import { type Admission, openHub } from '../src/link/hub.ts'
import { readLogsToMake } from '../src/link/logs-to-make.ts'
import { storedRefusal } from '../src/link/refusal.ts'
import { readRoster } from '../src/link/roster.ts'
import { type ProcessPower, remoteServices } from '../src/operator/remote-services.ts'
import { servicesIn } from '../src/services/index.ts'
import { region } from '../src/services/region.ts'
import { reportWatermarks } from '../src/watermarks/report-watermarks.ts'
import { filesIn, folderWith } from './support/folders.ts'
import { refusedWith, right } from './support/results.ts'

const SECRET = 's'.repeat(22)
const failure =
  (code: string): Admission['admit'] =>
  async () =>
    E.left({ code, message: code })

/** The folder of a region that has joined, and an operator on the loopback that answers with `admission.admit`. */
const setUp = async (t: ExecutionContext, isConfirmed = true) => {
  const root = folderWith(t, { 'kms/head': '' })
  const admission = { admit: failure('OperatorFailed') }
  const roster = right(await readRoster(instancePaths(root)))
  const hub = right(
    await openHub({ host: '127.0.0.1', port: 0 }, roster, { admit: (caller) => admission.admit(caller) }),
  )
  t.teardown(hub.close)
  const operator = { host: '127.0.0.1', port: hub.port, fingerprint: fingerprintOf(roster.certificate) }
  const credentials = {
    title: 'region',
    secret: '',
    operator,
    keys: { logs: ['kms'] },
    nats: { servers: [], token: 'token' },
    variables: {},
  }
  const folder = { title: 'region', invitation: 'other', isConfirmed, service: region }
  await writeCredentials(root, region, credentials)
  await writeJoined(root, folder)
  const host = { root, version: '1.0.0', logger: memoryLogger(), nats: { user: 'own' } }
  const joinAgain = () =>
    startJoined({ ...host, dataDirectory: root, port: 0, token: tokenText({ operator, secret: SECRET }) })
  return { root, admission, credentials, joinAgain, ask: (isRestore = false) => renew(host, folder, isRestore) }
}

test('a joined service starts without its operator, except for a restore or after a final refusal', async (t) => {
  const { root, admission, credentials, ask } = await setUp(t)
  right(await ask())
  right(await reportWatermarks(root, region, credentials))
  t.like(await ask(true), refusedWith('OperatorFailed'))
  admission.admit = failure('ClockOff')
  t.like(await ask(), refusedWith('ClockOff'))
  admission.admit = failure('StaleFolder')
  t.deepEqual(await reportWatermarks(root, region, credentials), E.left('StaleFolder'))
  admission.admit = failure('OperatorFailed')
  t.like(await ask(), refusedWith('StaleFolder'))
  admission.admit = async () => E.right(undefined)
  right(await ask(true))
  t.is(await storedRefusal(root), undefined)
})

test('without its operator, a moved region listens where it did before, or else on the loopback', async (t) => {
  const { root, admission, ask } = await setUp(t)
  admission.admit = async () => E.right(undefined)
  right(await ask())
  const folder = right(await readJoined(root))
  if (folder === undefined) return t.fail('the folder has joined')
  t.is(folder.ownAddress, '127.0.0.1')
  for (const ownAddress of ownAddresses()) t.is(lastOwnAddress({ ...folder, ownAddress }), ownAddress)
  t.is(lastOwnAddress({ ...folder, ownAddress: '203.0.113.9' }), '127.0.0.1')
  t.is(lastOwnAddress({ title: 'region', invitation: '', isConfirmed: true, service: region }), '127.0.0.1')
})

test("new credentials confirm a join, allow only new logs to be created, and keep the host's own NATS user", async (t) => {
  const { root, admission, credentials, ask, joinAgain } = await setUp(t, false)
  admission.admit = async ({ client }) =>
    E.map(() => undefined)(await client.call('takeCredentials', { ...credentials, keys: { logs: ['kms', 's3'] } }))
  right(await ask())
  t.true(right(await readJoined(root))?.isConfirmed)
  t.deepEqual(await readLogsToMake(root, region), ['s3'])
  t.deepEqual(right(await readCredentials(root, region)).nats, { servers: [], user: 'own' })
  t.like(await joinAgain(), refusedWith('FolderInUse'))
})

test('the files of an interrupted join are removed only if the operator says that the service has not moved', async (t) => {
  const { root, admission, joinAgain } = await setUp(t, false)
  for (const [code, areKept] of [
    ['OperatorFailed', true],
    ['ServiceUnknown', false],
  ] as const) {
    admission.admit = failure(code)
    t.like(await joinAgain(), refusedWith(code))
    t.is('kms/head' in filesIn(root), areKept)
  }
})

test('the operator controls the process of a service only while that service is on its host', async (t) => {
  let roster = right(await readRoster(instancePaths(folderWith(t))))
  let notify = (): void => undefined
  const links: Partial<OpenLinks> = {
    roster: () => roster,
    members: () => membersOf(servicesIn(homeZonesOf('us-east-1')), roster),
    onChange: (listener) => void (notify = listener),
  }
  const { services } = remoteServices(
    links as OpenLinks,
    () => ({}) as ProcessPower,
    () => undefined,
    undefined,
  )
  roster = { ...roster, joined: [{ title: 'controller', secretHash: '', address: '' }] }
  notify()
  t.deepEqual(
    services.flatMap(({ name, power }) => (power === undefined ? name : [])),
    ['controller'],
  )
})

test('a damaged note of a join is not taken for a new folder', async (t) => {
  t.is(right(await readJoined(folderWith(t))), undefined)
  t.like(await readJoined(folderWith(t, { 'services/joined.json': '{' })), refusedWith('JoinedFolderDamaged'))
})
