import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { readStore } from '../src/read-store.ts'

const LIMITS = { records: 1000, bytes: 500_000 }

test('a log with records of any size is read in batches within the limits, with little read-ahead', async (t) => {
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
  const read = await readStore(
    'log',
    store,
    0,
    Infinity,
    async (from, records) => {
      t.is(from, seen.length)
      t.true(records.every((record, i) => record.at(0) === (from + i) % 256 && record.at(-1) === record.at(0)))
      t.true(records.length <= LIMITS.records)
      t.true(records.length === 1 || Buffer.concat(records).length <= LIMITS.bytes)
      return seen.push(...records.map(({ length }) => length)) > 0
    },
    LIMITS,
  )
  t.deepEqual([read, seen], [E.right(sizes.length), sizes])
  t.true(requested < 1.5 * sizes.length)
})
