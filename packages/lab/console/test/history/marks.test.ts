import test from 'ava'
import type { LineEvent } from '@hsmlab/audit/replay'
import { marksBetween } from '../../src/history/marks.ts'

const refused = (atMicros: number): LineEvent => ({
  atMicros,
  what: { _tag: 'LoginRefused', username: 'mallory', hsmReturn: 163 },
  logs: [],
})

test('the bar shows at most a few hundred markers of each kind, however many events there are', (t) => {
  const line = Array.from({ length: 100_000 }, (_, i) => refused(i))
  const all = marksBetween(line, 0, 99_999)
  t.is(all.refused?.length, 401)
  t.deepEqual([all.refused?.[0], all.refused?.at(-1)], [0, 1])
  t.deepEqual(marksBetween(line, 50, 52), { refused: [0, 0.5, 1] }, 'a closer look tells them apart')
  t.deepEqual(marksBetween(line, 200_000, 300_000), {})
})
