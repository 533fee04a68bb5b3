import test from 'ava'
import { fc, testProp } from '@fast-check/ava'
import * as E from 'fp-ts/lib/Either.js'
import { toBase64, utf8Bytes } from '@hsmlab/base'
import { quickEngine } from '@hsmlab/crypto/testing'
import type { BackupId, ClusterId, HsmId, Username } from '@hsmlab/domain'
import { blankHsm, evolveHsm } from '@hsmlab/domain/hsm'
import { seededRandom, virtualClock } from '@hsmlab/ports/memory'
import { type BackupContent, type BackupLabel, readBackup, writeBackup } from '../src/backup/backup.ts'
import { restoreEvents } from '../src/backup/content.ts'
import { sealerUnder } from '../src/keys/sealer.ts'
import { DATA_KEY, right, TOKEN } from './client/key-steps.ts'
import { realCluster } from './real-cluster.ts'

const engine = quickEngine({ random: seededRandom('engine') })
const random = seededRandom('backup')
const makerOf = (byte: number) => ({
  engine,
  random,
  clock: virtualClock(),
  backupAuthorities: { manufacturerKey: new Uint8Array(32).fill(byte), awsKey: new Uint8Array(32).fill(9) },
})
const maker = makerOf(1)

const label: BackupLabel = {
  backupId: 'backup-aaaaaaaaaaa' as BackupId,
  clusterId: 'cluster-aaaaaaaaaaa' as ClusterId,
  hsmId: 'hsm-aaaaaaaaaaa' as HsmId,
  maskingKeyId: '0011',
  position: 42,
}
const content: BackupContent = {
  maskingKey: toBase64(utf8Bytes('the masking key, all 32 bytes of')),
  clusterKey: toBase64(utf8Bytes('the cluster key')),
  clusterCertificate: 'certificate',
  trustAnchor: 'anchor',
  users: [
    { username: 'alice' as Username, role: 'crypto-user', verifier: toBase64(utf8Bytes('verifier')), failures: 0 },
  ],
  keys: [],
  certificates: [],
  tombstones: [],
}
const backup = await writeBackup(maker, label, content)

test('an HSM of the same manufacturer can read a backup', async (t) => {
  t.deepEqual(await readBackup(maker, backup), { label, content })
})

test('an HSM of another manufacturer cannot read a backup', async (t) => {
  t.is(await readBackup(makerOf(2), backup), undefined)
})

test('a backup contains none of its content in plaintext', (t) => {
  const bytes = Buffer.from(backup)
  for (const secret of ['the masking key', 'the cluster key', 'verifier']) {
    t.is(bytes.indexOf(secret), -1)
    t.is(bytes.indexOf(Buffer.from(secret).toString('base64').slice(0, -4)), -1)
  }
})

testProp('a backup with any changed bit is refused', [fc.nat({ max: backup.length * 8 - 1 })], async (t, bit) => {
  const altered = Uint8Array.from(backup)
  altered[bit >> 3] = (altered[bit >> 3] ?? 0) ^ (1 << (bit & 7))
  t.is(await readBackup(maker, altered), undefined)
})

testProp('a truncated backup is refused', [fc.nat({ max: backup.length - 1 })], async (t, length) => {
  t.is(await readBackup(maker, backup.slice(0, length)), undefined)
})

testProp('random bytes are refused as a backup', [fc.uint8Array({ maxLength: 300 })], async (t, bytes) => {
  t.is(await readBackup(maker, bytes), undefined)
})

test('an HSM with content refuses other content, and a damaged backup changes nothing', async (t) => {
  const cluster = await realCluster()
  const [first, second] = cluster.hsms
  const taken = await cluster.settled(first!.takeBackup('backup-bbbbbbbbbbb' as BackupId))
  if (E.isLeft(taken)) return t.fail(taken.left.message)
  const before = await cluster.settled(second!.canonicalState())
  const altered = Uint8Array.from(taken.right.backup)
  altered[altered.length - 1] = (altered[altered.length - 1] ?? 0) ^ 1
  const refused = await cluster.settled(second!.restoreBackup(altered))
  t.is(E.isLeft(refused) ? refused.left.code : 'taken', 'damaged')
  // Restoring the content that the HSM already has succeeds.
  t.true(E.isRight(await cluster.settled(second!.restoreBackup(taken.right.backup))))
  t.deepEqual(await cluster.settled(second!.canonicalState()), before)
  await cluster.close()
})

test('a backup includes certificates and keys of every origin', async (t) => {
  const cluster = await realCluster()
  const { engine, settled } = cluster
  const application = await cluster.loggedIn()
  const key = right(await settled(application.createKey(DATA_KEY, new Uint8Array(32).fill(3), TOKEN)))
  const certificate = { CKA_SUBJECT: toBase64(utf8Bytes('CN=web')), CKA_VALUE: toBase64(utf8Bytes('DER')) }
  const stored = right(await settled(application.createCertificate(certificate)))
  const { backup: taken } = right(await settled(cluster.hsms[0]!.takeBackup('backup-ccccccccccc' as BackupId)))
  const opened = await readBackup(cluster.envOf(0), taken)
  if (opened === undefined) return t.fail('it cannot be opened')
  const sealer = sealerUnder(engine, random, new Uint8Array(32))
  const restored = blankHsm()
  for (const event of restoreEvents(opened, sealer, certificate.CKA_VALUE)) evolveHsm(restored, { at: 1, event })
  t.deepEqual([...restored.keys.keys()], [key.handle])
  t.deepEqual(restored.certificates.get(stored.handle)?.certificate, certificate)
  await cluster.close()
})
