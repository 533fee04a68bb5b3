import { fc, testProp } from '@fast-check/ava'
import type { HsmId } from '@hsmlab/domain'
import type { AuditRecord } from '@hsmlab/domain/hsm'
import { shareStrings } from '../../src/records/share-strings.ts'
import { packRecords } from '../../src/report/packed-records.ts'

const count = fc.oneof(fc.constant(0), fc.maxSafeNat())
const name = fc.constantFrom('', 'alice', 'bob')
const ALWAYS = { version: 1, rebootCounter: 1, responseText: 'ok', logType: 'MGMT_KEY_DETAILS_LOG' } as const
const record = fc
  .record(
    {
      hsmId: fc.constantFrom('hsm-aaaaaaaaaaa' as HsmId, 'hsm-bbbbbbbbbbb' as HsmId),
      opcode: fc.constantFrom('CN_LOGIN' as const, 'CN_DESTROY_OBJECT' as const),
      sequence: count,
      timeMicros: count,
      session: count,
      responseCode: fc.nat(1),
      userName: name,
      keyHandle: count,
      publicKeyHandle: count,
    },
    { requiredKeys: ['hsmId', 'opcode', 'sequence', 'timeMicros', 'session', 'responseCode'] },
  )
  .map((members): AuditRecord => ({ ...ALWAYS, ...members }))
const user = fc.option(name, { nil: undefined })

testProp(
  'packed records are equal to the originals, in every iteration',
  [fc.array(fc.tuple(record, user, user), { size: 'medium' })],
  (t, rows) => {
    const records = rows.map(([each, by, about]) => ({ record: each, by, about }))
    const packed = packRecords(records)
    t.deepEqual([[...packed], [...packed]], [records, records])
  },
)

testProp(
  'sharing strings changes no record, also in a broken chain',
  [fc.array(fc.tuple(record, name, name))],
  (t, rows) => {
    const chained = rows.map(([each, previousHash, hash]) => ({ record: each, previousHash, hash }))
    t.deepEqual(chained.map(shareStrings()), chained)
  },
)
