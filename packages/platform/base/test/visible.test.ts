import test from 'ava'
import { visible, visibleJson, visibleLines } from '../src/visible.ts'

const range = (from: number, to: number): ReadonlyArray<number> =>
  Array.from({ length: to - from + 1 }, (_, index) => from + index)

const UNSEEN = [
  ...range(0, 0x1f),
  ...range(0x7f, 0x9f),
  0x61c,
  0x200e,
  0x200f,
  ...range(0x2028, 0x202e),
  ...range(0x2066, 0x2069),
]

test('every control, direction and separator character is escaped, and other text is unchanged', (t) => {
  for (const code of UNSEEN) t.is(visible(`a${String.fromCodePoint(code)}b`), `a\\u{${code.toString(16)}}b`)
  t.is(visible('Schlüssel 鍵 שלום 👩‍💻'), 'Schlüssel 鍵 שלום 👩‍💻')
  t.is(visibleLines('a\r\nb\u2028'), 'a\\u{d}\nb\\u{2028}')
})

test('escaped JSON has the same values', (t) => {
  const value = { label: String.fromCodePoint(...UNSEEN) }
  const json = visibleJson(JSON.stringify(value, undefined, 2))
  t.deepEqual(JSON.parse(json), value)
  t.regex(json, /^[\n -~]+$/)
})
