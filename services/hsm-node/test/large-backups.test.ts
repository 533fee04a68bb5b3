import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { canonicalJson, utf8Bytes } from '@hsmlab/base'
import { persistentBackupKey } from '@hsmlab/crypto'
import type { BackupId } from '@hsmlab/domain'
import { blankHsm, canonicalHsmState, decodeHsmFact, evolveHsm, type HsmState } from '@hsmlab/domain/hsm'
import { payloadOf } from '@hsmlab/event-store'
import { CKM } from '@hsmlab/pkcs11'
import type { Clock } from '@hsmlab/ports'
import { memoryDisk } from '@hsmlab/ports/memory'
import { byteReader, byteWriter } from '@hsmlab/protocol'
import { BackupContent, BackupLabel, PART_KEYS_MAX, readBackup } from '../src/backup/backup.ts'
import type { Hsm } from '../src/device/hsm.ts'
import { openHsm } from '../src/device/open-hsm.ts'
import { DATA_KEY, makeAes, right } from './client/key-steps.ts'
import { homeOn, hsmId, lab } from './node-lab.ts'
import { realCluster } from './real-cluster.ts'

const backupId = 'backup-ccccccccccc' as BackupId
const MAGIC = utf8Bytes('hsmlab backup 1\n')
/** A backup of this many keys has three parts. */
const KEYS = 2 * PART_KEYS_MAX + 10
const PAUSE_MILLIS = 1000

/** Stretches the pause between two slices, so that a test can act in it. */
const withLongPauses = (clock: Clock): Clock => ({
  ...clock,
  after: (millis, run) => clock.after(millis === 0 ? PAUSE_MILLIS : millis, run),
})

const largeCluster = async () => {
  const cluster = await realCluster()
  const { settled, clock } = cluster
  await settled(cluster.hsms[0]!.stop())
  const hsm = await settled(cluster.open(0, { clock: withLongPauses(clock) }))
  await clock.advance(5000)
  const application = await cluster.loggedIn()
  const generate = () =>
    application.generateKey({ CKA_VALUE_LEN: 32, ...DATA_KEY }, { mechanism: CKM.CKM_AES_KEY_GEN, tag: 0 })
  const keys = (await settled(Promise.all(Array.from({ length: KEYS }, generate)))).map(right)
  return { cluster, hsm, application, handles: keys.map(({ handle }) => handle) }
}

const takeLargeBackup = async () => {
  const { cluster, hsm } = await largeCluster()
  const { backup } = right(await cluster.settled(hsm.takeBackup(backupId)))
  const read = (bytes: Uint8Array) => cluster.settled(readBackup(cluster.envOf(0), bytes))
  await cluster.close()
  return { backup, read, env: cluster.envOf(0) }
}
let shared: ReturnType<typeof takeLargeBackup> | undefined
const largeBackup = () => (shared ??= takeLargeBackup())

/** The state that the audit takes for the content of the backup. */
const stateAtBackup = async ({ store }: Hsm): Promise<HsmState> => {
  const state = blankHsm()
  right(
    await store.read(0, Infinity, (_position, record) => {
      const fact = right(decodeHsmFact(payloadOf(record)))
      evolveHsm(state, fact)
      return fact.event.type !== 'BackupTaken' || fact.event.backupId !== backupId
    }),
  )
  return state
}

/** A blank HSM, with a restore that is between two slices of its keys. */
const halfRestored = async () => {
  const { backup } = await largeBackup()
  const { env, clock, provision } = lab()
  const home = homeOn(memoryDisk())
  right(await provision(home))
  const watch = { failed: () => undefined, notify: () => undefined }
  const open = async () => right(await openHsm({ ...env, clock: withLongPauses(clock) }, home, hsmId, watch))
  const hsm = await open()
  const restoring = hsm.restoreBackup(backup)
  while (hsm.describe().keys === 0) await clock.advance(PAUSE_MILLIS / 2)
  const finished = async <A>(work: Promise<A>): Promise<A> => {
    await clock.advance(20 * PAUSE_MILLIS)
    return work
  }
  return { backup, hsm, restoring, open, finished }
}

