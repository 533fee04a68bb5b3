import test from 'ava'
import { utf8Bytes } from '@hsmlab/base'
import { quickEngine } from '@hsmlab/crypto/testing'
import { seededRandom } from '@hsmlab/ports/memory'
import { CACHED_PASSWORDS_MAX, passwordCache } from '../src/operations/password-cache.ts'
import { rawChannel } from './raw-channel.ts'
import { realCluster } from './real-cluster.ts'

/** One HSM whose cache is empty, and a login that reports its result and the iterations that it cost: 1,000 for a slow hash. */
const setUp = async () => {
  const cluster = await realCluster()
  const { engine, settled } = cluster
  await settled(cluster.hsms[0]!.stop())
  await settled(cluster.open(0))
  await cluster.clock.advance(2000)
  const raw = await rawChannel(cluster, 0)
  let iterations = 0
  const { pbkdf2Sha256 } = engine
  const counted: typeof pbkdf2Sha256 = (...args) => {
    iterations += args[2]
    return pbkdf2Sha256(...args)
  }
  Object.assign(engine, { pbkdf2Sha256: counted })
  const login = async (password: string, username = 'user1') => {
    const session = await raw.openSession()
    iterations = 0
    const { ckr } = await settled(raw.withPassword('login', session, 'crypto-user', username, password))
    return [ckr, iterations]
  }
  return { cluster, raw, login }
}

test('a published password has a quick hash, and is not hashed again after it has matched', async (t) => {
  const { cluster, login } = await setUp()
  t.deepEqual(await login('password1'), ['CKR_OK', 1])
  t.deepEqual(await login('password1'), ['CKR_OK', 0])
  await cluster.close()
})

test('every wrong guess costs a slow hash, and a locked user is refused although the password is cached', async (t) => {
  const { cluster, login } = await setUp()
  await login('password1')
  t.deepEqual(await login('password1', 'nobody'), ['CKR_PIN_INCORRECT', 1000])
  for (let guess = 0; guess < 6; guess++) t.deepEqual(await login('wrong-password'), ['CKR_PIN_INCORRECT', 1001])
  t.deepEqual(await login('password1'), ['CKR_PIN_LOCKED', 1000])
  await cluster.close()
})

test('a cached password is refused after it was changed, and the new one has a slow hash', async (t) => {
  const { cluster, raw, login } = await setUp()
  const session = await raw.loggedIn()
  const changed = raw.withPassword('changePassword', session, 'crypto-user', 'user1', 'password2')
  t.is((await cluster.settled(changed)).ckr, 'CKR_OK')
  t.deepEqual(await login('password1'), ['CKR_PIN_INCORRECT', 1000])
  t.deepEqual(await login('password2'), ['CKR_OK', 0])
  await cluster.close()
})

test('a full cache forgets its oldest password', (t) => {
  const cache = passwordCache(quickEngine({ random: seededRandom('cache') }))
  const verifier = utf8Bytes('verifier')
  for (let i = 0; i <= CACHED_PASSWORDS_MAX; i++) cache.add(verifier, utf8Bytes(`password${i}`))
  t.false(cache.has(verifier, utf8Bytes('password0')))
  t.true(cache.has(verifier, utf8Bytes('password1')))
  t.false(cache.has(utf8Bytes('another verifier'), utf8Bytes('password1')))
})
