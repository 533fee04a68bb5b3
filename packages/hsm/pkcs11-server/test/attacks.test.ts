import test, { type ExecutionContext } from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { HASHES } from '@hsmlab/crypto'
import { CKA, CKK, CKM, CKO, CKU, CKZ } from '@hsmlab/pkcs11'
import type { Attribute } from '../src/attribute.ts'
import type { CallMechanism } from '../src/call-mechanism.ts'
import {
  attribute,
  code,
  done,
  generateAes,
  generateEc,
  generateRsa,
  newCluster,
  PIN,
  plain,
  program,
  READ_WRITE,
  ROOM,
  SLOT,
  text,
  valuesOf,
} from './support/program.ts'

/**
 * Runs known attacks on PKCS#11 (Clulow 2003; Bortolozzo, Centenaro, Focardi, Steel 2010) against CloudHSM's rules, to show which attacks
 * succeed and which settings prevent them ("Using trusted keys to control key unwraps").
 */
type Running = Awaited<ReturnType<typeof program>>

const IV = new Uint8Array(12).fill(7)
const GCM: CallMechanism = { type: CKM.CKM_AES_GCM, parameter: { _tag: 'gcm', iv: IV, aad: text(''), tagBits: 128 } }
const WRAPS = [attribute('CKA_WRAP', true), attribute('CKA_UNWRAP', true)]
const AES = [attribute('CKA_CLASS', CKO.CKO_SECRET_KEY), attribute('CKA_KEY_TYPE', CKK.CKK_AES)]

const wrapped = async (t: ExecutionContext, { p11, session }: Running, wrapping: number, key: number) => {
  const wrapResult = await done(t, p11.C_WrapKey(session, GCM, wrapping, key, ROOM))
  return wrapResult instanceof Uint8Array ? wrapResult : t.fail('there was room enough, and an IV to use')
}

test('a key that can wrap and decrypt leaks wrapped keys, unless they require a trusted wrapping key', async (t) => {
  const running = await program(t)
  const { p11, session } = running
  const both = await generateAes(t, p11, session, 32, WRAPS)
  const victim = await generateAes(t, p11, session)
  await done(t, p11.C_DecryptInit(session, GCM, both))
  const clear = await done(t, p11.C_Decrypt(session, await wrapped(t, running, both, victim), ROOM))
  t.true(clear instanceof Uint8Array && clear.length === 32, 'CloudHSM lets a key have both usages')
  const guarded = await generateAes(t, p11, session, 32, [attribute('CKA_WRAP_WITH_TRUSTED', true)])
  t.is(await code(p11.C_WrapKey(session, GCM, both, guarded, ROOM)), 'CKR_KEY_NOT_WRAPPABLE')
  const trusted = [attribute('CKA_VALUE_LEN', 32), ...WRAPS, attribute('CKA_TRUSTED', true)]
  const proclaimed = p11.C_GenerateKey(session, plain(CKM.CKM_AES_KEY_GEN), trusted)
  t.is(await code(proclaimed), 'CKR_ATTRIBUTE_VALUE_INVALID', 'only an admin trusts a key')
})

test("a key can be unwrapped with weaker attributes, unless the unwrapping key's template forbids it", async (t) => {
  const running = await program(t)
  const { p11, session } = running
  const clear = [...AES, attribute('CKA_SENSITIVE', false)]
  const lax = await generateAes(t, p11, session, 32, WRAPS)
  const victim = await generateAes(t, p11, session)
  const revealed = await done(t, p11.C_UnwrapKey(session, GCM, lax, await wrapped(t, running, lax, victim), clear))
  const [value] = await valuesOf(t, running, revealed, ['CKA_VALUE'])
  t.true(value instanceof Uint8Array, 'CloudHSM takes the template of whoever unwraps')
  const attributes = [attribute('CKA_SENSITIVE', true)]
  const inner = attribute('CKA_UNWRAP_TEMPLATE', { _tag: 'template', attributes })
  const strict = await generateAes(t, p11, session, 32, [...WRAPS, inner])
  const again = await wrapped(t, running, strict, victim)
  t.is(await code(p11.C_UnwrapKey(session, GCM, strict, again, clear)), 'CKR_TEMPLATE_INCONSISTENT')
})

