import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { toBase64, utf8Bytes } from '@hsmlab/base'
import type { Username } from '@hsmlab/domain'
import { mergeUsers } from '@hsmlab/domain/hsm'
import type { TokenView, UserView } from '@hsmlab/protocol'
import { mergeTokens } from '../src/application/merge-tokens.ts'
import { refuse } from './scripted/scripted-api.ts'
import { scriptedCluster } from './scripted/scripted-cluster.ts'
import { BYTES, countsOf, outcome, requestsOf, right, script } from './scripted/scripts.ts'
import { clusterWithKey, signWith } from './scripted/with-key.ts'

const DONE = { reply: {} }
const BOB = 'bob' as Username
const byte = (value: number) => toBase64(Uint8Array.of(value))
/** One approval record. Byte 15 is the lowest of the key's handle, which is 0 for the services of admins. */
const approvalData = (key: number) => toBase64(new Uint8Array(80).with(15, key))

test('an approval for a key is kept on one HSM, which runs the operations until the logout', async (t) => {
  const { hsms, application, settled, handle } = await clusterWithKey()
  const signThrice = () => settled(Promise.all(hsms.map(() => signWith(application, handle))))
  script(hsms, 'approveToken', (_, index) => (index === 0 ? refuse('CKR_OBJECT_HANDLE_INVALID') : DONE))
  for (const key of [1, 2]) right(await settled(application.quorum.approve(approvalData(key), [])))
  await signThrice()
  t.deepEqual(countsOf(hsms, 'approveToken'), [1, 2, 0])
  t.deepEqual(countsOf(hsms, 'deleteTokens'), [2, 0, 2])
  t.deepEqual(countsOf(hsms, 'sign'), [0, 3, 0])
  right(await settled(application.logout()))
  right(await settled(application.login('crypto-user', 'user1', utf8Bytes('password1'))))
  await signThrice()
  t.deepEqual(countsOf(hsms, 'sign'), [1, 4, 1])
})

test("a refused approval for a key is final, and an admin's approval goes to all HSMs", async (t) => {
  const { hsms, application, settled } = await clusterWithKey()
  script(hsms, 'approveToken', (_, index) => (index === 0 ? refuse('CKR_SIGNATURE_INVALID') : DONE))
  t.regex(outcome(await settled(application.quorum.approve(approvalData(1), []))), /^CKR_SIGNATURE_INVALID/)
  t.regex(outcome(await settled(application.quorum.approve(approvalData(0), []))), /on 2 of 3 HSMs only/)
})

test('a token skips HSMs without the key, and is withdrawn after any other refusal', async (t) => {
  const { hsms, application, settled, handle } = await clusterWithKey()
  const issue = () => settled(application.quorum.issue('key-usage', handle))
  script(hsms, 'issueToken', (_, index) =>
    index === 1 ? refuse('CKR_OBJECT_HANDLE_INVALID') : { reply: { record: byte(index) } },
  )
  t.is(right(await issue()), toBase64(Uint8Array.of(0, 2)))
  script(hsms.slice(2), 'issueToken', () => refuse('CKR_DEVICE_MEMORY'))
  t.regex(outcome(await issue()), /^CKR_DEVICE_MEMORY/)
  t.deepEqual(countsOf(hsms, 'deleteTokens'), [1, 0, 0])
  script(hsms, 'issueToken', () => refuse('CKR_OBJECT_HANDLE_INVALID'))
  t.regex(outcome(await issue()), /^CKR_OBJECT_HANDLE_INVALID/)
})

test('settings on which the HSMs differ are inconsistent, and unreadable ones are a failure', async (t) => {
  const {
    hsms,
    application: { quorum, mtls },
    settled,
  } = await clusterWithKey({ hsms: 2 })
  t.true(E.isLeft(await settled(quorum.values())))
  script(hsms, 'quorumPolicy', (_, index) => ({
    reply: { values: { user: 2 + index, quorum: 3, cluster: 4 }, timeouts: { generated: 5, approved: 6 + index } },
  }))
  script(hsms, 'mtlsPolicy', (_, index) => ({
    reply: {
      level: index === 0 ? ('none' as const) : ('cluster' as const),
      anchors: [
        { reference: 1, certificate: 'common' },
        { reference: 2, certificate: `own ${index}` },
      ],
    },
  }))
  t.deepEqual(right(await settled(quorum.values())), { user: 'inconsistent', quorum: 3, cluster: 4 })
  t.deepEqual(right(await settled(quorum.timeouts())), { generated: 5, approved: 'inconsistent' })
  const { level, anchors } = right(await settled(mtls.policy()))
  t.deepEqual(
    [level, anchors.map(({ coverage }) => coverage)],
    ['inconsistent', ['full', 'inconsistent', 'inconsistent']],
  )
})

test('a trust anchor keeps the reference that any HSM has for it, or gets one that is free on all', async (t) => {
  const {
    hsms,
    application: { mtls },
    settled,
  } = await clusterWithKey({ hsms: 2 })
  script(hsms, 'mtlsPolicy', (_, index) => ({
    reply: { level: 'none' as const, anchors: [{ reference: index + 1, certificate: `own ${index}` }] },
  }))
  script(hsms, 'registerTrustAnchor', ({ reference = 0 }) => ({ reply: { reference } }))
  t.deepEqual([right(await settled(mtls.register('own 1'))), right(await settled(mtls.register('new')))], [2, 3])
  script(hsms.slice(1), 'registerTrustAnchor', () => refuse('CKR_DEVICE_MEMORY'))
  t.regex(outcome(await settled(mtls.register('new'))), /1 of 2 HSMs only; the cluster is inconsistent/)
})

