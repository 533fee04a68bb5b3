import test from 'ava'
import type { KeyHandle } from '@hsmlab/domain'
import { CKM } from '@hsmlab/pkcs11'
import type { ClientResult } from '../src/api.ts'
import { refuse } from './scripted/scripted-api.ts'
import { scriptedCluster } from './scripted/scripted-cluster.ts'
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
  stampAt,
} from './scripted/scripts.ts'
import { clusterWithKey, makeKey, signWith } from './scripted/with-key.ts'

const FAILED = refuse('CKR_FUNCTION_FAILED')
const RELABEL = { attributes: { CKA_LABEL: BYTES } }
const CERTIFICATE = { CKA_SUBJECT: BYTES, CKA_VALUE: BYTES }

test('an HSM with half of a key pair does not count as a replica', async (t) => {
  const { hsms, application, settled, handle } = await clusterWithKey({ hsms: 2 })
  for (const refused of ['CKO_PUBLIC_KEY', 'CKO_PRIVATE_KEY']) {
    script(hsms, 'insertKey', ({ record }) => (record.fixed.CKA_CLASS === refused ? FAILED : 'usual'))
    const pair = application.generateKeyPair(
      { CKA_TOKEN: true },
      { CKA_TOKEN: true },
      { mechanism: CKM.CKM_EC_KEY_PAIR_GEN, tag: 0 },
    )
    t.regex(outcome(await settled(pair)), /could not be replicated to another HSM, and was deleted again/)
    for (const { keys } of hsms) t.deepEqual([...keys.keys()], [handle])
  }
})

test('a key pair is withdrawn if only one of its keys can be extracted', async (t) => {
  const { hsms, application, settled } = await clusterWithKey({ hsms: 2 })
  script(hsms, 'extractKey', ({ handle }) => (handle % 2 === 0 ? FAILED : 'usual'))
  const pair = application.generateKeyPair(
    { CKA_TOKEN: true },
    { CKA_TOKEN: true },
    { mechanism: CKM.CKM_EC_KEY_PAIR_GEN, tag: 0 },
  )
  t.regex(outcome(await settled(pair)), /was deleted again/)
})

for (const [replicas, keyAvailabilityCheck, isAcknowledged] of [
  [1, true, true],
  [0, true, false],
  [0, false, true],
] as const) {
  test(`a change on ${replicas + 1} of 3 HSMs is ${isAcknowledged ? '' : 'not '}acknowledged with the availability check ${keyAvailabilityCheck ? 'on' : 'off'}`, async (t) => {
    const { hsms, application, settled, handle } = await clusterWithKey({ keyAvailabilityCheck })
    let accepting = 0
    const record = { ...keyRecord(handle), certificate: CERTIFICATE, changed: stampAt(9) }
    script(hsms, 'changeKey', (request) =>
      request.record === undefined || accepting-- > 0 ? { reply: { record } } : FAILED,
    )
    script(hsms, 'storeCertificate', ({ wish }) =>
      !('record' in wish) || accepting-- > 0 ? { reply: { record, key: keyView(handle) } } : FAILED,
    )
    script(hsms, 'extractKey', (request) => ({ reply: { record: keyRecord(request.handle) } }))
    script(hsms, 'insertKey', () => (accepting-- > 0 ? 'usual' : FAILED))
    const sessionKey = right(await settled(makeKey(application, false, 1)))
    const changes: ReadonlyArray<readonly [() => ClientResult<unknown>, RegExp]> = [
      [() => application.changeKey(handle, RELABEL), /changed on too few HSMs: the outcome is unknown/],
      [() => application.changeKey(sessionKey.handle, { token: true }), /not be replicated.*outcome is unknown/],
      [() => application.changeCertificate(handle, {}), /stored on too few HSMs/],
      [() => application.createCertificate(CERTIFICATE), /was deleted again/],
    ]
    for (const [change, failure] of changes) {
      accepting = replicas
      t.regex(outcome(await settled(change())), isAcknowledged ? /^OK/ : failure)
    }
    t.true(requestsOf(hsms, 'storeCertificate').every(({ wish, seen }) => 'changes' in wish || seen === stampAt(9)))
  })
}

