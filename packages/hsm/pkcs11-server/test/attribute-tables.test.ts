import { generateKeyPairSync, type KeyObject } from 'node:crypto'
import test, { type ExecutionContext } from 'ava'
import { ecParams, ecPointAttribute, ed25519Params } from '@hsmlab/crypto'
import { CKA, CKK, CKM, CKO, CKP, nameOf } from '@hsmlab/pkcs11'
import type { Attribute } from '../src/attribute.ts'
import type { CallMechanism } from '../src/call-mechanism.ts'
import type { AttributeValue } from '../src/index.ts'
import type { ObjectKind } from '../src/keys/object-kind.ts'
import { templateRules, type TemplateUse } from '../src/keys/template-rules.ts'
import { attribute, code, done, generateAes, plain, program, ROOM } from './support/program.ts'

/**
 * Every layer, including the HSM, must accept each attribute that AWS's tables allow in a template. The tests try each attribute
 * separately, with every value of its type.
 */
type Running = Awaited<ReturnType<typeof program>>
type Template = ReadonlyArray<Attribute>
/** Creates an object of one kind, with `more` added to its template. */
type Make = (more: Template) => Promise<string>

const bytes = (base64url: string | undefined): Uint8Array => new Uint8Array(Buffer.from(base64url ?? '', 'base64url'))
const as = (keyClass: number, keyType: number, ...more: Template): Template => [
  attribute('CKA_CLASS', keyClass),
  attribute('CKA_KEY_TYPE', keyType),
  ...more,
]
/** Later templates override earlier ones. */
const merged = (...templates: ReadonlyArray<Template>): Template => [
  ...new Map(templates.flat().map((each) => [each.type, each])).values(),
]

const INNER: AttributeValue = { _tag: 'template', attributes: [attribute('CKA_ENCRYPT', true)] }
const TEXTS: ReadonlyArray<number> = [CKA.CKA_LABEL, CKA.CKA_ID]
const TEMPLATES: ReadonlyArray<number> = [CKA.CKA_WRAP_TEMPLATE, CKA.CKA_UNWRAP_TEMPLATE]
const NUMBERS: ReadonlyArray<number> = [
  CKA.CKA_CLASS,
  CKA.CKA_KEY_TYPE,
  CKA.CKA_MODULUS_BITS,
  CKA.CKA_PUBLIC_EXPONENT,
  CKA.CKA_CLOUDHSM_PARAMETER_SET,
]

const valuesFor = (type: number): ReadonlyArray<AttributeValue> => {
  if (TEXTS.includes(type)) return [new Uint8Array(0), Uint8Array.of(1, 2, 3)]
  return TEMPLATES.includes(type) ? [INNER] : [true, false]
}

/** Lists the attributes that the table allows for this kind but that were refused. */
const refusedOf = async (use: TemplateUse, kind: ObjectKind, make: Make): Promise<ReadonlyArray<string>> => {
  const refused: string[] = []
  const plainly = await make([])
  if (plainly !== 'CKR_OK') refused.push(`${use} ${kind}: ${plainly}`)
  for (const [type, rule] of templateRules(use, kind) ?? []) {
    if (rule !== 'allowed' || NUMBERS.includes(type)) continue
    for (const value of valuesFor(type)) {
      const result = await make([{ type, value }])
      if (result !== 'CKR_OK') refused.push(`${use} ${kind} ${nameOf(CKA, type)} ${JSON.stringify(value)}: ${result}`)
    }
  }
  return refused
}

const jwkOf = ({ privateKey }: Readonly<{ privateKey: KeyObject }>) => privateKey.export({ format: 'jwk' })

