import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import type { HsmId } from '@hsmlab/domain'
import type { AuditRange, AuditStream } from '@hsmlab/operator-api'
import { localAuditReader } from '../src/operator-api/local-audit.ts'

const hsmId = 'hsm-aaaaaaaaaaa' as HsmId

/** A sink with ten stored records, which notes the calls that it gets. */
const setUp = () => {
  const calls: string[] = []
  const reader = localAuditReader({
    flush: async () => void calls.push('flush'),
    read: async () => E.right(void calls.push('read')),
    streams: () => [{ hsmId, records: 10 } as AuditStream],
  })
  const callsOf = async (range: AuditRange) => {
    await reader.read(range, async () => true)
    return calls.splice(0)
  }
  return { calls, reader, callsOf }
}

test('a read flushes the sink first, unless all its records are stored already', async (t) => {
  const { callsOf } = setUp()
  for (const range of [{}, { hsmId }, { to: 5 }, { hsmId, to: 11 }])
    t.deepEqual(await callsOf(range), ['flush', 'read'])
  t.deepEqual(await callsOf({ hsmId, from: 2, to: 10 }), ['read'])
})

test('listing the streams flushes the sink', async (t) => {
  const { calls, reader } = setUp()
  await reader.streams()
  t.deepEqual(calls, ['flush'])
})
