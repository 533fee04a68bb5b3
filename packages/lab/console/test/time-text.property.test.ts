import { testProp, fc } from '@fast-check/ava'
import test from 'ava'
import { exactly, readMicros, span } from '../src/time-text.ts'

testProp('a time round-trips through its URL format', [fc.integer({ min: 0, max: 4e15 })], (t, micros) => {
  t.is(readMicros(exactly(micros)), micros)
})

test('a text that is not a time is rejected', (t) => {
  t.is(readMicros('yesterday'), undefined)
})

test('durations are formatted in a suitable unit', (t) => {
  t.deepEqual([40e6, 600e6, 7.2e9, 4e11].map(span), ['40 s', '10 min', '2 h', '5 days'])
})
