import assert from 'node:assert/strict'
import { randomBytes, verify } from 'node:crypto'
import { test } from 'node:test'
import { setTimeout as sleep } from 'node:timers/promises'
import type { Hsm } from '../src/hsm.ts'
import { generateWithCli, heal, inject, openHsm, PIN } from './setup.ts'

const RECORDS = { label: 'records' }

/** Signs with several keys at once, so that each session is used, and a mix-up of handles would show. */
async function signConcurrently(hsm: Hsm): Promise<void> {
  const keys = await hsm.listKeyPairs('jwt-')
  assert.ok(keys.length >= 2)
  const signAndVerify = async ({ key, ...name }: (typeof keys)[number]): Promise<void> => {
    const message = randomBytes(16)
    assert.ok(verify('sha256', message, { key, dsaEncoding: 'ieee-p1363' }, await hsm.sign(name, message)))
  }
  await Promise.all(keys.flatMap((key) => Array.from({ length: 20 }, () => signAndVerify(key))))
}

for (const fault of ['lose-sessions', 'lose-login', 'lose-handles', 'kill-az us-east-1a', 'throttle --millis 150']) {
  void test(`concurrent calls succeed after ${fault}`, async (t) => {
    const { hsm } = openHsm(t)
    await signConcurrently(hsm)
    await inject(t, fault)
    await signConcurrently(hsm)
  })
}

void test('a search after lost sessions does not miss a key', async (t) => {
  const { hsm } = openHsm(t)
  const { length } = await hsm.listKeyPairs('jwt-')
  await inject(t, 'lose-sessions')
  assert.equal((await hsm.listKeyPairs('jwt-')).length, length)
})

void test('a generation whose answer is lost leaves one pair', async (t) => {
  const { hsm } = openHsm(t)
  await inject(t, 'call C_GenerateKeyPair --nth 1 --after --error CKR_DEVICE_ERROR')
  await Promise.all([hsm.ensureKeyPair('once'), hsm.ensureKeyPair('once')])
  assert.equal((await hsm.listKeyPairs('once')).length, 1)
})

void test("another user's public key is not listed, even with the label and id of an own pair", async (t) => {
  const { hsm } = openHsm(t)
  await generateWithCli('user1:password1', 'shared', '0x01')
  assert.deepEqual(await hsm.listKeyPairs('shared'), [])
  await hsm.ensureKeyPair('shared')
  const [own] = await hsm.listKeyPairs('shared')
  assert.ok(own)
  await generateWithCli('user1:password1', 'shared', `0x${own.id}`)
  const listed = await hsm.listKeyPairs('shared')
  assert.deepEqual(
    listed.map(({ key }) => key.equals(own.key)),
    [true],
  )
})

void test('a deletion by an empty id spares the other pairs of that label', async (t) => {
  const { hsm } = openHsm(t)
  await hsm.ensureKeyPair('twice')
  await generateWithCli(PIN, 'twice')
  await hsm.deleteKeyPair({ label: 'twice', id: '' })
  assert.deepEqual(
    (await hsm.listKeyPairs('twice')).map(({ id }) => id.length),
    [32],
  )
})

for (const call of ['C_Login', 'C_FindObjectsInit']) {
  void test(`a ${call} that never returns fails only one request`, async (t) => {
    await inject(t, `call ${call} --nth 1 --hang`)
    const { hsm } = openHsm(t, { timeoutMillis: 3000 })
    await assert.rejects(hsm.encrypt(RECORDS, randomBytes(32)), { kind: 'unavailable' })
    await hsm.encrypt(RECORDS, randomBytes(32))
  })
}

void test('a call that hangs ends at the time limit, and the other sessions go on', async (t) => {
  t.after(heal) // Closing would wait for the call.
  const { hsm } = openHsm(t, { timeoutMillis: 3000 })
  await hsm.encrypt(RECORDS, randomBytes(32))
  await inject(t, 'call C_EncryptInit --nth 1 --hang')
  const hanging = assert.rejects(hsm.encrypt(RECORDS, randomBytes(32)), { kind: 'unavailable' })
  await sleep(100)
  await signConcurrently(hsm)
  await hanging
  await heal()
  await hsm.encrypt(RECORDS, randomBytes(32))
})

void test('each attempt to use a key is reported', async (t) => {
  const { hsm, uses } = openHsm(t)
  await inject(t, 'call C_Encrypt --nth 1 --error CKR_DEVICE_ERROR')
  await hsm.decrypt(RECORDS, await hsm.encrypt(RECORDS, randomBytes(32)))
  assert.deepEqual(uses, [
    { label: 'records', operation: 'encrypt', result: 'CKR_DEVICE_ERROR' },
    { label: 'records', operation: 'encrypt', result: 'ok' },
    { label: 'records', operation: 'decrypt', result: 'ok' },
  ])
})

void test('many calls with a wrong password do not lock the user', async (t) => {
  await t.test('the calls fail', async (t) => {
    const { hsm } = openHsm(t, { pin: 'service:wrongPassword' })
    for (let round = 0; round < 6; round++) {
      const calls = Array.from({ length: 6 }, () => assert.rejects(hsm.listKeyPairs('jwt-'), { kind: 'login-refused' }))
      await Promise.all(calls)
    }
  })
  await signConcurrently(openHsm(t).hsm)
})
