import { createHash } from 'node:crypto'
import test from 'ava'
import { CKA, CKC, CKO, type CkaName, CKU } from '@hsmlab/pkcs11'
import type { Attribute } from '../src/attribute.ts'
import {
  attribute,
  code,
  done,
  generateAes,
  generateEc,
  newCluster,
  PIN,
  program,
  READ_ONLY,
  READ_WRITE,
  SLOT,
  text,
  valuesOf,
} from './support/program.ts'

const CERTIFICATE: ReadonlyArray<Attribute> = [
  attribute('CKA_CLASS', CKO.CKO_CERTIFICATE),
  attribute('CKA_CERTIFICATE_TYPE', CKC.CKC_X_509),
  attribute('CKA_TOKEN', true),
  attribute('CKA_SUBJECT', text('subject')),
  attribute('CKA_VALUE', text('a certificate')),
  attribute('CKA_ID', text('id')),
]

const storing = { certificateStorage: true }

test('certificates are unavailable without certificate storage', async (t) => {
  const { p11, session } = await program(t)
  t.is(await code(p11.C_CreateObject(session, CERTIFICATE)), 'CKR_FUNCTION_FAILED')
  t.is(await code(p11.C_SetAttributeValue(session, 1, [])), 'CKR_FUNCTION_NOT_SUPPORTED')
})

test('a certificate can be stored, found, read and relabelled, but its value cannot change', async (t) => {
  const running = await program(t, storing)
  const { p11, session } = running
  const certificate = await done(t, p11.C_CreateObject(session, CERTIFICATE))
  await generateEc(t, p11, session)
  for (const template of [
    CERTIFICATE,
    [attribute('CKA_CERTIFICATE_TYPE', CKC.CKC_X_509)],
    [attribute('CKA_CERTIFICATE_CATEGORY', 0)],
    [attribute('CKA_VALUE', text('a certificate'))],
  ]) {
    await done(t, p11.C_FindObjectsInit(session, template))
    t.deepEqual(await done(t, p11.C_FindObjects(session, 10)), [certificate])
    await done(t, p11.C_FindObjectsFinal(session))
  }
  const change = (...template: ReadonlyArray<Attribute>) =>
    code(p11.C_SetAttributeValue(session, certificate, template))
  t.is(await change(attribute('CKA_LABEL', text('new'))), 'CKR_OK')
  t.is(await change(attribute('CKA_VALUE', text('new'))), 'CKR_ATTRIBUTE_READ_ONLY')
  t.is(await change(attribute('CKA_ENCRYPT', true)), 'CKR_TEMPLATE_INCONSISTENT')
  const names: ReadonlyArray<CkaName> = [
    'CKA_VALUE',
    'CKA_LABEL',
    'CKA_ID',
    'CKA_PRIVATE',
    'CKA_COPYABLE',
    'CKA_ISSUER',
  ]
  t.deepEqual(await valuesOf(t, running, certificate, names), [
    text('a certificate'),
    text('new'),
    text('id'),
    false,
    false,
    new Uint8Array(0),
  ])
  const [checkValue] = await valuesOf(t, running, certificate, ['CKA_CHECK_VALUE'])
  t.deepEqual(checkValue, new Uint8Array(createHash('sha1').update('a certificate').digest().subarray(0, 3)))
  t.is(await code(p11.C_DestroyObject(session, certificate)), 'CKR_OK')
  t.is(await code(p11.C_GetAttributeValue(session, certificate, [])), 'CKR_OBJECT_HANDLE_INVALID')
})

test('a certificate has CloudHSM’s attributes and no others', async (t) => {
  const { p11, session } = await program(t, { ...storing, acceptNotPrivate: false })
  const create = (name: CkaName, value: Attribute['value']) =>
    code(p11.C_CreateObject(session, [...CERTIFICATE.filter(({ type }) => type !== CKA[name]), attribute(name, value)]))
  t.is(await create('CKA_TOKEN', false), 'CKR_ATTRIBUTE_VALUE_INVALID')
  t.is(await create('CKA_PRIVATE', true), 'CKR_ATTRIBUTE_VALUE_INVALID')
  t.is(await create('CKA_TRUSTED', true), 'CKR_ATTRIBUTE_VALUE_INVALID')
  t.is(await create('CKA_CERTIFICATE_TYPE', CKC.CKC_WTLS), 'CKR_TEMPLATE_INCONSISTENT')
  t.is(await create('CKA_URL', text('url')), 'CKR_TEMPLATE_INCONSISTENT')
  t.is(await create('CKA_CHECK_VALUE', text('abc')), 'CKR_ATTRIBUTE_READ_ONLY')
  t.is(await create('CKA_ISSUER', text('issuer')), 'CKR_OK')
  const without = CERTIFICATE.filter(({ type }) => type !== CKA.CKA_SUBJECT)
  t.is(await code(p11.C_CreateObject(session, without)), 'CKR_TEMPLATE_INCOMPLETE')
})

