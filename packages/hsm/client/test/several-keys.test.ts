import test from 'ava'
import type { Username } from '@hsmlab/domain'
import { refuse } from './scripted/scripted-api.ts'
import { countsOf, keyView, MECHANISM, outcome, placeKey, requestsOf, right, script } from './scripted/scripts.ts'
import { clusterWithKey, makeKey } from './scripted/with-key.ts'

const WRAPPED = { reply: Uint8Array.of(1) }
const MISSING = refuse('CKR_OBJECT_HANDLE_INVALID')

test('a key is wrapped only on an HSM that has both keys', async (t) => {
  const { hsms, application, settled } = await clusterWithKey()
  const [wrapping, wrapped] = [placeKey(hsms.slice(0, 2), 1), placeKey(hsms.slice(1), 2)]
  script(hsms, 'wrapKey', () => WRAPPED)
  for (let round = 0; round < 3; round += 1) right(await settled(application.wrapKey(wrapping, MECHANISM, wrapped, 40)))
  t.deepEqual(countsOf(hsms, 'wrapKey'), [0, 3, 0])
  t.like(requestsOf(hsms, 'wrapKey')[0], { wrappingHandle: 1, handle: 2, room: 40 })
  t.regex(outcome(await settled(application.wrapKey(wrapping, MECHANISM, placeKey([], 3)))), /^CKR_KEY_HANDLE_INVALID/)
  t.regex(
    outcome(await settled(application.wrapKey(wrapping, MECHANISM, placeKey(hsms.slice(0, 1), 4)))),
    /availability requirements/,
  )
})

test('wrapping waits until one HSM has both keys', async (t) => {
  const { hsms, application, settled, clock } = await clusterWithKey({ hsms: 2, keyAvailabilityCheck: false })
  script(hsms, 'wrapKey', () => WRAPPED)
  clock.after(250, () => placeKey(hsms, 1))
  right(await settled(application.wrapKey(placeKey(hsms.slice(0, 1), 1), MECHANISM, placeKey(hsms.slice(1), 2))))
  t.deepEqual(countsOf(hsms, 'wrapKey'), [0, 1])
})

test('wrapping moves to another HSM after a missing key or, unless strict, a device error, but not after a refusal', async (t) => {
  for (const strict of [false, true]) {
    const { hsms, application, settled, handle } = await clusterWithKey({ strict })
    for (const [code, moves] of [
      ['CKR_KEY_UNEXTRACTABLE', false],
      ['CKR_DEVICE_ERROR', !strict],
      ['CKR_OBJECT_HANDLE_INVALID', true],
    ] as const) {
      let attempts = 0
      script(hsms, 'wrapKey', () => (attempts++ === 0 ? refuse(code) : WRAPPED))
      t.is(outcome(await settled(application.wrapKey(handle, MECHANISM, handle))), moves ? 'OK' : `${code}: `)
    }
  }
})

test('a running program still wraps when one HSM is left', async (t) => {
  const { hsms, application, settled, handle, clock } = await clusterWithKey({ hsms: 2 })
  script(hsms, 'wrapKey', () => WRAPPED)
  hsms[0]!.cut = true
  await clock.advance(1100)
  t.is(outcome(await settled(application.wrapKey(handle, MECHANISM, handle))), 'OK')
})

test('a key is unwrapped, derived or copied on the HSM of its source, with its shares and quorum', async (t) => {
  const { hsms, application, settled } = await clusterWithKey({ keyAvailabilityCheck: false })
  right(await settled(makeKey(application, false, 1)))
  const source = placeKey(hsms.slice(2), 1)
  script(hsms, 'createKey', () => ({ reply: { key: keyView(2, { CKA_TOKEN: false }) } }))
  const options = { tag: 1, sharedWith: ['bob' as Username], quorum: { manage: 2, use: 3 } }
  right(await settled(application.unwrapKey(source, MECHANISM, Uint8Array.of(1), {}, options)))
  right(await settled(application.deriveKey(source, MECHANISM, {}, options)))
  right(await settled(application.copyKey(source, {}, options)))
  t.like(
    requestsOf(hsms.slice(2), 'createKey'),
    ['unwrap', 'derive', 'copy'].map((by) => ({ by, handle: source, ...options })),
  )
  t.is(outcome(await settled(application.createKey({}, Uint8Array.of(1), options))), 'OK')
})

test('a derivation tries another HSM if its base key is missing, and gives up after three attempts', async (t) => {
  const { hsms, application, settled, handle } = await clusterWithKey()
  script(hsms, 'createKey', () => MISSING)
  t.regex(outcome(await settled(application.deriveKey(handle, MECHANISM, {}, { tag: 1 }))), /^CKR_KEY_HANDLE_INVALID/)
  t.is(requestsOf(hsms, 'createKey').length, 3)
  t.false(countsOf(hsms, 'createKey').includes(3))
})

test('a late key can be read, but is incomplete in a search, and fails its first wrap or derivation', async (t) => {
  const { application, settled, syncDelay, handle } = await clusterWithKey()
  syncDelay.set(1000)
  const lateKey = async () => right(await settled(makeKey(application))).handle
  t.is(outcome(await settled(application.getKey(await lateKey()))), 'OK')
  t.like(right(await settled(application.findKeys({ handle: await lateKey() }))), [
    { holders: 2, coverage: 'inconsistent' },
  ])
  t.regex(outcome(await settled(application.wrapKey(handle, MECHANISM, await lateKey()))), /has not reached/)
  t.regex(outcome(await settled(application.deriveKey(await lateKey(), MECHANISM, {}, { tag: 0 }))), /has not reached/)
})
