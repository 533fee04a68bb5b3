import { fc, testProp } from '@fast-check/ava'
import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { readJson } from '../src/json/index.ts'

const problem = (source: string): string => {
  const read = readJson(source)
  return E.isLeft(read) ? `${read.left.line}: ${read.left.message}` : 'read'
}

test('JSON is read with the line of every member', (t) => {
  const read = readJson('{\n  "a": [\n    1,\n    { "b": true }\n  ]\n}\n')
  if (E.isLeft(read)) return t.fail(read.left.message)
  const { value, lineAt } = read.right
  t.deepEqual(value, { a: [1, { b: true }] })
  t.deepEqual([[], ['a'], ['a', '0'], ['a', '1', 'b'], ['a', '1', 'none']].map(lineAt), [1, 2, 3, 4, 4])
})

for (const [source, found] of [
  ['// exported\n{}', '1: JSON does not allow comments'],
  ['{\n  "a": 1 /* one */\n}', '2: JSON does not allow comments'],
  ['{\n  "a": 1,\n}', '2: JSON does not allow a trailing comma'],
  ['[\n  1,\n\n]', '2: JSON does not allow a trailing comma'],
  ['{\n  "a": 1\n  "b": 2\n}', '3: a comma is missing before this'],
  ['{ "a" 1 }', '1: a colon is missing after a name'],
  ['{ "a": 1', '1: the file ends before everything is closed that was opened'],
  ['{ "a": 1 } }', '1: there is text after the end of the JSON value'],
  ['{ "a": "C:\\x" }', '1: a backslash in a text is written \\\\'],
  [
    '{\n  “a”: 1 }',
    '2: this is neither a text in double quotes nor a number, true, false or null (there is a typographic quotation mark “ in this line)',
  ],
  ['{\n  "a": 1,\n  "b": 2,\n  "a": 3\n}', '4: the member a is a duplicate: the first is in line 2'],
  ['['.repeat(200_000), '1: it is nested too deep'],
] as const) {
  test(`an error is reported with its line: ${JSON.stringify(source.slice(0, 40))}`, (t) => {
    t.is(problem(source), found)
  })
}

test('unusual spaces count as whitespace between members, and are preserved in strings', (t) => {
  const read = readJson('{\u{a0}"a":\u{202f}"b\u{a0}c"\u{200b}}')
  t.deepEqual(E.isRight(read) && read.right.value, { a: 'b\u{a0}c' })
})

test("no error message quotes the file's content", (t) => {
  t.notRegex(problem('{ "secretAccessKey": hunter2 }'), /hunter2/)
})

const broken = fc
  .tuple(fc.json(), fc.nat(), fc.constantFrom(',', '"', '}', '[', '1', '-', ':', ' ', 'e', '.'))
  .map(([json, at, sign]) => {
    const place = at % (json.length + 1)
    return `${json.slice(0, place)}${sign}${json.slice(place)}`
  })

const isJson = (text: string): boolean => {
  try {
    JSON.parse(text)
    return true
  } catch {
    return false
  }
}

testProp('the parser accepts the same texts as JSON.parse, except for duplicate members', [broken], (t, text) => {
  const found = problem(text)
  t.is(found === 'read' || found.includes('is a duplicate'), isJson(text), found)
})