test('certificates are visible without a login, and cannot be used as keys', async (t) => {
  const running = await program(t, storing)
  const { p11, session } = running
  const certificate = await done(t, p11.C_CreateObject(session, CERTIFICATE))
  const readOnly = await done(t, p11.C_OpenSession(SLOT, READ_ONLY))
  t.is(await code(p11.C_CreateObject(readOnly, CERTIFICATE)), 'CKR_SESSION_READ_ONLY')
  t.is(
    await code(p11.C_SignInit(session, { type: 0x1041, parameter: { _tag: 'none' } }, certificate)),
    'CKR_KEY_HANDLE_INVALID',
  )
  await done(t, p11.C_Logout(session))
  t.deepEqual(await valuesOf(t, running, certificate, ['CKA_SUBJECT']), [text('subject')])
})

test('with copyObject, a session key can be copied to a token key', async (t) => {
  const { openConnection } = newCluster({ copyObject: true })
  const p11 = openConnection()
  await done(t, p11.C_Initialize())
  const first = await done(t, p11.C_OpenSession(SLOT, READ_WRITE))
  await done(t, p11.C_Login(first, CKU.CKU_USER, PIN))
  const second = await done(t, p11.C_OpenSession(SLOT, READ_WRITE))
  const { privateKey } = await generateEc(t, p11, first, 'secp256r1', [])
  const keep = [attribute('CKA_TOKEN', true), attribute('CKA_ID', text('alias'))]
  const copy = await done(t, p11.C_CopyObject(first, privateKey, keep))
  const sessionCopy = await done(t, p11.C_CopyObject(first, privateKey, []))
  await done(t, p11.C_CloseSession(first))
  t.is(await code(p11.C_GetAttributeValue(second, privateKey, [])), 'CKR_OBJECT_HANDLE_INVALID')
  t.is(await code(p11.C_GetAttributeValue(second, sessionCopy, [])), 'CKR_OBJECT_HANDLE_INVALID')
  const names: ReadonlyArray<CkaName> = ['CKA_ID', 'CKA_SIGN', 'CKA_LOCAL', 'CKA_TOKEN']
  t.deepEqual(await valuesOf(t, { p11, session: second }, copy, names), [text('alias'), true, true, true])
})

test('by default, objects cannot be copied and keys cannot be changed, as on CloudHSM', async (t) => {
  for (const settings of [{}, storing]) {
    const { p11, session } = await program(t, settings)
    const key = await generateAes(t, p11, session)
    t.is(await code(p11.C_CopyObject(session, key, [])), 'CKR_FUNCTION_NOT_SUPPORTED')
    t.is(await code(p11.C_SetAttributeValue(session, key, [])), 'CKR_FUNCTION_NOT_SUPPORTED')
  }
})

test('copyObject also allows changing keys, which Java’s key store needs for aliases', async (t) => {
  const running = await program(t, { copyObject: true })
  const { p11, session } = running
  const key = await generateAes(t, p11, session)
  const change = (...template: ReadonlyArray<Attribute>) => code(p11.C_SetAttributeValue(session, key, template))
  t.is(await change(attribute('CKA_ID', text('alias')), attribute('CKA_EXTRACTABLE', false)), 'CKR_OK')
  t.is(await change(attribute('CKA_EXTRACTABLE', true)), 'CKR_ATTRIBUTE_READ_ONLY')
  t.is(await change(attribute('CKA_TOKEN', false)), 'CKR_ATTRIBUTE_READ_ONLY')
  t.deepEqual(await valuesOf(t, running, key, ['CKA_ID', 'CKA_EXTRACTABLE']), [text('alias'), false])
})