test('a template cannot claim that a key was always sensitive or never extractable', async (t) => {
  const running = await program(t)
  const { p11, session } = running
  const wrapping = await generateAes(t, p11, session, 32, WRAPS)
  const payload = await wrapped(t, running, wrapping, await generateAes(t, p11, session))
  for (const lie of ['CKA_LOCAL', 'CKA_ALWAYS_SENSITIVE', 'CKA_NEVER_EXTRACTABLE'] as const) {
    const template = [...AES, attribute(lie, true)]
    t.is(await code(p11.C_UnwrapKey(session, GCM, wrapping, payload, template)), 'CKR_ATTRIBUTE_READ_ONLY')
  }
  const key = await done(
    t,
    p11.C_UnwrapKey(session, GCM, wrapping, payload, [...AES, attribute('CKA_EXTRACTABLE', false)]),
  )
  t.deepEqual(await valuesOf(t, running, key, ['CKA_LOCAL', 'CKA_NEVER_EXTRACTABLE']), [false, false])
})

test("a copy cannot weaken a key's attributes", async (t) => {
  const { p11, session } = await program(t, { copyObject: true })
  const locked = [attribute('CKA_EXTRACTABLE', false), attribute('CKA_WRAP_WITH_TRUSTED', true)]
  const key = await generateAes(t, p11, session, 32, locked)
  const copy = (...template: ReadonlyArray<Attribute>) => code(p11.C_CopyObject(session, key, template))
  t.is(await copy(attribute('CKA_EXTRACTABLE', true)), 'CKR_ATTRIBUTE_READ_ONLY')
  t.is(await copy(attribute('CKA_WRAP_WITH_TRUSTED', false)), 'CKR_ATTRIBUTE_READ_ONLY')
  t.is(await copy(attribute('CKA_SENSITIVE', false)), 'CKR_ATTRIBUTE_READ_ONLY')
  t.is(await copy(attribute('CKA_TRUSTED', true)), 'CKR_ATTRIBUTE_VALUE_INVALID')
})

test('all RSA padding errors return the same code, for decryption and for unwrapping', async (t) => {
  const { p11, session } = await program(t, {}, { mode: 'NON_FIPS' })
  const { publicKey, privateKey } = await generateRsa(t, p11, session, WRAPS)
  const hash = HASHES['SHA-256']
  const sourceData = new Uint8Array(0)
  const oaep: CallMechanism = {
    type: CKM.CKM_RSA_PKCS_OAEP,
    parameter: { _tag: 'oaep', hash: hash.mechanism, mgf: hash.mgf, source: CKZ.CKZ_DATA_SPECIFIED, sourceData },
  }
  /** `encoded` is the raw RSA plaintext, with missing or broken padding. */
  const underModulus = async (encoded: Uint8Array) => {
    await done(t, p11.C_EncryptInit(session, plain(CKM.CKM_RSA_X_509), publicKey))
    return (await done(t, p11.C_Encrypt(session, encoded, ROOM))) as Uint8Array
  }
  const encodings = [
    new Uint8Array(256).fill(1, 1),
    Uint8Array.from({ length: 256 }, (_, i) => (i === 0 ? 0 : i === 1 ? 2 : 0xff)),
    Uint8Array.from({ length: 256 }, (_, i) => (i < 2 ? i * 2 : i === 5 ? 0 : 0xff)),
    Uint8Array.from({ length: 256 }, (_, i) => (i === 0 ? 0 : 0x5a)),
  ]
  for (const mechanism of [plain(CKM.CKM_RSA_PKCS), oaep]) {
    const codes = new Set<string>()
    for (const encoded of encodings) {
      const ciphertext = await underModulus(encoded)
      await done(t, p11.C_DecryptInit(session, mechanism, privateKey))
      codes.add(`decrypt ${await code(p11.C_Decrypt(session, ciphertext, ROOM))}`)
      codes.add(`unwrap ${await code(p11.C_UnwrapKey(session, mechanism, privateKey, ciphertext, AES))}`)
    }
    t.deepEqual([...codes].sort(), ['decrypt CKR_ENCRYPTED_DATA_INVALID', 'unwrap CKR_WRAPPED_KEY_INVALID'])
  }
  const wellPadded = Uint8Array.from({ length: 256 }, (_, i) => (i === 1 ? 2 : i === 0 || i === 250 ? 0 : 0xff))
  const noKey = p11.C_UnwrapKey(session, plain(CKM.CKM_RSA_PKCS), privateKey, await underModulus(wellPadded), AES)
  t.is(await code(noKey), 'CKR_WRAPPED_KEY_INVALID', 'a good padding around no key tells nothing either')
})

