import test from 'ava'
import type { HsmId } from '@hsmlab/domain'
import type { ChainedAuditRecord } from '@hsmlab/domain/hsm'
import { byTime } from '../../src/records/by-time.ts'

const first = 'hsm-aaaaaaaaaaa' as HsmId
const second = 'hsm-bbbbbbbbbbb' as HsmId

const chained = (hsmId: HsmId, sequence: number, timeMicros: number): ChainedAuditRecord => ({
  record: {
    version: 1,
    hsmId,
    sequence,
    rebootCounter: 1,
    timeMicros,
    opcode: 'CN_LOGIN',
    session: 1,
    responseCode: 0,
    responseText: 'SUCCESS',
    logType: 'MGMT_USER_DETAILS_LOG',
    userName: 'alice',
    userType: 'CN_CRYPTO_USER',
  },
  previousHash: '',
  hash: '',
})

test('the records of an HSM stay in order when its clock goes back', (t) => {
  const mine = [chained(first, 0, 30), chained(first, 1, 10), chained(first, 2, 40)]
  const others = [chained(second, 0, 20), chained(second, 1, 35)]
  t.deepEqual(
    byTime([...mine, ...others]).map(({ record: { hsmId, sequence } }) => `${hsmId.charAt(4)}${sequence}`),
    ['b0', 'a0', 'a1', 'b1', 'a2'],
  )
})
