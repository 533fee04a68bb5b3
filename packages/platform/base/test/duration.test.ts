import test from 'ava'
import { readDuration } from '../src/index.ts'

test('durations have units, fractions and several parts', (t) => {
  const millis = {
    '500ms': 500,
    '1.5s': 1500,
    '1m30s': 90_000,
    '1H30M': 5_400_000,
    '2 days': 172_800_000,
    '1w 1 hr': 608_400_000,
    '0s': 0,
  }
  for (const [text, expected] of Object.entries(millis)) t.is(readDuration(text), expected, text)
})

test('a text without a known unit is rejected', (t) => {
  for (const text of ['', '30', '1h30', '-1s', '1y', '1M', '1M2d', '1,5s', 's', '1e3s', '1s'.repeat(100_000)])
    t.is(readDuration(text), undefined, text.slice(0, 9))
})