test('a program that can receive IVs cannot choose its own, and gets a new IV each time', async (t) => {
  const { p11, session } = await program(t)
  const key = await generateAes(t, p11, session)
  const asking = (iv: Uint8Array) =>
    ({ ...GCM, parameter: { ...GCM.parameter, iv }, returnsParameter: true }) as CallMechanism
  t.is(await code(p11.C_EncryptInit(session, asking(IV), key)), 'CKR_MECHANISM_PARAM_INVALID')
  const ivs = new Set<string>()
  for (let i = 0; i < 50; i++) {
    await done(t, p11.C_EncryptInit(session, asking(new Uint8Array(12)), key))
    const sealed = await done(t, p11.C_Encrypt(session, text('m'), ROOM))
    if (typeof sealed === 'object' && 'iv' in sealed) ivs.add(Buffer.from(sealed.iv).toString('hex'))
  }
  t.is(ivs.size, 50)
})

test('handles from another program, from another user or from before a logout are invalid', async (t) => {
  const { openConnection } = newCluster()
  const open = async (pin: Uint8Array) => {
    const p11 = openConnection()
    await done(t, p11.C_Initialize())
    const session = await done(t, p11.C_OpenSession(SLOT, READ_WRITE))
    await done(t, p11.C_Login(session, CKU.CKU_USER, pin))
    return { p11, session }
  }
  const [mine, sibling, stranger] = [await open(PIN), await open(PIN), await open(text('user2:password2'))]
  const { privateKey } = await generateEc(t, mine.p11, mine.session)
  const sign = ({ p11, session }: typeof mine, key: number) => code(p11.C_SignInit(session, plain(CKM.CKM_ECDSA), key))
  for (const other of [sibling, stranger]) {
    for (let guess = privateKey - 20; guess < privateKey + 20; guess++) {
      t.is(await sign(other, guess), 'CKR_KEY_HANDLE_INVALID')
    }
  }
  await done(t, stranger.p11.C_FindObjectsInit(stranger.session, [{ type: CKA.CKA_CLASS, value: CKO.CKO_PRIVATE_KEY }]))
  t.deepEqual(await done(t, stranger.p11.C_FindObjects(stranger.session, 10)), [])
  await done(t, mine.p11.C_SignInit(mine.session, plain(CKM.CKM_ECDSA), privateKey))
  await done(t, mine.p11.C_Logout(mine.session))
  const late = await mine.p11.C_Sign(mine.session, text('m'), ROOM)
  t.true(E.isLeft(late) && late.left._tag === 'CKR_OPERATION_NOT_INITIALIZED')
  await done(t, mine.p11.C_Login(mine.session, CKU.CKU_USER, PIN))
  t.is(await sign(mine, privateKey), 'CKR_KEY_HANDLE_INVALID')
})
