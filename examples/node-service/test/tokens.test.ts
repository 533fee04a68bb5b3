import assert from 'node:assert/strict'
import { test } from 'node:test'
import { createLocalJWKSet, jwtVerify } from 'jose'
import { Tokens } from '../src/tokens.ts'
import { heal, inject, openHsm } from './setup.ts'

const MINUTE = 60_000

const keyOf = async (token: string, { jwks }: Tokens): Promise<string | undefined> =>
  (await jwtVerify(token, createLocalJWKSet(jwks))).protectedHeader.kid

void test('a new key is published before it signs, and the old key outlives its tokens', async (t) => {
  t.mock.timers.enable({ apis: ['Date'], now: Date.now() + 120 * MINUTE })
  const { hsm } = openHsm(t)
  const [first, second] = [new Tokens(hsm, 'issuer'), new Tokens(hsm, 'issuer')]
  const pass = async (minutes: number): Promise<void> => {
    t.mock.timers.tick(minutes * MINUTE)
    for (const replica of [first, second]) await replica.maintain()
  }
  await pass(0)
  const oldKey = await keyOf(await first.issue('ann'), second)

  await first.rotate()
  await pass(14)
  const lastToken = await first.issue('ann')
  assert.equal(await keyOf(lastToken, second), oldKey)
  assert.equal(second.jwks.keys.length, 2)

  await pass(2)
  const newKey = await keyOf(await second.issue('ann'), first)
  assert.notEqual(newKey, oldKey)
  assert.equal(await keyOf(lastToken, second), oldKey)

  await pass(60)
  assert.equal(second.jwks.keys.length, 1)
  assert.equal(await keyOf(await first.issue('ann'), second), newKey)

  await first.rotate()
  assert.ok(!(await hsm.listKeyPairs('jwt-')).some(({ id }) => id === oldKey))
})

void test('with one HSM left, tokens are issued, and a rotation waits for a second HSM', async (t) => {
  const tokens = new Tokens(openHsm(t, { timeoutMillis: 4000 }).hsm, 'issuer')
  await tokens.maintain()
  const { length } = tokens.jwks.keys
  await inject(t, 'kill-az us-east-1a')
  await inject(t, 'kill-az us-east-1b')
  await assert.rejects(tokens.rotate(), { kind: 'unavailable' })
  assert.ok(await keyOf(await tokens.issue('ann'), tokens))

  await heal()
  await tokens.maintain().catch(() => tokens.maintain())
  assert.equal(tokens.isRotating, false)
  assert.equal(tokens.jwks.keys.length, length + 1)
})
