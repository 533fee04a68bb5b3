import test, { type ExecutionContext } from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { ecParams, ed25519Params, mechanismFacts } from '@hsmlab/crypto'
import { CKA, CKD, CKG, CKK, CKM, CKO, CKZ, nameOf, reasonOf, type Rejection } from '@hsmlab/pkcs11'
import type { Reply } from '../src/call-result.ts'
import type { Attribute } from '../src/attribute.ts'
import type { CallMechanism } from '../src/call-mechanism.ts'
import { IDENTITY } from '../src/keys/object-kind.ts'
import {
  attribute,
  done,
  generateAes,
  generateEc,
  generateRsa,
  generateSecret,
  plain,
  program,
  ROOM,
} from './support/program.ts'

/** Tries every mechanism, key, parameter and attribute in every call. Each refusal must give a reason. */

type Program = Awaited<ReturnType<typeof program>>

/** Collects the refusals whose reason is inadequate. `names` maps a return value to the text that its reason must contain. */
const inspector = () => {
  const faults = new Set<string>()
  const codes = new Set<string>()
  const inspect = async (reply: Reply<unknown>, names: Readonly<Record<string, string | undefined>> = {}) => {
    const answer = await reply
    if (E.isRight(answer)) return undefined
    const { _tag, message } = answer.left
    const reason = reasonOf(answer.left)
    codes.add(_tag)
    const isBare = message.split(' ').length < 3 || /CKR_|undefined|NaN|\[object|\n/.test(reason)
    if (isBare || !reason.includes(names[_tag] ?? '')) faults.add(`${_tag}: ${reason}`)
    return answer.left
  }
  return { inspect, faults, codes }
}

/** Some mechanisms have two names. */
const mechanismName = (type: number): string => mechanismFacts(type)?.name ?? nameOf(CKM, type)

const bytes = (length: number): Uint8Array => new Uint8Array(length).fill(7)
const SHA256 = { hash: CKM.CKM_SHA256, mgf: CKG.CKG_MGF1_SHA256 }
const OAEP = { ...SHA256, source: CKZ.CKZ_DATA_SPECIFIED, sourceData: bytes(0) }
const GCM = { _tag: 'gcm', iv: bytes(12), aad: bytes(0), tagBits: 128 } as const
const ECDH = { _tag: 'ecdh', kdf: CKD.CKD_NULL, sharedData: bytes(0), publicData: bytes(65) } as const

/** A valid parameter of each kind, and one for each validation error. */
const PARAMETERS: ReadonlyArray<CallMechanism['parameter']> = [
  { _tag: 'none' },
  { _tag: 'other', fields: [1] },
  ...[3, 8, 16].map((length) => ({ _tag: 'iv', iv: bytes(length) }) as const),
  ...[{}, { saltLength: 9999 }, { mgf: 99 }].map(
    (more) => ({ _tag: 'pss', ...SHA256, saltLength: 32, ...more }) as const,
  ),
  ...[{}, { mgf: CKG.CKG_MGF1_SHA1 }, { source: 9 }].map((more) => ({ _tag: 'oaep', ...OAEP, ...more }) as const),
  ...[{}, { tagBits: 7 }, { iv: bytes(0) }, { iv: new Uint8Array(12) }, { aad: bytes(20_000) }].map((more) => ({
    ...GCM,
    ...more,
  })),
  ...[0, 1, 32].map((counterBits) => ({ _tag: 'ctr', counterBits, counterBlock: bytes(16) }) as const),
  ...[256, 7].map((aesKeyBits) => ({ _tag: 'rsa-aes-wrap', aesKeyBits, ...OAEP }) as const),
  ...[{}, { kdf: 99 }, { kdf: CKD.CKD_SHA256_KDF }].map((more) => ({ ...ECDH, ...more })),
  ...[0, 1].map((length) => ({ _tag: 'eddsa', prehash: true, context: bytes(length) }) as const),
  ...[[], [{ _tag: 'counter', widthBits: 7, littleEndian: false }] as const].map(
    (fields) => ({ _tag: 'counter-kdf', prf: CKM.CKM_AES_CMAC, fields }) as const,
  ),
]

const flags = (...names: ReadonlyArray<keyof typeof CKA>) => names.map((name) => attribute(name, true))
const AES = [attribute('CKA_CLASS', CKO.CKO_SECRET_KEY), attribute('CKA_KEY_TYPE', CKK.CKK_AES)]
const DERIVED = [...AES, attribute('CKA_VALUE_LEN', 32)]

const keysOf = async (t: ExecutionContext, { p11, session }: Program) => {
  const ec = await generateEc(t, p11, session, 'secp384r1', flags('CKA_DERIVE'))
  const rsa = await generateRsa(t, p11, session, flags('CKA_WRAP', 'CKA_UNWRAP'))
  const aes = await generateAes(t, p11, session, 32, flags('CKA_WRAP', 'CKA_UNWRAP', 'CKA_DERIVE', 'CKA_EXTRACTABLE'))
  const useless = await generateAes(t, p11, session, 16, [
    attribute('CKA_SIGN', false),
    attribute('CKA_EXTRACTABLE', false),
  ])
  return {
    aes,
    useless,
    all: [
      ec.publicKey,
      ec.privateKey,
      rsa.publicKey,
      rsa.privateKey,
      aes,
      useless,
      await generateSecret(t, p11, session),
      99,
    ],
  }
}

for (const mode of ['FIPS', 'NON_FIPS'] as const) {
  test(`in ${mode} mode, every refusal of a mechanism, key, parameter or input gives a reason`, async (t) => {
    const at = await program(t, {}, { mode })
    const { p11, session } = at
    const keys = await keysOf(t, at)
    const { inspect, faults, codes } = inspector()
    const attempt = async (mechanism: CallMechanism, key: number): Promise<void> => {
      const name = mechanismName(mechanism.type)
      const names = {
        CKR_MECHANISM_INVALID: name,
        CKR_KEY_TYPE_INCONSISTENT: name,
        CKR_KEY_FUNCTION_NOT_PERMITTED: 'CKA_',
      }
      for (const kind of ['Sign', 'Verify', 'Encrypt', 'Decrypt'] as const) {
        for (const input of [bytes(0), bytes(33), bytes(256), bytes(17_000)]) {
          if (await inspect(p11[`C_${kind}Init`](session, mechanism, key), names)) break
          await inspect(
            kind === 'Verify' ? p11.C_Verify(session, input, input) : p11[`C_${kind}`](session, input, 2 * ROOM),
            names,
          )
        }
      }
      for (const payload of [keys.aes, keys.useless])
        await inspect(p11.C_WrapKey(session, mechanism, key, payload, ROOM), {
          ...names,
          CKR_KEY_UNEXTRACTABLE: 'CKA_EXTRACTABLE',
        })
      for (const wrapped of [bytes(5), bytes(40)])
        await inspect(p11.C_UnwrapKey(session, mechanism, key, wrapped, AES), names)
      await inspect(p11.C_DeriveKey(session, mechanism, key, DERIVED), names)
    }
    for (const type of new Set<number>([...Object.values(CKM), 0x7777])) {
      const facts = mechanismFacts(type)
      const names = { CKR_MECHANISM_INVALID: mechanismName(type), CKR_TEMPLATE_INCOMPLETE: 'CKA_' }
      await inspect(p11.C_GenerateKey(session, plain(type), []), names)
      await inspect(p11.C_GenerateKeyPair(session, plain(type), [], []), names)
      if (!(await inspect(p11.C_DigestInit(session, plain(type)), names))) await p11.C_DigestInit(session, undefined)
      const parameters = PARAMETERS.filter(
        ({ _tag }) => _tag === 'none' || (facts !== undefined && ['other', facts.parameter].includes(_tag)),
      )
      for (const key of facts === undefined ? [keys.aes] : keys.all) {
        for (const parameter of parameters) await attempt({ type, parameter }, key)
      }
    }
    t.deepEqual([...faults], [])
    t.true(codes.size >= 18, [...codes].join(' '))
  })
}

const CURVES: Readonly<Record<string, Uint8Array>> = { ec: ecParams('secp256r1'), ed25519: ed25519Params() }

test('every refusal of an attribute in a template names the attribute', async (t) => {
  const at = await program(
    t,
    { certificateStorage: true, copyObject: true, acceptNotPrivate: false },
    { mode: 'NON_FIPS' },
  )
  const { p11, session } = at
  const { aes } = await keysOf(t, at)
  const wrap = plain(CKM.CKM_CLOUDHSM_AES_KEY_WRAP_ZERO_PAD)
  const wrapped = (await done(t, p11.C_WrapKey(session, wrap, aes, aes, ROOM))) as Uint8Array
  const kdf: CallMechanism = {
    type: CKM.CKM_SP800_108_COUNTER_KDF,
    parameter: {
      _tag: 'counter-kdf',
      prf: CKM.CKM_AES_CMAC,
      fields: [{ _tag: 'counter', widthBits: 32, littleEndian: false }],
    },
  }
  const kinds = Object.entries(IDENTITY).map(([kind, { CKA_CLASS, CKA_KEY_TYPE }]) => {
    const curve = CURVES[kind.split('-')[0] ?? '']
    return { identity: [attribute('CKA_CLASS', CKO[CKA_CLASS]), attribute('CKA_KEY_TYPE', CKK[CKA_KEY_TYPE])], curve }
  })
  const calls: ReadonlyArray<(more: ReadonlyArray<Attribute>) => Reply<unknown>> = [
    ...[CKM.CKM_AES_KEY_GEN, CKM.CKM_DES3_KEY_GEN, CKM.CKM_GENERIC_SECRET_KEY_GEN].map(
      (type) => (more: ReadonlyArray<Attribute>) => p11.C_GenerateKey(session, plain(type), more),
    ),
    ...[CKM.CKM_RSA_PKCS_KEY_PAIR_GEN, CKM.CKM_EC_KEY_PAIR_GEN, CKM.CKM_CLOUDHSM_ML_DSA_KEY_PAIR_GEN].map(
      (type) => (more: ReadonlyArray<Attribute>) => p11.C_GenerateKeyPair(session, plain(type), more, []),
    ),
    ...kinds.flatMap(({ identity, curve }) => [
      (more: ReadonlyArray<Attribute>) =>
        p11.C_CreateObject(session, [...identity, ...more, ...(curve ? [attribute('CKA_EC_PARAMS', curve)] : [])]),
      (more: ReadonlyArray<Attribute>) => p11.C_UnwrapKey(session, wrap, aes, wrapped, [...identity, ...more]),
      (more: ReadonlyArray<Attribute>) => p11.C_DeriveKey(session, kdf, aes, [...identity, ...more]),
    ]),
    (more) => p11.C_CreateObject(session, [attribute('CKA_CLASS', CKO.CKO_CERTIFICATE), ...more]),
    (more) => p11.C_CopyObject(session, aes, more),
  ]
  const { inspect, faults, codes } = inspector()
  for (const call of calls) {
    const without = await inspect(call([]), { CKR_TEMPLATE_INCOMPLETE: 'CKA_' })
    for (const type of new Set<number>([...Object.values(CKA), 0x7777])) {
      for (const value of [true, false, 5, bytes(200), { _tag: 'missing' } as const]) {
        const refusal = await inspect(call([{ type, value }]))
        const isOwn =
          refusal !== undefined && refusal._tag !== 'CKR_TEMPLATE_INCOMPLETE' && refusal.message !== without?.message
        if (isOwn && !/CKA_|0x[0-9a-f]{8}|^The (value|HSM makes)/.test(refusal.message))
          faults.add(`${nameOf(CKA, type)}: ${refusal.message}`)
      }
    }
  }
  t.deepEqual([...faults], [])
  t.true(codes.size >= 5, [...codes].join(' '))
})

const refusalOf = async (reply: Reply<unknown>): Promise<Rejection | undefined> => {
  const answer = await reply
  return E.isLeft(answer) ? answer.left : undefined
}

test('a refusal specific to FIPS mode mentions the mode and the option for non-FIPS mode', async (t) => {
  const [fips, other] = [await program(t), await program(t, {}, { mode: 'NON_FIPS' })]
  const outcomes = async (at: Program) => {
    const { p11, session } = at
    const { all } = await keysOf(t, at)
    const found: Array<Rejection | undefined> = []
    for (const type of new Set<number>(Object.values(CKM).filter((each) => mechanismFacts(each) !== undefined))) {
      found.push(await refusalOf(p11.C_GenerateKey(session, plain(type), [])))
      for (const key of all) {
        for (const kind of ['Sign', 'Verify', 'Encrypt', 'Decrypt'] as const) {
          found.push(await refusalOf(p11[`C_${kind}Init`](session, plain(type), key)))
          await p11[`C_${kind}Init`](session, undefined, 0)
        }
      }
    }
    return found
  }
  const allowed = await outcomes(other)
  const reasons = (await outcomes(fips)).flatMap((refusal, i) =>
    refusal && allowed[i] === undefined ? reasonOf(refusal) : [],
  )
  t.true(reasons.length >= 5)
  for (const reason of reasons) t.regex(reason, /FIPS mode.*(--mode NON_FIPS|--enable-ecdsa-with-weak-hash-function)/)
})
