import { once } from 'node:events'
import { Readable } from 'node:stream'
import test from 'ava'
import { eachLine, ends, plainLine } from '../../src/command/output.ts'

test('ends keeps the first and last items in order, and counts the dropped items', (t) => {
  for (let length = 0; length < 12; length += 1) {
    const all = Array.from({ length }, (_, i) => i)
    const own = ends<number>(3)
    all.forEach(own.add)
    t.deepEqual(own.kept(), length <= 6 ? all : [...all.slice(0, 3), ...all.slice(-3)])
    t.is(own.leftOut(), Math.max(0, length - 6))
  }
})

test('output lines are reassembled across chunks, stripped of colours, and truncated', async (t) => {
  const chunks = ['one\r\n\n\u001B[31mt', 'wo\u001B[0m\0\n', ...Array.from({ length: 100 }, () => 'x'.repeat(10_000))]
  const stream = Readable.from(chunks, { objectMode: false })
  const lines: string[] = []
  eachLine(stream, (line) => lines.push(plainLine(line)))
  await once(stream, 'close')
  t.deepEqual(lines, ['one', 'two', `${'x'.repeat(500)}…`])
})
