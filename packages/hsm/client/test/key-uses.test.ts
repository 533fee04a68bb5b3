import test from 'ava'
import { utf8Bytes } from '@hsmlab/base'
import type { KeyHandle, Username } from '@hsmlab/domain'
import { type Rejection, rejection } from '@hsmlab/pkcs11'
import type { UseCounter } from '../src/use-counter.ts'
import { accept, refuse } from './scripted/scripted-api.ts'
import { scriptedCluster } from './scripted/scripted-cluster.ts'
import { BYTES, keyRecord, keyView, MECHANISM, placeKey, right, script } from './scripted/scripts.ts'
import { makeKey, signWith } from './scripted/with-key.ts'

const counting = async (diskFailure?: Rejection) => {
  const lines: string[] = []
  const add = (...parts: ReadonlyArray<string | number | undefined>): void =>
    void lines.push(parts.filter((part) => part !== undefined).join(' '))
  const uses: UseCounter = {
    of:
      ({ user, program }) =>
      (operation, handle, refusal) =>
        add(user, program, operation, handle, refusal?._tag),
    missesOf:
      ({ user }) =>
      (_, { handle }) =>
        add(user, 'misses', handle),
    record: ({ user }, { operation, handle, subject }) => add(user, 'may not', operation, handle, subject),
    disclose: async ({ user }, handle) => {
      add(user, 'did read in the clear', handle)
      return diskFailure
    },
  }
  const cluster = scriptedCluster({ hsms: 2, uses })
  /** Waits for a call, and returns everything that was counted since the last one. */
  const counted = async (call: Promise<unknown>): Promise<string> => {
    await cluster.settled(call)
    return lines.splice(0).join('; ')
  }
  return { ...cluster, counted, application: await cluster.loggedIn(), key: placeKey(cluster.hsms, 7) }
}

const INPUT = Uint8Array.of(1)
const BOB = 'bob' as Username

test('each use is counted with its result, and all session keys count as one key', async (t) => {
  const { application, counted, key, settled } = await counting()
  for (const name of ['sign', 'encrypt', 'decrypt'] as const)
    t.is(await counted(application[name](key, MECHANISM, INPUT)), `user1 test ${name} 7`)
  t.is(await counted(application.verify(key, MECHANISM, INPUT, INPUT)), 'user1 test verify 7')
  t.is(
    await counted(application.verify(key, MECHANISM, INPUT, new Uint8Array(0))),
    'user1 test verify 7 CKR_SIGNATURE_INVALID',
  )
  t.regex(await counted(application.deriveKey(key, MECHANISM, {}, { tag: 0 })), /^user1 test derive 7 CKR/)
  t.regex(await counted(application.unwrapKey(key, MECHANISM, INPUT, {}, { tag: 0 })), /^user1 test unwrap 7 CKR/)
  const { handle } = right(await settled(makeKey(application, false, 1)))
  t.is(await counted(signWith(application, handle)), 'user1 test sign 0')
})

test('a use or request belongs to the user who began it, and only crypto users have misses', async (t) => {
  const { application, counted, key, settled } = await counting()
  const ends = [application.beginUse('sign', key), application.beginRequest({ operation: 'read in the clear' })]
  right(await settled(application.logout()))
  right(await settled(application.login('admin', 'admin', utf8Bytes('password1'))))
  ends[0]?.()
  ends[1]?.(rejection('CKR_ATTRIBUTE_SENSITIVE', 'No.'))
  t.is(
    await counted(signWith(application, key)),
    'user1 test sign 7; user1 may not read in the clear; admin test sign 7',
  )
  t.is(await counted(application.getKey(8 as KeyHandle)), '')
})

test('a search is a miss only if no key matches', async (t) => {
  const { application, counted, key, hsms } = await counting()
  for (const [handle, expected] of [
    [key, ''],
    [8 as KeyHandle, 'user1 misses 8'],
  ] as const) {
    t.is(await counted(application.findKeys({ handle })), expected)
    t.is(await counted(application.findKeysIn({ handle }, { skip: 1 })), expected)
    t.is(await counted(application.getKey(handle)), expected)
  }
  script(hsms, 'getKey', () => refuse('CKR_DEVICE_ERROR'))
  t.is(await counted(application.getKey(key)), '')
})

test("hsmlab's own applications are not counted, and those that count themselves are not counted twice", async (t) => {
  const { client, counted, key, settled } = await counting()
  for (const [settings, expected] of [
    [{ isOwn: true }, ''],
    [{ countsItself: true }, ''],
    [{ program: { program: 'signer' } }, 'user1 signer sign 7'],
  ] as const) {
    const application = client.openApplication('test', { keyAvailabilityCheck: true, ...settings })
    right(await settled(application.login('crypto-user', 'user1', utf8Bytes('password1'))))
    t.is(await counted(signWith(application, key)), expected)
  }
})

