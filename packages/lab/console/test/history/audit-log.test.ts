import { generateKeyPairSync, sign } from 'node:crypto'
import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { toBase64, utf8Bytes } from '@hsmlab/base'
import type { HsmId } from '@hsmlab/domain'
import {
  type AuditHead,
  auditHeadStatement,
  type AuditRecord,
  chainAuditRecord,
  type ChainedAuditRecord,
  emptyAuditHead,
} from '@hsmlab/domain/hsm'
import type { SignedAuditHead } from '@hsmlab/protocol'
import type { Call } from '../../src/operator/http-calls.ts'
import { auditLog } from '../../src/history/audit-log.ts'

const [FIRST, SECOND] = ['hsm-aaaaaaaaaaa' as HsmId, 'hsm-bbbbbbbbbbb' as HsmId]
const { privateKey, publicKey } = generateKeyPairSync('ed25519')
const identityKey = toBase64(new Uint8Array(Buffer.from(publicKey.export({ format: 'jwk' }).x ?? '', 'base64url')))

const signed = (head: AuditHead): SignedAuditHead => {
  const signature = toBase64(new Uint8Array(sign(null, utf8Bytes(auditHeadStatement(head)), privateKey)))
  return { head, identityKey, signature }
}

/** The log of an HSM that recorded a login every `everyMicros`. Every tenth login was refused. */
const logOf = (hsmId: HsmId, length: number, everyMicros: number) => {
  const records: ChainedAuditRecord[] = []
  let head = emptyAuditHead(hsmId)
  for (let sequence = 0; sequence < length; sequence += 1) {
    const record: AuditRecord = {
      version: 1,
      hsmId,
      sequence,
      rebootCounter: 1,
      timeMicros: everyMicros * (sequence + 1),
      opcode: 'CN_LOGIN',
      session: 1,
      responseCode: sequence % 10 === 9 ? 163 : 0,
      responseText: 'SUCCESS',
      logType: 'MGMT_USER_DETAILS_LOG',
      userName: sequence % 2 === 0 ? 'user1' : 'user2',
    }
    const created = chainAuditRecord(head, record)
    records.push(created.chained)
    head = created.head
  }
  return { records, head: signed(head) }
}

const serving = (logs: ReadonlyArray<ReturnType<typeof logOf>>): Call =>
  (async (
    method: string,
    { hsmId, from = 0, to = Infinity }: { hsmId?: HsmId; from?: number; to?: number },
    receive?: (event: unknown) => void,
  ) => {
    if (method === 'auditHeads') return E.right({ heads: logs.map(({ head }) => head) })
    if (method === 'logs') return E.right({ logs: [] })
    const records = logs.flatMap((log) => log.records).filter(({ record }) => record.hsmId === hsmId)
    receive?.({ records: records.slice(from, to) })
    return E.right({})
  }) as unknown as Call

const NO_KEYS = { labelOf: () => '', namesOf: () => [] }
const query = { search: '', which: 'all', from: 0, count: 3, chosen: '' } as const
const times = ({ rows }: Readonly<{ rows: ReadonlyArray<Readonly<{ atMicros: number }>> }>) =>
  rows.map(({ atMicros }) => atMicros)

test('the newest records of a long log are loaded before the older records', async (t) => {
  const log = auditLog(serving([logOf(FIRST, 25, 10), logOf(SECOND, 10, 50)]), NO_KEYS, () => undefined, 20)
  t.is((await log.readOn()).unread, 5)
  const first = log.page(query)
  t.deepEqual([first.total, first.counts.refused], [30, 3])
  t.deepEqual(times(first), [500, 450, 400])
  t.is((await log.readOn()).unread, 5, 'nobody looks at the end of the list')
  log.page({ ...query, from: 28 })
  t.is((await log.readOn()).unread, 0)
  const whole = log.page({ ...query, from: 32 })
  t.deepEqual([whole.total, times(whole)], [35, [30, 20, 10]])
  t.deepEqual(
    whole.verdicts.map(({ records, defects }) => [records, defects]),
    [
      [25, 0],
      [10, 0],
    ],
  )
  t.false((await log.readOn()).isNew)
})

test('records are searched, counted and shown up to a moment', async (t) => {
  const log = auditLog(serving([logOf(FIRST, 20, 10)]), NO_KEYS, () => undefined, 20)
  await log.readOn()
  t.is(log.page({ ...query, search: 'user2 refused' }).total, 2)
  t.is(log.page({ ...query, which: 'refused', atMicros: 200 }).total, 2)
  t.is(log.page({ ...query, chosen: `${FIRST} 7` }).chosen?.sequence, 7)
})

test('an altered record is reported as a defect in any batch', async (t) => {
  const { records, head } = logOf(FIRST, 25, 10)
  const forge = (at: number) =>
    records.map((chained, i) => (i === at ? { ...chained, record: { ...chained.record, userName: 'eve' } } : chained))
  for (const at of [0, 4, 5, 24]) {
    const log = auditLog(serving([{ records: forge(at), head }]), NO_KEYS, () => undefined, 20)
    await log.readOn()
    log.page({ ...query, search: 'user1' })
    await log.readOn()
    t.is(log.page(query).verdicts[0]?.defects, 1, `record ${at}`)
  }
})

test('a failed read is reported until a later read succeeds', async (t) => {
  const working = serving([logOf(FIRST, 5, 10)])
  let failing: string | undefined
  const call = (async (...args: Parameters<Call>) =>
    args[0] === failing ? E.left({ code: 'ServiceAway', message: 'The sink is down.' }) : working(...args)) as Call
  const log = auditLog(call, NO_KEYS, () => undefined)
  for (const method of ['auditHeads', 'audit']) {
    failing = method
    t.is((await log.readOn()).problem, 'The sink is down.', method)
  }
  failing = undefined
  log.page(query)
  t.is((await log.readOn()).problem, undefined)
  t.like(log.page(query).verdicts, [{ records: 5, defects: 0 }])
})
