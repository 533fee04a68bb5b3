import test from 'ava'
import { quickEngine } from '@hsmlab/crypto/testing'
import { seededRandom, virtualClock } from '@hsmlab/ports/memory'
import * as E from 'fp-ts/lib/Either.js'
import { accountOfKeyId } from '../../src/access/access-key-id.ts'
import { openSessions } from '../../src/access/sessions.ts'
import { shortSessions } from '../../src/access/short-sessions.ts'

const clock = virtualClock({ settle: async () => undefined })
const random = seededRandom(1)
const env = { clock, random, engine: quickEngine({ random }) }
const key = new Uint8Array(32).fill(7)
const identity = { account: '012345678901', kind: 'role', name: 'deploy', sessionName: 'ci' } as const

test('credentials work after a restart, until they expire', async (t) => {
  const { accessKeyId, secretAccessKey, sessionToken } = openSessions(env, key).issue({ identity }, 900)
  const restarted = openSessions(env, key)
  const opened = restarted.open(sessionToken, accessKeyId)
  t.like(E.isRight(opened) ? opened.right : undefined, { identity, secretAccessKey })
  t.is(accountOfKeyId(accessKeyId), identity.account)
  await clock.advance(901_000)
  t.deepEqual(restarted.open(sessionToken, accessKeyId), E.left('expired'))
})

test("altered tokens and tokens of another instance or key are invalid, and AWS's tokens are foreign", (t) => {
  const sessions = openSessions(env, key)
  const { accessKeyId, sessionToken } = sessions.issue({ identity }, 900)
  const changed = sessionToken.replace(
    /.(.{8})$/,
    (_, end: string) => `${sessionToken.at(-9) === 'A' ? 'B' : 'A'}${end}`,
  )
  t.deepEqual(sessions.open(changed, accessKeyId), E.left('invalid'))
  t.deepEqual(sessions.open(sessionToken.slice(0, 24), accessKeyId), E.left('invalid'))
  t.deepEqual(sessions.open(sessionToken, 'ASIAEXAMPLE000000001'), E.left('invalid'))
  t.deepEqual(openSessions(env, new Uint8Array(32)).open(sessionToken, accessKeyId), E.left('invalid'))
  t.deepEqual(sessions.open('IQoJb3JpZ2luX2VjEXAMPLE', 'ASIAEXAMPLE000000001'), E.left('foreign'))
})

test('an access key id encodes its account as on AWS', (t) => {
  // The example of "A short note on AWS KEY ID": its account is known.
  t.is(accountOfKeyId('ASIAQNZGKIQY56JQ7WML'), '029608264753')
  t.is(accountOfKeyId('123456789012'), '123456789012')
  t.is(accountOfKeyId('AKIA'), undefined)
})

test('expireRoles ends the role sessions that were issued before it, even in the same microsecond', (t) => {
  const sessions = openSessions(env, key)
  const user = sessions.issue({ identity: { ...identity, kind: 'user' } }, 900)
  const earlier = sessions.issue({ identity }, 900)
  sessions.expireRoles()
  const issued = [user, earlier, sessions.issue({ identity }, 900)]
  t.deepEqual(
    issued.map(({ sessionToken, accessKeyId }) => E.isRight(sessions.open(sessionToken, accessKeyId))),
    [true, false, true],
  )
  t.deepEqual(
    issued.map(({ sessionToken }) => sessions.isOfRole(sessionToken)),
    [false, true, true],
  )
})

test('only the time that the Region skips after the issue counts against a session', (t) => {
  let aheadMicros = 86_400_000_000
  const sessions = openSessions({ ...env, aheadMicros: () => aheadMicros }, key)
  const { sessionToken, accessKeyId, expiresAtMicros } = sessions.issue({ identity }, 900)
  t.true(expiresAtMicros <= clock.wallMicros() + 900_000_000)
  aheadMicros += 898_000_000
  t.true(E.isRight(sessions.open(sessionToken, accessKeyId)))
  aheadMicros += 2_000_000
  t.deepEqual(sessions.open(sessionToken, accessKeyId), E.left('expired'))
})

test('the fault short-session shortens only the first session of each role', (t) => {
  const short = shortSessions(clock)
  const sessions = openSessions({ ...env, short }, key)
  short.set(3000)
  const identities = [{ ...identity, kind: 'user' }, identity, identity, { ...identity, name: 'other' }] as const
  t.deepEqual(
    identities.map((each) => sessions.issue({ identity: each }, 900).expiresAtMicros <= clock.wallMicros() + 3_000_000),
    [false, true, false, true],
  )
})

test('a short session admits its first call and the retries of that call, however late they are', async (t) => {
  const own = virtualClock()
  const short = shortSessions(own)
  const sessions = openSessions({ ...env, clock: own, short }, key)
  for (const lateMillis of [0, 60_000]) {
    short.set(3000)
    const { sessionToken, accessKeyId, expiresAtMicros } = sessions.issue({ identity }, 900)
    short.set(0)
    const call = async (invocationId: string) => {
      const wait = short.admit(() => sessionToken, invocationId)
      const isValid = E.isRight(sessions.open(sessionToken, accessKeyId))
      await wait?.()
      t.true(own.wallMicros() > expiresAtMicros)
      return isValid
    }
    await own.advance(lateMillis)
    const concurrent = Promise.all([call('first'), call('second')])
    await own.advance(3500)
    t.deepEqual([...(await concurrent), await call('first'), await call('third')], [true, true, true, false])
  }
})
