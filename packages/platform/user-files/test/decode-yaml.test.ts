import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { decodeYaml, yamlBoolean, yamlNumber } from '../src/yaml/index.ts'

const valueOf = (source: string) => decodeYaml(source, ({ value }) => E.right(value))

test('a valid text keeps its odd characters', (t) => {
  t.deepEqual(valueOf('password: “a-\u{a0}$HOME”\u{a0}'), E.right({ password: '“a-\u{a0}$HOME”\u{a0}' }))
})

test('a quoted value keeps its odd spaces while those of other lines are replaced', (t) => {
  const source = `name:\u{a0}a\npassword:\u{a0}"b-\u{a0}c,\u{a0}"\nother: 'd:\u{a0}e'`
  t.deepEqual(valueOf(source), E.right({ name: 'a', password: 'b-\u{a0}c,\u{a0}', other: 'd:\u{a0}e' }))
})

test('an error names the odd character of its line, and quotes no value', (t) => {
  const refused = decodeYaml('password: secret–word', () => E.left([{ line: 1, message: 'is too short' }]))
  t.like(refused, { left: [{ message: "is too short (this line has a typographic dash – after 'password:')" }] })
})

test('booleans and numbers are read in the spellings of YAML 1.1, and in quotes', (t) => {
  t.deepEqual([true, 'true', 'Yes', 'on', false, 'no', 'OFF', 1, 'y'].map(yamlBoolean), [
    true,
    true,
    true,
    true,
    false,
    false,
    false,
    undefined,
    undefined,
  ])
  t.deepEqual([3, '3', '-1.5', '', '0x10', true].map(yamlNumber), [3, 3, -1.5, undefined, undefined, undefined])
})

for (const [source, line, message] of [
  ['a: 1\n"b c": 2\nb c: 3', 3, "'b c' is set twice: remove one of them"],
  ['a: 1\n---\nb: 2', 2, 'a second YAML document begins here: remove the "---", or split the file'],
  ['```yaml\na: 1\n```', 1, 'this is a code fence of Markdown: remove the lines with ```'],
] as const) {
  test(`a syntax error has its cause and fix: ${message}`, (t) => {
    t.deepEqual(decodeYaml(source, E.right), E.left([{ line, message }]))
  })
}