const importedKeys = (): Readonly<Partial<Record<ObjectKind, Template>>> => {
  const rsa = jwkOf(generateKeyPairSync('rsa', { modulusLength: 2048 }))
  const ec = jwkOf(generateKeyPairSync('ec', { namedCurve: 'P-256' }))
  const ed25519 = jwkOf(generateKeyPairSync('ed25519'))
  const modulus = [attribute('CKA_MODULUS', bytes(rsa.n)), attribute('CKA_PUBLIC_EXPONENT', bytes(rsa.e))]
  const p256 = attribute('CKA_EC_PARAMS', ecParams('secp256r1'))
  const edwards = attribute('CKA_EC_PARAMS', ed25519Params())
  const point = ecPointAttribute(Uint8Array.of(4, ...bytes(ec.x), ...bytes(ec.y)))
  const value = (of: Uint8Array) => attribute('CKA_VALUE', of)
  const d = attribute('CKA_PRIVATE_EXPONENT', bytes(rsa.d))
  return {
    'rsa-public': as(CKO.CKO_PUBLIC_KEY, CKK.CKK_RSA, ...modulus),
    'rsa-private': as(CKO.CKO_PRIVATE_KEY, CKK.CKK_RSA, ...modulus, d),
    'ec-public': as(CKO.CKO_PUBLIC_KEY, CKK.CKK_EC, p256, attribute('CKA_EC_POINT', point)),
    'ec-private': as(CKO.CKO_PRIVATE_KEY, CKK.CKK_EC, p256, value(bytes(ec.d))),
    'ed25519-public': as(CKO.CKO_PUBLIC_KEY, CKK.CKK_EC, edwards, attribute('CKA_EC_POINT', bytes(ed25519.x))),
    'ed25519-private': as(CKO.CKO_PRIVATE_KEY, CKK.CKK_EC, edwards, value(bytes(ed25519.d))),
    aes: as(CKO.CKO_SECRET_KEY, CKK.CKK_AES, value(new Uint8Array(32).fill(7))),
    des3: as(CKO.CKO_SECRET_KEY, CKK.CKK_DES3, value(Uint8Array.from({ length: 24 }, (_, i) => 2 * i))),
    generic: as(CKO.CKO_SECRET_KEY, CKK.CKK_GENERIC_SECRET, value(new Uint8Array(32).fill(7))),
  }
}

const kindsOf = (created: Readonly<Partial<Record<ObjectKind, Template>>>) =>
  Object.entries(created) as ReadonlyArray<readonly [ObjectKind, Template]>

const start = (t: ExecutionContext): Promise<Running> => program(t, {}, { mode: 'NON_FIPS' })

test('C_CreateObject accepts every attribute that its table allows', async (t) => {
  const { p11, session } = await start(t)
  for (const [kind, template] of kindsOf(importedKeys())) {
    t.deepEqual(
      await refusedOf('create', kind, (more) => code(p11.C_CreateObject(session, merged(template, more)))),
      [],
    )
  }
})

const PAIRS: ReadonlyArray<readonly [name: string, mechanism: number, ofPublic: Template]> = [
  [
    'rsa',
    CKM.CKM_RSA_PKCS_KEY_PAIR_GEN,
    [attribute('CKA_MODULUS_BITS', 2048), attribute('CKA_PUBLIC_EXPONENT', Uint8Array.of(1, 0, 1))],
  ],
  ['ec', CKM.CKM_EC_KEY_PAIR_GEN, [attribute('CKA_EC_PARAMS', ecParams('secp256r1'))]],
  ['ed25519', CKM.CKM_EC_KEY_PAIR_GEN, [attribute('CKA_EC_PARAMS', ed25519Params())]],
  [
    'ml-dsa',
    CKM.CKM_CLOUDHSM_ML_DSA_KEY_PAIR_GEN,
    [attribute('CKA_CLOUDHSM_PARAMETER_SET', CKP.CKP_CLOUDHSM_ML_DSA_44)],
  ],
]