test('a backup has the state at its event, although keys are created and deleted between its slices', async (t) => {
  const { cluster, hsm, application, handles } = await largeCluster()
  let isDone = false
  const taking = hsm.takeBackup(backupId).finally(() => (isDone = true))
  const live = right(await cluster.settled(hsm.canonicalStateParts()))
  for (const handle of [handles[0]!, handles.at(-1)!]) {
    right(await cluster.settled(application.destroyKey(handle)))
    await makeAes(cluster, application, DATA_KEY)
    t.false(isDone)
    await cluster.clock.advance(PAUSE_MILLIS)
  }
  const { backup, counts } = right(await cluster.settled(taking))
  const { content } = (await cluster.settled(readBackup(cluster.envOf(0), backup)))!
  const state = await stateAtBackup(hsm)
  t.is(hsm.describe().deletedKeys, 2)
  t.deepEqual(
    content.keys.map(({ handle }) => handle).sort((a, b) => a - b),
    handles.toSorted((a, b) => a - b),
  )
  t.deepEqual([content.keys, content.tombstones, counts.keys], [[...state.keys.values()], [], KEYS])
  t.true([...live.parts].join('') === canonicalHsmState(state))
  await cluster.close()
})

test('an HSM that is zeroized during a backup does not return it', async (t) => {
  const { cluster, hsm } = await largeCluster()
  const taking = hsm.takeBackup(backupId)
  await cluster.clock.advance(PAUSE_MILLIS / 2)
  right(await cluster.settled(hsm.zeroize()))
  t.like(await cluster.settled(taking), { left: { code: 'damaged' } })
  await cluster.close()
})

test('a backup is refused if its parts are reordered, repeated, missing or followed by other bytes', async (t) => {
  const { backup, read } = await largeBackup()
  const reader = byteReader(backup.subarray(MAGIC.length))
  const [label, key, first, second, third] = Array.from({ length: 5 }, reader.bytes)
  const withParts = (...parts: ReadonlyArray<Uint8Array | undefined>) =>
    read([label, key, ...parts].reduce((writer, each) => writer.bytes(each!), byteWriter().raw(MAGIC)).finish())
  t.is((await withParts(first, second, third))?.content.keys.length, KEYS)
  t.is(await withParts(first, third, second), undefined)
  t.is(await withParts(first, second, second, third), undefined)
  t.is(await withParts(first, third), undefined)
  t.is(await withParts(first, second), undefined)
  t.is(await withParts(first), undefined)
  t.is(await withParts(first, second, third, new Uint8Array(0)), undefined)
})

test('a large backup of an older version, which has one part, is still read', async (t) => {
  const { backup, read, env } = await largeBackup()
  const { label, content } = (await read(backup))!
  const { engine, backupAuthorities } = env
  const roots = { manufacturerKey: backupAuthorities.manufacturerKey, serviceKey: backupAuthorities.awsKey }
  const [labelBytes, key] = [utf8Bytes(canonicalJson(BackupLabel.encode(label))), new Uint8Array(32).fill(5)]
  const plaintext = utf8Bytes(canonicalJson(BackupContent.encode(content)))
  const older = byteWriter()
    .raw(MAGIC)
    .bytes(labelBytes)
    .bytes(engine.aesKeyWrapPadded(persistentBackupKey(engine, roots, utf8Bytes(label.maskingKeyId)), key))
    .bytes(engine.aesGcm(key).seal(new Uint8Array(12), labelBytes, plaintext))
  t.deepEqual(await read(older.finish()), { label, content })
})

test('a crash during a restore leaves a blank HSM, and the restore can be repeated', async (t) => {
  const { backup, hsm, restoring, open, finished } = await halfRestored()
  t.true(hsm.describe().keys < KEYS)
  await hsm.crash()
  t.true(E.isLeft(await finished(restoring)))
  const again = await open()
  t.like(again.describe(), { condition: 'provisioned', keys: 0, users: 0 })
  right(await finished(again.restoreBackup(backup)))
  await again.crash()
  const restored = await open()
  t.like(restored.describe(), { condition: 'restored', keys: KEYS })
  await restored.crash()
})

test('an orderly stop waits for a restore that has begun', async (t) => {
  const { hsm, open, finished } = await halfRestored()
  await finished(hsm.stop())
  const again = await open()
  t.like(again.describe(), { condition: 'restored', keys: KEYS })
  await again.crash()
})

test('a zeroization ends a restore, and leaves no key', async (t) => {
  const { hsm, restoring, open, finished } = await halfRestored()
  right(await finished(hsm.zeroize()))
  t.like(await restoring, { left: { code: 'damaged' } })
  await hsm.crash()
  const again = await open()
  t.like(again.describe(), { condition: 'zeroized', keys: 0, users: 0 })
  await again.crash()
})
