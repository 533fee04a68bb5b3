import test from 'ava'
import { CKA, CKC, CKD, CKF, CKG, CKK, CKM, CKO, CKP, CKR, CKS, CKU, CKZ, nameOf } from '../src/index.ts'

const TABLES = { CKA, CKC, CKD, CKF, CKG, CKK, CKM, CKO, CKP, CKR, CKS, CKU, CKZ }

/** Aliases that PKCS#11 itself defines. Flags are omitted, because their meaning depends on the structure. */
const SAME: Readonly<Record<string, ReadonlyArray<string>>> = {
  CKA: ['CKA_EC_PARAMS'],
  CKK: ['CKK_EC'],
  CKM: [
    'CKM_CAST128_KEY_GEN',
    'CKM_CAST128_ECB',
    'CKM_CAST128_CBC',
    'CKM_CAST128_MAC',
    'CKM_CAST128_MAC_GENERAL',
    'CKM_CAST128_CBC_PAD',
    'CKM_PBE_MD5_CAST128_CBC',
    'CKM_PBE_SHA1_CAST128_CBC',
    'CKM_EC_KEY_PAIR_GEN',
  ],
}

for (const [prefix, table] of Object.entries(TABLES)) {
  test(`every ${prefix} constant has that prefix and fits in 32 bits`, (t) => {
    for (const [name, value] of Object.entries(table)) {
      t.true(name.startsWith(`${prefix}_`), name)
      t.true(Number.isInteger(value) && value >= 0 && value <= 0xffff_ffff, name)
    }
  })

  if (prefix !== 'CKF') {
    test(`every ${prefix} value has one name, except for aliases that PKCS#11 defines`, (t) => {
      const seen = new Set<number>()
      const again = Object.entries(table).flatMap(([name, value]) => {
        const known = seen.has(value)
        seen.add(value)
        return known ? [name] : []
      })
      t.deepEqual(again, SAME[prefix] ?? [])
    })
  }
}

test('the constants that hsmlab depends on match pkcs11t.h of PKCS#11 v2.40', (t) => {
  t.is(CKM.CKM_ECDSA_SHA256, 0x1044)
  t.is(CKM.CKM_RSA_PKCS_PSS, 0x0d)
  t.is(CKM.CKM_AES_GCM, 0x1087)
  t.is(CKM.CKM_SHA256_HMAC, 0x251)
  t.is(CKA.CKA_EC_POINT, 0x181)
  t.is(CKA.CKA_WRAP_WITH_TRUSTED, 0x210)
  t.is(CKR.CKR_ACTION_PROHIBITED, 0x1b)
  t.is(CKR.CKR_PUBLIC_KEY_INVALID, 0x1b9)
  t.is(CKR.CKR_FUNCTION_REJECTED, 0x200)
  t.is(CKK.CKK_AES, 0x1f)
})

test('nameOf returns the first name of a value, or the number if it has no name', (t) => {
  t.is(nameOf(CKR, 0x30), 'CKR_DEVICE_ERROR')
  t.is(nameOf(CKK, 0x3), 'CKK_ECDSA')
  t.is(nameOf(CKM, 0x8000_1087), 'CKM_CLOUDHSM_AES_GCM')
  t.is(nameOf(CKM, 0x8000_0002), '0x80000002')
})