test('C_GenerateKeyPair accepts every attribute that its table allows', async (t) => {
  const { p11, session } = await start(t)
  for (const [name, mechanism, given] of PAIRS) {
    for (const half of ['public', 'private'] as const) {
      const make: Make = (more) => {
        // Both keys of a pair must have the same CKA_TOKEN.
        const place = more.filter(({ type }) => type === CKA.CKA_TOKEN)
        const ofPublic = merged(given, half === 'public' ? more : place)
        return code(p11.C_GenerateKeyPair(session, plain(mechanism), ofPublic, half === 'private' ? more : place))
      }
      t.deepEqual(await refusedOf('generate', `${name}-${half}` as ObjectKind, make), [])
    }
  }
})

test('C_GenerateKey accepts every attribute that its table allows', async (t) => {
  const { p11, session } = await start(t)
  const length = attribute('CKA_VALUE_LEN', 32)
  for (const [kind, mechanism, given] of [
    ['aes', CKM.CKM_AES_KEY_GEN, [length]],
    ['des3', CKM.CKM_DES3_KEY_GEN, []],
    ['generic', CKM.CKM_GENERIC_SECRET_KEY_GEN, [length]],
  ] as const) {
    const make: Make = (more) => code(p11.C_GenerateKey(session, plain(mechanism), merged(given, more)))
    t.deepEqual(await refusedOf('generate', kind, make), [])
  }
})

test('C_UnwrapKey accepts every attribute that its table allows', async (t) => {
  const { p11, session } = await start(t)
  const usage = [attribute('CKA_WRAP', true), attribute('CKA_UNWRAP', true)]
  const wrapping = await generateAes(t, p11, session, 32, usage)
  const padded = plain(CKM.CKM_CLOUDHSM_AES_KEY_WRAP_ZERO_PAD)
  for (const [kind, template] of kindsOf(importedKeys())) {
    if (templateRules('unwrap', kind) === undefined) continue
    const key = await done(t, p11.C_CreateObject(session, template))
    const wrapped = await done(t, p11.C_WrapKey(session, padded, wrapping, key, ROOM))
    const identity = template.slice(0, 2)
    const make: Make = (more) =>
      code(p11.C_UnwrapKey(session, padded, wrapping, wrapped as Uint8Array, merged(identity, more)))
    t.deepEqual(await refusedOf('unwrap', kind, make), [])
  }
})

test('C_DeriveKey accepts every attribute that its table allows', async (t) => {
  const { p11, session } = await start(t)
  const base = await generateAes(t, p11, session, 32, [attribute('CKA_DERIVE', true)])
  const fields = [{ _tag: 'counter', widthBits: 32, littleEndian: false }] as const
  const kdf: CallMechanism = {
    type: CKM.CKM_SP800_108_COUNTER_KDF,
    parameter: { _tag: 'counter-kdf', prf: CKM.CKM_SHA256_HMAC, fields },
  }
  const length = attribute('CKA_VALUE_LEN', 32)
  for (const [kind, given] of [
    ['aes', as(CKO.CKO_SECRET_KEY, CKK.CKK_AES, length)],
    ['des3', as(CKO.CKO_SECRET_KEY, CKK.CKK_DES3)],
    ['generic', as(CKO.CKO_SECRET_KEY, CKK.CKK_GENERIC_SECRET, length)],
  ] as const) {
    const make: Make = (more) => code(p11.C_DeriveKey(session, kdf, base, merged(given, more)))
    t.deepEqual(await refusedOf('derive', kind, make), [])
  }
})

test('a private key imported as non-sensitive keeps that attribute, but its value stays unreadable', async (t) => {
  const { p11, session } = await start(t)
  const template = importedKeys()['ec-private'] ?? []
  const key = await done(t, p11.C_CreateObject(session, [...template, attribute('CKA_SENSITIVE', false)]))
  const read = (type: number) => p11.C_GetAttributeValue(session, key, [{ type, room: ROOM }])
  t.like(await done(t, read(CKA.CKA_SENSITIVE)), { code: 'CKR_OK', attributes: [{ value: false }] })
  t.like(await done(t, read(CKA.CKA_VALUE)), { code: 'CKR_ATTRIBUTE_SENSITIVE' })
})
