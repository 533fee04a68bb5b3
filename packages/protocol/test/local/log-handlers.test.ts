import { createHash } from 'node:crypto'
import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { type Base64, fromBase64 } from '@hsmlab/event-sourcing'
import type { Clock } from '@hsmlab/ports'
import { LOG_EVENT_BYTES_MAX, LOG_EVENT_RECORDS_MAX, STATE_EVENT_BYTES_MAX } from '@hsmlab/protocol/local'
import { logHandlers } from '../src/log-handlers.ts'
import { readStore } from '../src/read-store.ts'

test('a state in parts is encoded between pauses, and is sent whole with its digest', async (t) => {
  const parts = [...Array.from({ length: 20 }, (_, i) => `${i}ü`.repeat(20_000)), 'x'.repeat(600_000), 'end']
  let [encoded, mostInOneSlice] = [0, 0]
  const state = parts.values().map((part) => {
    mostInOneSlice = Math.max(mostInOneSlice, ++encoded)
    return part
  })
  const after: Clock['after'] = (_millis, run) => {
    encoded = 0
    run()
    return () => undefined
  }
  const owner = { liveState: async () => E.right({ length: 7, state }) }
  const { liveState } = logHandlers(owner as never, { startHash: () => createHash('sha256') }, { after } as Clock)
  const pieces: Uint8Array[] = []
  const emit = async ({ bytes }: Readonly<{ bytes: Base64 }>) => pieces.push(fromBase64(bytes)) > 0
  const result = await liveState({ log: 'controller' }, { emit } as never)
  t.deepEqual(result, E.right({ length: 7, digest: createHash('sha256').update(parts.join('')).digest('hex') }))
  t.true(Buffer.concat(pieces).toString() === parts.join(''))
  t.true(pieces.every(({ length }) => length <= STATE_EVENT_BYTES_MAX))
  t.true(mostInOneSlice <= 3)
})

test('a log with records of any size is read in batches that fit an event, with little read-ahead', async (t) => {
  const sizes = [...Array<number>(2500).fill(100), 700_000, ...Array<number>(5000).fill(2000)]
  let requested = 0
  const store: Parameters<typeof readStore>[1] = {
    durableHead: () => ({ revision: sizes.length, hash: new Uint8Array(0) }),
    read: async (from, to, visit) => {
      requested += to - from
      for (let at = from; at < to; at++) if (visit(at, new Uint8Array(sizes[at]!).fill(at)) === false) break
      return E.right(undefined)
    },
  }
  const seen: number[] = []
  const read = await readStore('log', store, 0, Infinity, async (from, records) => {
    t.is(from, seen.length)
    t.true(records.every((record, i) => record.at(0) === (from + i) % 256 && record.at(-1) === record.at(0)))
    t.true(records.length <= LOG_EVENT_RECORDS_MAX)
    t.true(records.length === 1 || Buffer.concat(records).length <= LOG_EVENT_BYTES_MAX)
    return seen.push(...records.map(({ length }) => length)) > 0
  })
  t.deepEqual([read, seen], [E.right(sizes.length), sizes])
  t.true(requested < 1.5 * sizes.length)
})
