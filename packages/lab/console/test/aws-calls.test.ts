import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { type AwsCalls, withNewer, withOlder } from '../src/aws-calls.ts'
import type { Call } from '../src/operator/http-calls.ts'

const PAGE = 3

const lineOf = (id: number): string =>
  JSON.stringify({
    eventID: String(id),
    eventTime: '2026-01-01T00:00:00Z',
    eventSource: 'kms.amazonaws.com',
    eventName: 'Decrypt',
    userIdentity: {},
  })

/** A fake instance whose CloudTrail has `count` calls. */
const serving = (count: number): Call =>
  (async (_method: string, { before = count, after = 0 }: { before?: number; after?: number }) => {
    const from = Math.max(after, before - PAGE)
    const calls = Array.from({ length: before - from }, (_, i) => lineOf(before - 1 - i))
    return E.right({ calls, end: before, ...(from > after && { before: from }) })
  }) as unknown as Call

const ALL = { words: [] }
const read = async (reading: ReturnType<typeof withNewer>): Promise<AwsCalls> =>
  E.getOrElse((): AwsCalls => ({ calls: [], end: 0 }))(await reading)
const idsOf = ({ calls }: AwsCalls): string => calls.map(({ id }) => id).join(' ')

test('more than a page of new calls leaves no gap, and older calls load in order', async (t) => {
  const first = await read(withNewer(serving(5), ALL, undefined))
  t.is(idsOf(first), '4 3 2')
  t.is(await read(withNewer(serving(5), ALL, first)), first)
  const later = await read(withNewer(serving(12), ALL, first))
  t.is(idsOf(await read(withOlder(serving(12), ALL, later))), '11 10 9 8 7 6 5 4 3 2 1 0')
})

test('too many new calls replace the list, and older calls can still be loaded', async (t) => {
  const flooded = await read(withNewer(serving(1000), ALL, await read(withNewer(serving(5), ALL, undefined))))
  t.is(flooded.calls[0]?.id, '999')
  t.is(flooded.before, 1000 - flooded.calls.length)
})
