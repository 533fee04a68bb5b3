import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import test from 'ava'
import { CKA, CKD, CKK, CKM, CKP, CKR } from '@hsmlab/pkcs11'
import { ATTRIBUTES_OF_NUMBERS } from '@hsmlab/pkcs11-server'
import { native } from './support/native.ts'

test("the header's constants match PKCS#11", (t) => {
  const tables: Readonly<Record<string, number>> = { ...CKA, ...CKM, ...CKR }
  const defined = readFileSync(join(native, 'pkcs11.h'), 'utf8').matchAll(/^#define (CK[AMR]_\w+) (0x[0-9a-f]+)UL$/gm)
  const constants = [...defined].map(([, name = '', value = '']) => [name, Number(value)] as const)
  t.true(constants.length > 30)
  for (const [name, value] of constants) t.is(tables[name], value, name)
})

test('the module knows each attribute whose value is a number', (t) => {
  const listed = readFileSync(join(native, 'pkcs11.h'), 'utf8').matchAll(/^ {2}F\((CKA_\w+), (0x[0-9a-f]+)UL\)/gm)
  t.deepEqual(
    Object.fromEntries([...listed].map(([, name = '', value = '']) => [name, Number(value)])),
    Object.fromEntries([...ATTRIBUTES_OF_NUMBERS, 'CKA_ALLOWED_MECHANISMS' as const].map((name) => [name, CKA[name]])),
  )
})

test("the vendor header defines CloudHSM's own constants", (t) => {
  const own = Object.entries({ ...CKA, ...CKD, ...CKK, ...CKM, ...CKP }).filter(([name]) => name.includes('_CLOUDHSM_'))
  const text = readFileSync(join(native, 'include/pkcs11/cloudhsm_pkcs11_vendor_defs.h'), 'utf8')
  const defined = [...text.matchAll(/^#define (CK\w_CLOUDHSM_\w+) (0x[0-9a-f]+)UL$/gm)]
  t.deepEqual(
    Object.fromEntries(defined.map(([, name = '', value = '']) => [name, Number(value)])),
    Object.fromEntries(own),
  )
})
