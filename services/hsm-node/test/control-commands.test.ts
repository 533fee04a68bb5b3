import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { toBase64 } from '@hsmlab/base'
import type { BackupId, ClusterId, CommandId } from '@hsmlab/domain'
import { memoryDisk } from '@hsmlab/ports/memory'
import type { ControlRefusal } from '@hsmlab/protocol'
import { createHsm, openHsm } from '../src/device/open-hsm.ts'
import { right } from './client/key-steps.ts'
import { loggedInUser } from './logged-in-user.ts'
import { fullDisk, homeOn, hsmId, lab } from './node-lab.ts'
import { freshId, rawChannel } from './raw-channel.ts'
import { backupOfCluster, CA, CERTIFICATE, realCluster } from './real-cluster.ts'

const backupId = 'backup-ccccccccccc' as BackupId
const commandId = 'command' as CommandId

const WATCH = { failed: () => undefined, notify: () => undefined }

const codeOf = (result: E.Either<ControlRefusal, unknown>): string => (E.isLeft(result) ? result.left.code : 'done')

test('a joining HSM gives no backup and serves no keys, because it may lack keys of its peers', async (t) => {
  const cluster = await realCluster()
  const { hsms, settled, clock, cut } = cluster
  await settled(hsms[1]!.stop())
  // The HSM waits for this peer until its request times out.
  cut.add(0)
  const joining = await settled(cluster.open(1))
  const raw = await rawChannel(cluster, 1)
  const session = await raw.loggedIn()
  t.is((await settled(raw.json('generateKey', session, raw.aesRequest()))).ckr, 'CKR_DEVICE_ERROR')
  t.deepEqual(
    [joining.describe().condition, codeOf(await settled(joining.takeBackup(backupId)))],
    ['joining', 'unready'],
  )
  cut.delete(0)
  await clock.advance(10_000)
  t.is(codeOf(await settled(joining.takeBackup(backupId))), 'done')
  await cluster.close()
})

test('an HSM that has handed over its keys creates no further key, which its peers might never get', async (t) => {
  const cluster = await realCluster()
  const raw = await rawChannel(cluster, 0)
  const session = await raw.loggedIn()
  right(await cluster.settled(cluster.hsms[0]!.handOver()))
  t.is((await cluster.settled(raw.json('generateKey', session, raw.aesRequest()))).ckr, 'CKR_DEVICE_ERROR')
  t.is(cluster.hsms[0]!.describe().keys, 0)
  await cluster.close()
})

test('a handover is not confirmed by a peer that cannot write the keys', async (t) => {
  let isFull = false
  const cluster = await realCluster(1, (zone) => fullDisk(memoryDisk(), () => isFull && zone > 0), {
    syncPeriodMillis: 60_000,
  })
  const raw = await rawChannel(cluster, 0)
  await raw.makePair(await raw.loggedIn())
  isFull = true
  t.is(codeOf(await cluster.settled(cluster.hsms[0]!.handOver())), 'unready')
  await cluster.close()
})

test('an HSM accepts only newer memberships of its own cluster that the controller has signed', async (t) => {
  const cluster = await realCluster()
  const { membershipOf, settled } = cluster
  const hsm = cluster.hsms[0]!
  const [withoutIt] = membershipOf(3, [1, 2])
  const [, otherSignature] = membershipOf(3, [0, 1, 2])
  const foreign = membershipOf(3, [1, 2], { clusterId: 'cluster-bbbbbbbbbbb' as ClusterId })
  t.is(codeOf(await settled(hsm.installMembership(withoutIt, otherSignature))), 'malformed')
  t.is(codeOf(await settled(hsm.installMembership(...foreign))), 'malformed')
  for (const version of [1, 2])
    t.is(codeOf(await settled(hsm.installMembership(...membershipOf(version, [1, 2])))), 'done')
  t.like(hsm.describe(), { condition: 'serving', membershipVersion: 2 })
  await cluster.close()
})

test('an HSM keeps its certificate: a repeated installation succeeds, and another certificate is refused', async (t) => {
  const cluster = await realCluster()
  const install = async (certificate: string, trustAnchor: string) =>
    codeOf(await cluster.settled(cluster.hsms[0]!.installClusterCertificate(certificate, trustAnchor)))
  t.deepEqual(
    [await install(CERTIFICATE, CA), await install('other', CA), await install(CERTIFICATE, 'other')],
    ['done', 'wrongCondition', 'wrongCondition'],
  )
  await cluster.close()
})