test('each change carries the highest stamp of any attribute, share or HSM that the client has seen', async (t) => {
  const { hsms, application, settled, handle } = await clusterWithKey({ hsms: 1, keyAvailabilityCheck: false })
  for (const part of [
    { stamps: { CKA_ID: stampAt(5) } },
    { seen: { [hsms[0]!.member.hsmId]: stampAt(6) } },
    { shares: { bob: { shared: true, stamp: stampAt(7) } } },
    {},
    {},
  ]) {
    script(hsms, 'changeKey', () => ({ reply: { record: { ...keyRecord(handle), ...part } } }))
    right(await settled(application.changeKey(handle, RELABEL)))
  }
  t.deepEqual(
    requestsOf(hsms, 'changeKey').map(({ seen }) => seen),
    [undefined, ...[5, 6, 7, 7].map(stampAt)],
  )
})

test('a change that is refused or unanswered is not tried on a second HSM', async (t) => {
  const { hsms, application, settled, handle } = await clusterWithKey({ strict: true })
  t.is(outcome(await settled(application.changeKey(handle, { token: true }))), 'OK')
  t.regex(outcome(await settled(application.changeKey(handle, RELABEL))), /^CKR_FUNCTION_NOT_SUPPORTED/)
  script(hsms, 'changeKey', (_, index) => void (hsms[index]!.cut = true))
  t.regex(outcome(await settled(application.changeKey(handle, RELABEL))), /may have been changed/)
  t.is(requestsOf(hsms, 'changeKey').length, 2)
})

test('with one HSM, a session key can change but not become a token key, and no certificate is stored', async (t) => {
  const { hsms, loggedIn, settled } = scriptedCluster({ hsms: 1 })
  const application = await loggedIn()
  const { handle } = right(await settled(makeKey(application, false, 1)))
  t.regex(outcome(await settled(application.changeKey(handle, RELABEL))), /^CKR_FUNCTION_NOT_SUPPORTED/)
  script(hsms, 'changeKey', () => ({ reply: { record: keyRecord(handle) } }))
  t.is(outcome(await settled(application.changeKey(handle, RELABEL))), 'OK')
  t.regex(outcome(await settled(application.changeKey(handle, { token: true }))), /Nothing was created/)
  t.regex(outcome(await settled(application.createCertificate(CERTIFICATE))), /Nothing was created/)
})

test('a session key that became a token key is used on all HSMs', async (t) => {
  const { hsms, application, settled } = await clusterWithKey({ hsms: 2 })
  const { handle } = right(await settled(makeKey(application, false, 1)))
  script(hsms, 'changeKey', (_, index) => ({ reply: { record: keyRecord(placeKey([hsms[index]!], handle)) } }))
  right(await settled(application.changeKey(handle, { token: true })))
  await settled(Promise.all(hsms.map(() => signWith(application, handle))))
  t.deepEqual(countsOf(hsms, 'sign'), [1, 1])
})

test('PKCS#11 sessions that close one after the other each destroy their own keys', async (t) => {
  const { hsms, application, settled } = await clusterWithKey({ hsms: 2 })
  for (const tag of [1, 2]) right(await settled(makeKey(application, false, tag)))
  for (const tag of [3, 1, 2, 2]) await settled(application.endTag(tag))
  t.deepEqual(requestsOf(hsms, 'endTag'), [{ tag: 1 }, { tag: 2 }])
})

test('every operation reports a session key as lost after its HSM has restarted', async (t) => {
  const { hsms, application, settled, clock } = await clusterWithKey({ hsms: 2 })
  const operations: ReadonlyArray<(handle: KeyHandle) => ClientResult<unknown>> = [
    (handle) => application.changeKey(handle, RELABEL),
    (handle) => application.wrapKey(handle, MECHANISM, handle),
    application.destroyKey,
    application.revealKey,
  ]
  const keys = await settled(Promise.all(operations.map(() => makeKey(application, false, 1))))
  for (const hsm of hsms) hsm.restart()
  await clock.advance(1000)
  for (const [i, operation] of operations.entries())
    t.regex(outcome(await settled(operation(right(keys[i]!).handle))), /ended with its HSM session/)
})

test('an HSM that refused the login does not count for a new key', async (t) => {
  const { loggedIn, settled } = scriptedCluster({ hsms: 2, prepare: (hsms) => void hsms[1]!.users.delete('user1') })
  t.regex(outcome(await settled(makeKey(await loggedIn()))), /1 of 2 can be used now/)
})
