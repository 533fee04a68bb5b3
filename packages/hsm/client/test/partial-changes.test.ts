import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { utf8Bytes } from '@hsmlab/base'
import type { KeyHandle, Username } from '@hsmlab/domain'
import type { Rejection } from '@hsmlab/pkcs11'
import type { Application } from '../src/api.ts'
import { CALLS_IN_FRAME_MAX } from '../src/limits.ts'
import { refuse } from './scripted/scripted-api.ts'
import { scriptedCluster, type ScriptedCluster } from './scripted/scripted-cluster.ts'
import {
  BYTES,
  countsOf,
  keyRecord,
  keyView,
  MECHANISM,
  outcome,
  placeKey,
  requestsOf,
  right,
  script,
} from './scripted/scripts.ts'
import { clusterWithKey, makeKey, signWith } from './scripted/with-key.ts'

const FAILED = refuse('CKR_FUNCTION_FAILED')

/** `refused`: nothing has changed. `unknown` and `partial`: the change may take effect. */
const effectOf = (result: E.Either<Rejection, unknown>): string =>
  E.isRight(result) ? 'done' : (result.left.outcome ?? 'refused')

/** The positions of the HSMs that get the application's next signatures with a key. */
const signersOf = async ({ hsms, settled }: ScriptedCluster, application: Application, handle: KeyHandle) => {
  const calls = Array.from({ length: 3 * CALLS_IN_FRAME_MAX }, () => signWith(application, handle))
  ;(await settled(Promise.all(calls))).forEach(right)
  return hsms.flatMap(({ counts }, index) => (counts('sign') > 0 ? [index] : []))
}

test('an HSM that has refused the replica of a new key gets no call with that key', async (t) => {
  const cluster = scriptedCluster()
  const application = await cluster.loggedIn()
  let refuser: number | undefined
  script(cluster.hsms, 'insertKey', (_, index) => ((refuser ??= index) === index ? FAILED : 'usual'))
  const { handle } = right(await cluster.settled(makeKey(application)))
  // The look-up that a call starts in the background must not be needed.
  script(cluster.hsms, 'findKeys', () => undefined)
  t.deepEqual(
    await signersOf(cluster, application, handle),
    [0, 1, 2].filter((index) => index !== refuser),
  )
})

test('an HSM that has stored a changed key counts as its holder, although it lacked the key before', async (t) => {
  const cluster = scriptedCluster()
  const { hsms, settled } = cluster
  const application = await cluster.loggedIn()
  const handle = placeKey(hsms.slice(0, 2), 7)
  script(hsms, 'changeKey', (_, index) => ({ reply: { record: keyRecord(placeKey([hsms[index]!], handle)) } }))
  right(await settled(application.changeKey(handle, { attributes: { CKA_LABEL: BYTES } })))
  script(hsms, 'findKeys', () => undefined)
  t.deepEqual(await signersOf(cluster, application, handle), [0, 1, 2])
})

for (const [title, expected, respond] of [
  ['all HSMs store it', 'done', () => true],
  ['the first HSM refuses it', 'refused', () => false],
  ['only the first HSM stores it', 'partial', (index: number) => index === 0],
  ['no HSM answers', 'unknown', () => undefined],
] as const) {
  test(`the replication of a key or a user from a clone is ${expected} if ${title}`, async (t) => {
    const { hsms, loggedIn, settled } = scriptedCluster()
    const application = await loggedIn()
    const answer = <Reply>(index: number, reply: Reply) => {
      const accepts = respond(index)
      if (accepts === undefined) return void (hsms[index]!.cut = true)
      return accepts ? { reply } : FAILED
    }
    script(hsms, 'adoptKey', ({ record }, index) => answer(index, { record }))
    script(hsms, 'insertKey', (_, index) => answer(index, undefined))
    script(hsms, 'adoptUser', (_, index) => answer(index, undefined))
    const results = await settled(Promise.all([application.adoptKey(keyRecord(7)), application.adoptUser(BYTES)]))
    t.deepEqual(results.map(effectOf), [expected, expected])
  })
}

test('a user is not replicated to an HSM whose own users cannot be compared with it', async (t) => {
  const { hsms, loggedIn, settled } = scriptedCluster()
  const application = await loggedIn()
  const [source] = right(await settled(application.listUsers()))
  script(hsms, 'listUsers', (_, index) => (index === 0 ? FAILED : 'usual'))
  script(hsms, 'adoptUser', () => ({ reply: undefined }))
  t.is(effectOf(await settled(application.adoptUser(BYTES, source))), 'partial')
  t.deepEqual(countsOf(hsms, 'adoptUser'), [0, 1, 1])
})