test('a change of a policy or user keeps its command id in new sessions, and gives up after three of them', async (t) => {
  const { hsms, application, settled } = await clusterWithKey({ hsms: 1, keyAvailabilityCheck: false })
  for (const [name, change] of [
    ['setMtlsLevel', () => application.mtls.setLevel('none')],
    ['createUser', () => application.createUser(BOB, 'admin', utf8Bytes('password1'))],
    ['deleteUser', () => application.deleteUser(BOB, 'admin')],
  ] as const) {
    script(hsms, name, () => refuse('CKR_SESSION_CLOSED'))
    t.regex(outcome(await settled(change())), /^CKR_SESSION_CLOSED/)
    const ids = requestsOf(hsms, name).map(({ commandId }) => commandId)
    t.deepEqual([ids.length, new Set(ids).size], [4, 1], name)
  }
})

test('an unanswered change of a user has an unknown outcome', async (t) => {
  const { hsms, application, settled } = await clusterWithKey({ hsms: 2 })
  script(hsms, 'deleteUser', (_, index) => void (hsms[index]!.cut = true))
  t.regex(outcome(await settled(application.deleteUser(BOB, 'admin'))), /outcome is unknown/)
})

test("a refused password change, or another user's, does not affect the next automatic login", async (t) => {
  const { hsms, application, settled, clock, handle } = await clusterWithKey({ hsms: 1, keyAvailabilityCheck: false })
  script(hsms, 'changePassword', ({ username }) => (username === BOB ? DONE : refuse('CKR_PIN_LEN_RANGE')))
  right(await settled(application.changePassword(BOB, 'crypto-user', utf8Bytes('password2'))))
  clock.shiftWall(-1_000_000)
  t.true(E.isLeft(await settled(application.changePassword('user1' as Username, 'crypto-user', utf8Bytes('short')))))
  const [first, second] = requestsOf(hsms, 'changePassword')
  t.true(second!.changedAt! > first!.changedAt!, 'changes stay ordered when the clock goes back')
  hsms[0]!.restart()
  t.is(outcome(await settled(signWith(application, handle))), 'OK')
})

test('each HSM gets the signature of its own challenge, and an MFA login is not repeated after a restart', async (t) => {
  const { hsms, client, settled, clock } = scriptedCluster({ hsms: 2 })
  const application = client.openApplication('test', { keyAvailabilityCheck: true })
  script(hsms, 'challenge', (_, index) => ({ reply: { challenge: byte(index) } }))
  const signed = right(await settled(application.quorum.challenges()))
    .map((unsigned, index) => ({ unsigned, signed: byte(10 + index) }))
    .toReversed()
  right(await settled(application.login('admin', 'admin', utf8Bytes('password1'), signed)))
  right(
    await settled(
      application.changePassword('admin' as Username, 'admin', utf8Bytes('password2'), { publicKey: BYTES, signed }),
    ),
  )
  hsms[0]!.restart()
  await clock.advance(1000)
  for (const name of ['login', 'changePassword'] as const)
    t.deepEqual(
      requestsOf(hsms, name).map(({ factor }) => factor?.signature),
      [byte(10), byte(11)],
    )
})

test('merged tokens show the least that every HSM has', (t) => {
  const token: TokenView = { username: BOB, service: 'user', key: 0, required: 2, approvals: 2, seconds: 9 }
  const forKey = (key: number): TokenView => ({ ...token, service: 'key-usage', key })
  t.like(
    mergeTokens([
      [
        token,
        { ...token, service: 'quorum' },
        { ...token, username: 'eve' as Username },
        forKey(1),
        forKey(1),
        forKey(2),
      ],
      [{ ...token, approvals: 1, seconds: 5 }, forKey(1)],
    ]),
    [
      { approvals: 1, seconds: 5, coverage: 'full' },
      { service: 'quorum', coverage: 'inconsistent' },
      { username: 'eve' },
      { key: 1, count: 1 },
      { key: 2, count: 0 },
    ],
  )
})

test('a merged user shows each difference between the HSMs, and a change that an absent HSM has missed', (t) => {
  const user: UserView = { username: 'bob', role: 'admin', locked: false, mfa: false, quorum: false, changedAt: 5 }
  const agreed = { username: 'bob', role: 'admin', locked: 'false', mfa: false, quorum: false, coverage: 'full' }
  for (const [other, expected, awaySince] of [
    [{}, {}, 6],
    [{}, { coverage: 'inconsistent' }, 5],
    [{ changedAt: 6 }, { coverage: 'inconsistent' }],
    [{ changedAt: 6, mfa: true }, { mfa: 'inconsistent' }],
    [{ changedAt: 6, role: 'crypto-user' }, { role: 'inconsistent' }],
    [{ quorum: true }, { quorum: 'inconsistent' }],
    [{ isLoggedIn: true }, { isLoggedIn: true }],
  ] as const)
    t.deepEqual(mergeUsers([[user], [{ ...user, ...other }]], awaySince), [{ ...agreed, ...expected }])
})
