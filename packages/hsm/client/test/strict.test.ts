import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { utf8Bytes } from '@hsmlab/base'
import { CKM, NO_PARAMETER, type Rejection } from '@hsmlab/pkcs11'
import { refuse, type ScriptedHsm } from './scripted/scripted-api.ts'
import { clusterWithKey, makeKey, signWith } from './scripted/with-key.ts'

const codeOf = (result: E.Either<Rejection, unknown>): string => (E.isLeft(result) ? result.left._tag : 'CKR_OK')

/** Disconnects the first HSM that receives `operation`, before it replies. */
const loseAt = (hsms: ReadonlyArray<ScriptedHsm>, operation: string): void => {
  for (const hsm of hsms) {
    hsm.script = (name) => {
      if (name !== operation || hsms.some(({ cut }) => cut)) return 'usual'
      hsm.cut = true
      return undefined
    }
  }
}

const asked = (hsms: ReadonlyArray<ScriptedHsm>, operation: string): number =>
  hsms.flatMap((hsm) => hsm.asked).filter(({ name }) => name === operation).length

const MODES = { 'in strict mode': { strict: true }, 'with retries off': { settings: { retryMode: 'off' } } } as const

for (const [mode, options] of Object.entries(MODES)) {
  test(`${mode}, a signature on a lost HSM fails after half a second, and the next one succeeds`, async (t) => {
    const { client, application, handle, hsms, soon, settled } = await clusterWithKey(options)
    loseAt(hsms, 'sign')
    const { value, millis } = await soon(signWith(application, handle))
    t.is(codeOf(value), 'CKR_DEVICE_ERROR')
    t.true(millis >= 450 && millis <= 600, `${millis} ms`)
    t.is(asked(hsms, 'sign'), 1)
    t.is(codeOf(await settled(signWith(application, handle))), 'CKR_OK')
    await settled(client.close())
  })

  test(`${mode}, no other HSM gets a call after a restart or a device error`, async (t) => {
    const { client, clock, application, handle, hsms, settled } = await clusterWithKey(options)
    for (const hsm of hsms) hsm.restart()
    t.is(codeOf(await settled(signWith(application, handle))), 'CKR_DEVICE_ERROR')
    await clock.advance(2000)
    for (const hsm of hsms) hsm.script = (name) => (name === 'sign' ? refuse('CKR_DEVICE_ERROR') : 'usual')
    t.is(codeOf(await settled(signWith(application, handle))), 'CKR_DEVICE_ERROR')
    t.is(asked(hsms, 'sign'), 1)
    await settled(client.close())
  })

  test(`${mode}, wrapping on a lost HSM fails`, async (t) => {
    const { client, application, handle, hsms, settled } = await clusterWithKey(options)
    loseAt(hsms, 'wrapKey')
    const mechanism = { type: CKM.CKM_AES_KEY_WRAP, parameter: NO_PARAMETER }
    t.is(codeOf(await settled(application.wrapKey(handle, mechanism, handle))), 'CKR_DEVICE_ERROR')
    t.is(asked(hsms, 'wrapKey'), 1)
    await settled(client.close())
  })
}

test('in strict mode, a short silence only delays a signature', async (t) => {
  const { client, clock, application, handle, hsms, settled } = await clusterWithKey({ strict: true })
  for (const hsm of hsms) hsm.cut = true
  const signature = signWith(application, handle)
  await clock.advance(300)
  for (const hsm of hsms) hsm.cut = false
  t.is(codeOf(await settled(signature)), 'CKR_OK')
  await settled(client.close())
})

test('in strict mode, a throttled call is retried', async (t) => {
  const { client, application, handle, hsms, settled } = await clusterWithKey({ strict: true })
  const isBusy = (name: string): boolean => name === 'sign' && asked(hsms, 'sign') <= 2
  for (const hsm of hsms) hsm.script = (name) => (isBusy(name) ? refuse('CKR_FUNCTION_FAILED', 187) : 'usual')
  t.is(codeOf(await settled(signWith(application, handle))), 'CKR_OK')
  t.true(asked(hsms, 'sign') > 2)
  await settled(client.close())
})

test('in strict mode, creating or deleting a key on a lost HSM fails without a retry', async (t) => {
  const { client, clock, application, handle, hsms, soon, settled } = await clusterWithKey({ strict: true })
  const changes = { generateKey: () => makeKey(application), destroyKey: () => application.destroyKey(handle) }
  for (const [operation, change] of Object.entries(changes)) {
    const before = asked(hsms, operation)
    loseAt(hsms, operation)
    const { value, millis } = await soon<E.Either<Rejection, unknown>>(change())
    t.is(codeOf(value), 'CKR_DEVICE_ERROR')
    t.regex(E.isLeft(value) ? value.left.message : '', /the outcome is unknown/)
    t.true(millis <= 700, `${millis} ms`)
    for (const hsm of hsms) hsm.cut = false
    await clock.advance(3000)
    t.is(asked(hsms, operation), before + 1)
  }
  await settled(client.close())
})

test('a login tied to the connection survives the loss of one HSM, but not of all HSMs', async (t) => {
  const { client, clock, application, handle, hsms, settled } = await clusterWithKey({ strict: true })
  application.endLoginWithConnection()
  hsms[0]!.restart()
  await clock.advance(3000)
  t.is(hsms[0]!.counts('login'), 2)
  for (const hsm of hsms) hsm.restart()
  await clock.advance(3000)
  t.is(application.loggedIn(), undefined)
  t.is(asked(hsms, 'login'), 4)
  await settled(application.login('crypto-user', 'user1', utf8Bytes('password1')))
  t.is(codeOf(await settled(signWith(application, handle))), 'CKR_OK')
  await settled(client.close())
})

test('a held call goes to the chosen HSM: it fails if that HSM is lost, and succeeds after a release', async (t) => {
  const { client, clock, hold, memberAt, application, handle, hsms, settled } = await clusterWithKey({ strict: true })
  for (const [isLost, code] of [
    [false, 'CKR_OK'],
    [true, 'CKR_DEVICE_ERROR'],
  ] as const) {
    const [{ hsmId }, before] = [memberAt(0), asked(hsms, 'sign')]
    t.false(hold.set([hsmId]))
    const signed = signWith(application, handle)
    await clock.advance(1000)
    t.true(hold.set([hsmId]))
    t.is(asked(hsms, 'sign'), before)
    for (const hsm of hsms.slice(0, 1)) hsm.cut = isLost
    hold.set([])
    t.is(codeOf(await settled(signed)), code)
  }
  await settled(client.close())
})