for (const [name, change] of [
  ['changeKey', (application: Application, handle: KeyHandle) => application.changeKey(handle, { token: true })],
  ['destroyKey', (application: Application, handle: KeyHandle) => application.destroyKey(handle)],
] as const) {
  test(`a session key stays usable after a refused ${name}, and an unanswered one has an unknown outcome`, async (t) => {
    const { hsms, loggedIn, settled } = scriptedCluster()
    const application = await loggedIn()
    const { handle } = right(await settled(makeKey(application, false, 1)))
    script(hsms, name, () => FAILED)
    t.is(effectOf(await settled(change(application, handle))), 'refused')
    t.is(outcome(await settled(signWith(application, handle))), 'OK')
    t.deepEqual([requestsOf(hsms, 'extractKey'), requestsOf(hsms, 'findKeys')], [[], []])
    script(hsms, name, (_, index) => void (hsms[index]!.cut = true))
    t.is(effectOf(await settled(change(application, handle))), 'unknown')
  })
}

test('a creation counts as refused only if the key that could not be replicated is deleted again', async (t) => {
  const { hsms, application, settled } = await clusterWithKey()
  script(hsms, 'insertKey', () => FAILED)
  t.is(effectOf(await settled(makeKey(application))), 'refused')
  script(hsms, 'destroyKey', () => FAILED)
  t.is(effectOf(await settled(makeKey(application))), 'unknown')
})

test('a change carries a stamp or the record of another HSM, and never both', async (t) => {
  const { hsms, application, settled, handle } = await clusterWithKey()
  script(hsms, 'changeKey', () => ({ reply: { record: keyRecord(handle) } }))
  right(await settled(application.changeKey(handle, { attributes: { CKA_LABEL: BYTES } })))
  right(await settled(application.destroyKey(handle)))
  for (const requests of [requestsOf(hsms, 'changeKey'), requestsOf(hsms, 'destroyKey')])
    t.is(requests.filter(({ seen }) => seen !== undefined).length, 1)
})

test('a deletion is acknowledged when exactly two HSMs have its tombstone', async (t) => {
  const { application, settled, handle } = await clusterWithKey({ hsms: 2 })
  t.is(outcome(await settled(application.destroyKey(handle))), 'OK')
})

test('a new key is acknowledged only after a responsive HSM that lost the first request has it too', async (t) => {
  const { hsms, loggedIn, settled } = scriptedCluster()
  const application = await loggedIn()
  let inserts = 0
  script(hsms, 'insertKey', () => (inserts++ === 0 ? undefined : 'usual'))
  const { handle } = right(await settled(makeKey(application)))
  t.deepEqual(
    hsms.map(({ keys }) => keys.has(handle)),
    [true, true, true],
  )
})

test('a new user reaches an HSM that was briefly silent, because HSMs never replicate users', async (t) => {
  const { hsms, loggedIn, settled, clock } = scriptedCluster()
  const application = await loggedIn()
  hsms[2]!.muted = true
  await clock.advance(200)
  clock.after(100, () => void (hsms[2]!.muted = false))
  right(await settled(application.createUser('bob' as Username, 'crypto-user', utf8Bytes('password1'))))
  t.deepEqual(
    hsms.map(({ users }) => users.has('bob')),
    [true, true, true],
  )
})

test('a replication from a clone that every HSM refuses fails with their error', async (t) => {
  const { loggedIn, settled } = scriptedCluster()
  const application = await loggedIn()
  for (const result of await settled(Promise.all([application.adoptKey(keyRecord(7)), application.adoptUser(BYTES)])))
    t.like(result, { left: { _tag: 'CKR_FUNCTION_NOT_SUPPORTED' } })
})

test('a session key whose creation the client never saw is found on its HSM, and is used and deleted only there', async (t) => {
  const { hsms, loggedIn, settled } = scriptedCluster()
  const application = await loggedIn()
  const [session] = hsms[1]!.sessions.values()
  const [wrapped, deleted] = [keyView(7, { CKA_TOKEN: false }), keyView(8, { CKA_TOKEN: false })]
  for (const view of [wrapped, deleted]) session!.keys.set(view.handle, { view, tag: 1 })
  script(hsms, 'wrapKey', () => ({ reply: Uint8Array.of(1) }))
  right(await settled(application.wrapKey(wrapped.handle, MECHANISM, wrapped.handle)))
  right(await settled(application.destroyKey(deleted.handle)))
  t.deepEqual([...session!.keys.keys()], [wrapped.handle])
  for (const name of ['wrapKey', 'destroyKey'] as const) t.deepEqual(countsOf(hsms, name), [0, 1, 0], name)
})

test('a session key is wrapped as soon as the wrapping key has reached its HSM, and not before', async (t) => {
  const { hsms, loggedIn, settled, clock } = scriptedCluster()
  const application = await loggedIn()
  const { handle } = right(await settled(makeKey(application, false, 1)))
  const [host, others] = [true, false].map((isHost) =>
    hsms.filter(({ counts }) => counts('generateKey') > 0 === isHost),
  )
  const wrapping = placeKey(others!, 7)
  script(hsms, 'wrapKey', () => ({ reply: Uint8Array.of(1) }))
  t.like(await settled(application.wrapKey(wrapping, MECHANISM, handle)), { left: { _tag: 'CKR_KEY_HANDLE_INVALID' } })
  clock.after(300, () => void placeKey(host!, 7))
  right(await settled(application.wrapKey(wrapping, MECHANISM, handle)))
  t.deepEqual([countsOf(host!, 'wrapKey'), countsOf(others!, 'wrapKey')], [[1], [0, 0]])
})