test('every refused change is recorded, but not a failure of the HSMs', async (t) => {
  const { application, counted, key, hsms } = await counting()
  const { quorum, mtls } = application
  const options = { mechanism: 0, tag: 0 }
  const changes: Readonly<Record<string, () => Promise<unknown>>> = {
    'generate a key': () => makeKey(application),
    'generate a key pair': () => application.generateKeyPair({}, {}, options),
    'import a key': () => application.createKey({}, INPUT, options),
    'copy 7': () => application.copyKey(key, {}, options),
    'delete 7': () => application.destroyKey(key),
    'read in the clear 7': () => application.revealKey(key),
    'replicate 7': () => application.maskedKey(key),
    'replicate 8': () => application.adoptKey(keyRecord(8)),
    'share 7 with bob': () => application.changeKey(key, { share: { username: BOB, shared: true } }),
    'unshare 7 from bob': () => application.changeKey(key, { share: { username: BOB, shared: false } }),
    'change 7 CKA_SIGN': () => application.changeKey(key, { attributes: { CKA_SIGN: true } }),
    'store a certificate': () => application.createCertificate({ CKA_SUBJECT: BYTES, CKA_VALUE: BYTES }),
    'change a certificate': () => application.changeCertificate(key, {}),
    'activate the cluster': () => application.activate(INPUT),
    'create a user bob, admin': () => application.createUser(BOB, 'admin', INPUT),
    'delete a user bob, admin': () => application.deleteUser(BOB, 'admin'),
    'change a password of bob': () => application.changePassword(BOB, 'admin', INPUT),
    'replicate a user bob, admin': () => application.maskedUser(BOB, 'admin'),
    'replicate a user': () => application.adoptUser(BYTES),
    'set a quorum value 2 for user': () => quorum.setValue('user', 2),
    'set the token timeouts': () => quorum.setTimeouts({}),
    'request a quorum token for user': () => quorum.issue('user', 0),
    'request a quorum token 7 for key-usage': () => quorum.issue('key-usage', key),
    'present quorum approvals': () => quorum.approve(BYTES, []),
    'delete quorum tokens': () => quorum.deleteTokens('all'),
    'register a quorum key': () => quorum.register(BYTES, BYTES, BYTES),
    'register a trust anchor': () => mtls.register('CA'),
    'deregister a trust anchor reference 1': () => mtls.deregister(1),
    'set the mTLS enforcement to none': () => mtls.setLevel('none'),
  }
  for (const hsm of hsms) hsm.script = (name) => (name === 'findKeys' ? 'usual' : refuse('CKR_ACTION_PROHIBITED'))
  for (const [expected, change] of Object.entries(changes)) t.is(await counted(change()), `user1 may not ${expected}`)
  script(hsms, 'destroyKey', () => refuse('CKR_DEVICE_ERROR'))
  t.is(await counted(application.destroyKey(key)), '')
})

test('the outcome of a change decides whether it is recorded as refused, whatever its message says', async (t) => {
  const { application, counted, key, hsms } = await counting()
  for (const label of [
    'a on 2 of 3 HSMs only',
    'failed on 1 of 3 ',
    'the outcome is unknown; it may still take effect.',
  ]) {
    script(hsms, 'destroyKey', () => refuse('CKR_ACTION_PROHIBITED', 0, `The key ${label} stays.`))
    t.is(await counted(application.destroyKey(key)), 'user1 may not delete 7')
  }
})

test('reading a value is recorded unless the key is known to be public', async (t) => {
  const { application, counted, key, hsms } = await counting()
  script(hsms, 'revealKey', () => ({ reply: INPUT }))
  for (const [view, expected] of [
    ['usual', 'user1 did read in the clear 7'],
    [refuse('CKR_DEVICE_ERROR'), 'user1 did read in the clear 7'],
    [{ reply: { key: keyView(key, { CKA_CLASS: 'CKO_PUBLIC_KEY' }) } }, ''],
  ] as const) {
    script(hsms, 'getKey', () => view)
    t.is(await counted(application.revealKey(key)), expected)
  }
})

test('no kind of application returns a value whose read cannot be stored', async (t) => {
  const failure = rejection('CKR_DEVICE_ERROR', 'The disk is full.')
  const { client, key, hsms, settled } = await counting(failure)
  script(hsms, 'revealKey', () => ({ reply: INPUT }))
  for (const countsItself of [true, false]) {
    const application = client.openApplication('test', { keyAvailabilityCheck: true, countsItself })
    right(await settled(application.login('crypto-user', 'user1', utf8Bytes('password1'))))
    t.like(await settled(application.revealKey(key)), { left: failure })
  }
})

test('a wrap is a use of the wrapping key, and its refusal is an attempt to export the other key', async (t) => {
  const { application, counted, key, hsms } = await counting()
  for (const [reply, expected] of [
    [accept(INPUT), 'user1 test wrap 7'],
    [refuse('CKR_DEVICE_ERROR'), 'user1 test wrap 7 CKR_DEVICE_ERROR'],
    [refuse('CKR_KEY_UNEXTRACTABLE'), 'user1 may not export 8'],
  ] as const) {
    script(hsms, 'wrapKey', () => reply)
    t.is(await counted(application.wrapKey(key, MECHANISM, placeKey(hsms, 8))), expected)
  }
})
