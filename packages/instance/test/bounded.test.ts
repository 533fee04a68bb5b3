import test from 'ava'
import type { KeyHistory, Action } from '@hsmlab/audit'
import { boundedHistory } from '../src/history/bounded.ts'

const line = (atMicros: number, kind: Action['kind'], detail = ''): Action => ({
  atMicros,
  reference: `cloudtrail/${atMicros}`,
  kind,
  key: 'k',
  by: 'alice',
  through: 'KMS',
  what: 'Decrypt',
  detail,
  count: 1,
})

const NONE: KeyHistory = {
  keys: [],
  lines: [],
  totals: [],
  dependants: [],
  usesCountedSinceMicros: null,
  namesakes: [],
  gaps: [],
  broken: [],
}

test('a long key history keeps its changes and newest uses, and counts the omitted records', (t) => {
  const uses = Array.from({ length: 10_000 }, (_, i) => line(i + 1, 'use'))
  const { story, omitted } = boundedHistory({ ...NONE, lines: [line(0, 'change'), ...uses] })
  t.deepEqual(story['lines'], [line(0, 'change'), ...uses.slice(-250)])
  t.is(omitted.lines, 9750)
})

test("a key history with long texts still fits in one line of the operator's socket", (t) => {
  const text = '鍵'.repeat(1024)
  const lines = Array.from({ length: 1000 }, (_, i) => line(i, i % 2 === 0 ? 'change' : 'refusal', text))
  const totals = lines.map((each) => ({ ...each, firstMicros: 0, lastMicros: each.atMicros }))
  const dependants = lines.map(() => ({ kind: 'object' as const, name: text }))
  const answer = boundedHistory({ ...NONE, lines, totals, dependants })
  t.true(Buffer.byteLength(JSON.stringify(answer)) < 2 ** 20)
  t.is((answer.story as KeyHistory).dependants.length + answer.omitted.dependants, 1000)
})