test('the first HSM takes only a certificate of its own key, and only one of two that arrive together', async (t) => {
  const { env, request } = lab()
  const home = homeOn(memoryDisk())
  right(await createHsm(env, home, { ...request, first: true }))
  const certificates = { ...env.certificates, certifiesKey: (certificate: string) => certificate !== 'foreign' }
  const hsm = right(await openHsm({ ...env, certificates }, home, hsmId, WATCH))
  t.is(codeOf(await hsm.installClusterCertificate('foreign', CA)), 'wrongCondition')
  const both = await Promise.all(['one', 'two'].map((each) => hsm.installClusterCertificate(each, CA)))
  t.deepEqual([...both.map(codeOf), hsm.describe().condition], ['done', 'unready', 'initialized'])
  t.is(codeOf(await hsm.restoreBackup(await backupOfCluster())), 'wrongCondition')
  await hsm.crash()
})

test('a backup is restored only if it has arrived whole, and only once', async (t) => {
  const { env, provision, start } = lab()
  const home = homeOn(memoryDisk())
  right(await provision(home))
  const hsmNode = await start(home)
  const backup = await backupOfCluster()
  const whole = { commandId, hsmId, backupId, size: backup.length, digest: toBase64(env.engine.sha256(backup)) }
  const refusal = (code: string) => ({ left: { refusal: { code } } })
  t.like(await hsmNode.ask('takeBackup', { commandId, hsmId, backupId }, 1000), refusal('unready'))
  t.like(await hsmNode.ask('restoreBackup', whole, 1000), refusal('unready'))
  for (const wrong of [{ size: backup.length + 1 }, { digest: toBase64(new Uint8Array(32)) }]) {
    right(await hsmNode.ask('writeBackup', { hsmId, backupId, offset: 0, bytes: toBase64(backup) }, 1000))
    t.like(await hsmNode.ask('restoreBackup', { ...whole, ...wrong }, 1000), refusal('damaged'))
  }
  const hsm = hsmNode.hsm(hsmId)!
  t.deepEqual((await Promise.all([hsm.restoreBackup(backup), hsm.restoreBackup(backup)])).map(codeOf), [
    'done',
    'unready',
  ])
  right(await hsmNode.ask('writeBackup', { hsmId, backupId, offset: 0, bytes: toBase64(backup) }, 1000))
  const { position } = hsm.describe()
  right(await hsmNode.ask('restoreBackup', whole, 1000))
  t.like(hsm.describe(), { condition: 'restored', position })
  await hsmNode.stop()
})

test("a backup has the cluster's quorum settings and trust anchors", async (t) => {
  const { cluster, raw, ask } = await loggedInUser(t)
  const admin = await raw.loggedIn('admin', 'admin')
  await ask('setTokenTimeouts', admin, { commandId: freshId(), generated: 60 })
  await ask('registerTrustAnchor', admin, { commandId: freshId(), certificate: CA })
  const { backup } = right(await cluster.settled(cluster.hsms[0]!.takeBackup(backupId)))
  const { env, provision } = lab()
  const home = homeOn(memoryDisk())
  right(await provision(home))
  const hsm = right(await openHsm(env, home, hsmId, WATCH))
  right(await hsm.restoreBackup(backup))
  t.like(JSON.parse(right(await hsm.canonicalState()).state), {
    quorum: { timeouts: { generated: 60 } },
    mtls: { anchors: [{ certificate: CA }] },
  })
  await hsm.crash()
})

test('an HSM with an RSA cluster key accepts its certificate, and its backup restores further HSMs', async (t) => {
  const cluster = await realCluster(1, undefined, { clusterKey: 'rsa' })
  t.deepEqual(
    cluster.hsms.map((hsm) => hsm.describe().condition),
    ['serving', 'serving', 'serving'],
  )
  await cluster.close()
})

test('an HSM tells whether a well-known login would succeed, without counting an attempt', async (t) => {
  const cluster = await realCluster()
  const hsm = cluster.hsms[0]!
  const stateOf = (changes: object) =>
    cluster.settled(hsm.loginState({ username: 'user1', role: 'crypto-user', password: 'password1', ...changes }))
  const { position } = hsm.describe()
  const states = await Promise.all([{}, { password: 'password' }, { role: 'admin' }, { username: 'bob' }].map(stateOf))
  t.deepEqual([states, hsm.describe().position], [['holds', 'changed', 'missing', 'missing'], position])
  const raw = await rawChannel(cluster, 0)
  const session = await raw.openSession()
  for (let guess = 0; guess < 6; guess++)
    await cluster.settled(raw.withPassword('login', session, 'crypto-user', 'user1', 'wrong-password'))
  t.is(await stateOf({}), 'locked')
  await cluster.close()
})
