import test from 'ava'
import { sha256 } from '@noble/hashes/sha2.js'
import { type Base64, fromBase64, toBase64 } from '@hsmlab/base'
import { approvalRecord, approvalRecords, keyOfRecord } from '../../src/hsm/index.ts'
import type { Username } from '../../src/index.ts'

/** The token of an admin on three HSMs, as "User management with quorum authentication enabled" prints it. */
const ADMIN_TOKEN = {
  approvalData:
    'AAEAAwAAABgAAAAAAAAAAJ9eFkfcP3mNzJAlfK+OWbNhZG1pbgAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAABj5vbeAAAAAAAAAAAAAQADAAAAFQAAAAAAAAAAW/v5Euk83amq1fij0zyvD2FkbWluAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAGPm9t4AAAAAAAAAAAABAAMAAAAUAAAAAAAAAABDw2XDwfK4hB8a15Xh1E0nYWRtaW4AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAY+b23gAAAAAAAAAA' as Base64,
  token: '0l2LZkmAHZyAc1hPhyckOoVW33aGrgG77qmDHWQ3CJ8=' as Base64,
}

test("approval records have the same layout as in AWS's example token file", (t) => {
  const published = fromBase64(ADMIN_TOKEN.approvalData)
  const requester = 'admin' as Username
  const records = approvalRecords(published)
  t.is(records.length, 3)
  for (const [i, serial] of [0x18, 0x15, 0x14].entries()) {
    const nonce = records[i]?.slice(16, 32) ?? new Uint8Array(0)
    const created = approvalRecord({ service: 'user', serial, key: 0, nonce, requester, epochSeconds: 0x63e6f6de })
    t.deepEqual(Buffer.from(created), Buffer.from(records[i] ?? []))
  }
  t.is(toBase64(sha256(published)), ADMIN_TOKEN.token)
})

/** The token for a key on two HSMs, as "Key management and usage with quorum authentication enabled" prints it. */
const KEY_TOKEN = {
  approvalData:
    'AAIABQAAABkAAAAAAGgABi5CDa9x9VyyRIaFbkSrHgJjcnlwdG9fdXNlcgAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAABnPQBLAAAAAAAAAAAAAgAFAAAAGgAAAAAAaAAGQvd2qKY+GJj8gXo9lKuANGNyeXB0b191c2VyAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAGc9AEsAAAAAAAAAAA==' as Base64,
  token: '5GlgoWOlQU4fw4QIlbxkPGZVOVoDugFGuSKE/k67ncM=' as Base64,
}

test("approval records for a key have the same layout as in AWS's example token file", (t) => {
  const published = fromBase64(KEY_TOKEN.approvalData)
  const fields = {
    service: 'key-usage',
    key: 0x68_0006,
    requester: 'crypto_user' as Username,
    epochSeconds: 0x673d004b,
  } as const
  const records = approvalRecords(published).map((record, i) =>
    approvalRecord({ ...fields, serial: 0x19 + i, nonce: record.slice(16, 32) }),
  )
  t.deepEqual(Buffer.concat(records), Buffer.from(published))
  t.is(toBase64(sha256(published)), KEY_TOKEN.token)
})

test('an approval record identifies its key', (t) => {
  const created = approvalRecord({
    service: 'key-usage',
    serial: 1,
    key: 0x64_0007,
    nonce: new Uint8Array(16),
    requester: 'alice' as Username,
    epochSeconds: 1,
  })
  t.is(keyOfRecord(created), 0x64_0007)
  t.is(keyOfRecord(approvalRecords(fromBase64(ADMIN_TOKEN.approvalData))[1] ?? created), 0)
})

test('bytes of the wrong length are not approval data', (t) => {
  t.deepEqual(approvalRecords(new Uint8Array(245)), [])
  t.deepEqual(approvalRecords(new Uint8Array(0)), [])
})
