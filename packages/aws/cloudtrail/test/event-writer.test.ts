import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { utf8Text } from '@hsmlab/base'
import { memoryLogger, virtualClock } from '@hsmlab/ports/memory'
import { eventWriter } from '../src/events/event-writer.ts'

const call = (line: string) => ({ lines: [line], atMicros: 0 })

const setUp = (isLow = false) => {
  const clock = virtualClock({ settle: () => new Promise((resolve) => void setImmediate(resolve)) })
  const batches: string[] = []
  let isFull = false
  const dropped: number[] = []
  const writer = eventWriter(
    {
      clock,
      logger: memoryLogger(),
      compression: { gzip: async (bytes) => bytes, gunzipEach: async (members) => members },
    },
    {
      submit: async (decide) => {
        const decision = decide(undefined)
        if (E.isLeft(decision)) return decision
        if (isFull || (isLow && !decision.right.isLastChance)) return E.left({ _tag: 'LogUnavailable' })
        for (const { lines } of decision.right.events) batches.push(utf8Text(lines) ?? '')
        return E.right(decision.right.reply)
      },
    },
    async ({ calls }) => dropped.push(calls),
  )
  return { clock, batches, dropped, writer, fill: (full: boolean) => void (isFull = full) }
}

test('read-only calls are batched, and a change flushes them in order', async (t) => {
  const { clock, batches, writer } = setUp()
  void writer.add(call('read 1'), false)
  void writer.add(call('read 2'), false)
  await clock.advance(50)
  t.deepEqual(batches, [])
  await writer.add(call('change'), true)
  t.deepEqual(batches, ['read 1\nread 2\nchange'])
  void writer.add(call('read 3'), false)
  await clock.advance(100)
  t.deepEqual(batches.slice(1), ['read 3'])
})

test('while the disk is full, records are queued in memory and callers are not blocked', async (t) => {
  const { clock, batches, writer, fill } = setUp()
  fill(true)
  await writer.add(call('change'), true)
  void writer.add(call('read'), false)
  await clock.advance(3000)
  t.deepEqual(batches, [])
  fill(false)
  await clock.advance(3000)
  t.deepEqual(batches.join('\n'), 'change\nread')
})

test('close writes the queued records although space is low', async (t) => {
  const { batches, writer } = setUp(true)
  await writer.add(call('change'), true)
  t.true(writer.isFailing())
  await writer.close()
  t.deepEqual([batches, writer.isFailing()], [['change'], false])
})

test('long lines are split into several batches, and close flushes the rest', async (t) => {
  const { batches, writer } = setUp()
  const long = 'x'.repeat(200_000)
  for (let i = 0; i < 3; i += 1) void writer.add(call(long), false)
  await writer.close()
  t.deepEqual(batches, [long, long, long])
})

test('calls dropped while the disk is full are reported once writes succeed again', async (t) => {
  const { clock, dropped, writer, fill } = setUp()
  fill(true)
  let written = 0
  await writer.add(call('first'), true, () => (written += 1))
  for (let count = 0; count < 160_007; count += 1) void writer.add(call('a read'), false)
  await clock.advance(1000)
  t.deepEqual([dropped, written], [[], 0])
  fill(false)
  await clock.advance(1000)
  t.is(written, 1)
  t.true(dropped.length === 1 && (dropped[0] ?? 0) > 0, String(dropped))
})
