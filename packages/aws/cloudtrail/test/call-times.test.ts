import { gunzipSync, gzipSync } from 'node:zlib'
import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { memoryLogger, virtualClock } from '@hsmlab/ports/memory'
import { callTimesOf } from '../src/events/call-times.ts'
import { eventWriter } from '../src/events/event-writer.ts'

test('a batch has the time of each call instead of the time of its write, and stays valid gzip', async (t) => {
  const batches: Uint8Array[] = []
  const compression = { gzip: async (bytes: Uint8Array) => gzipSync(bytes), gunzipEach: async () => [] }
  const writer = eventWriter(
    { clock: virtualClock(), logger: memoryLogger(), compression },
    {
      submit: async (decide) => {
        const decision = decide(undefined)
        if (E.isLeft(decision)) return decision
        batches.push(...decision.right.events.map(({ lines }) => lines))
        return E.right(decision.right.reply)
      },
    },
    async () => undefined,
  )
  const [first, second] = [1_797_500_000_000_001, 1_797_500_000_070_002]
  void writer.add({ lines: ['of the caller', 'of the owner'], atMicros: first }, false)
  await writer.add({ lines: ['change'], atMicros: second }, true)
  const [batch] = batches
  t.is(gunzipSync(batch!).toString(), 'of the caller\nof the owner\nchange')
  t.deepEqual([0, 1, 2, 3].map(callTimesOf(batch!)), [first, first, second, undefined])
})

test('a batch of an earlier release and a lost batch have no times', (t) => {
  for (const packed of [gzipSync('event'), new Uint8Array(0)]) t.is(callTimesOf(packed)(0), undefined)
})
