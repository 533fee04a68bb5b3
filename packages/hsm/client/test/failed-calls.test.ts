import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { utf8Bytes } from '@hsmlab/base'
import type { KeyHandle, Username } from '@hsmlab/domain'
import type { Application, ClientResult } from '../src/api.ts'
import { BYTES, keyRecord, MECHANISM, outcome } from './scripted/scripts.ts'
import { clusterWithKey, makeKey, signWith } from './scripted/with-key.ts'

type Calls = Readonly<Record<string, ClientResult<unknown>>>

const BOB = 'bob' as Username
const PASSWORD = utf8Bytes('password2')

const callsOnKey = (application: Application, handle: KeyHandle): Calls => ({
  sign: signWith(application, handle),
  checkKey: application.checkKey(handle),
  changeKey: application.changeKey(handle, { attributes: { CKA_LABEL: BYTES } }),
  destroyKey: application.destroyKey(handle),
  maskedKey: application.maskedKey(handle),
  changeCertificate: application.changeCertificate(handle, {}),
  wrapKey: application.wrapKey(handle, MECHANISM, handle),
  copyKey: application.copyKey(handle, { CKA_TOKEN: true }, { tag: 0 }),
})

const callsOnCluster = ({ quorum, mtls, ...application }: Application): Calls => ({
  generateKey: makeKey({ ...application, quorum, mtls }),
  createCertificate: application.createCertificate({ CKA_SUBJECT: BYTES, CKA_VALUE: BYTES }),
  findKeys: application.findKeys({}),
  adoptKey: application.adoptKey(keyRecord(7)),
  random: application.random(1),
  hsmInfo: application.hsmInfo(),
  listUsers: application.listUsers(),
  createUser: application.createUser(BOB, 'crypto-user', PASSWORD),
  deleteUser: application.deleteUser(BOB, 'crypto-user'),
  changePassword: application.changePassword(BOB, 'crypto-user', PASSWORD),
  maskedUser: application.maskedUser(BOB, 'crypto-user'),
  adoptUser: application.adoptUser(BYTES),
  quorumValues: quorum.values(),
  quorumTimeouts: quorum.timeouts(),
  setQuorumValue: quorum.setValue('user', 2),
  issueToken: quorum.issue('user', 0),
  approveToken: quorum.approve(BYTES, []),
  listTokens: quorum.tokens(),
  deleteTokens: quorum.deleteTokens('user'),
  challenges: quorum.challenges(),
  mtlsPolicy: mtls.policy(),
  registerTrustAnchor: mtls.register('certificate'),
})

/** The outcome of each call, by its name. */
const outcomesOf = (calls: Calls) =>
  Promise.all(Object.entries(calls).map(async ([name, call]) => [name, await call] as const))

test('while no HSM can be reached, every call fails, and none returns an empty result', async (t) => {
  const { hsms, application, handle, clock, settled } = await clusterWithKey()
  for (const hsm of hsms) hsm.cut = true
  await clock.advance(2000)
  const calls = { ...callsOnKey(application, handle), ...callsOnCluster(application) }
  for (const [name, result] of await settled(outcomesOf(calls))) t.regex(outcome(result), /^CKR_DEVICE_ERROR/, name)
})

test('a closed application fails every call, and sends none of them to an HSM', async (t) => {
  const { hsms, application, handle, settled } = await clusterWithKey()
  await settled(application.close())
  const asked = () => hsms.map(({ asked: { length } }) => length)
  const before = asked()
  const calls = { ...callsOnKey(application, handle), ...callsOnCluster(application) }
  for (const [name, result] of await settled(outcomesOf(calls))) t.true(E.isLeft(result), name)
  t.deepEqual(asked(), before)
})

test('every call on a key that no HSM has reports an invalid handle', async (t) => {
  const { application, settled } = await clusterWithKey()
  for (const [name, result] of await settled(outcomesOf(callsOnKey(application, 7 as KeyHandle))))
    t.regex(outcome(result), /^CKR_(KEY|OBJECT)_HANDLE_INVALID/, name)
})

test("a listing that every HSM refuses fails with the HSMs' error", async (t) => {
  const { application, settled } = await clusterWithKey()
  const { quorum, mtls } = application
  const calls = { tokens: quorum.tokens(), values: quorum.values(), policy: mtls.policy() }
  for (const [name, result] of await settled(outcomesOf(calls)))
    t.regex(outcome(result), /^CKR_FUNCTION_NOT_SUPPORTED/, name)
})
