import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { readText } from '../src/index.ts'

const utf8 = (text: string): Uint8Array => new TextEncoder().encode(text)
const refused = (line: number, message: string) => E.left({ line, message })
const OLD_ENCODING =
  'a letter here is not UTF-8 but of an older encoding (Latin-1, Windows-1252): save the file as UTF-8'

for (const [how, saved] of [
  ['with Windows line ends', 'name: a\r\nduration: 1s\r\n'],
  ['with the line ends of old Macs', 'name: a\rduration: 1s\r'],
  ['with a byte order mark', '\u{feff}name: a\nduration: 1s\n'],
] as const) {
  test(`a file ${how} has the same text`, (t) => {
    t.deepEqual(readText(utf8(saved)), E.right('name: a\nduration: 1s\n'))
  })
}

test('no final newline is added', (t) => {
  t.deepEqual(readText(utf8('a\nb')), E.right('a\nb'))
})

test('letters, quotes and spaces of any language stay as they are', (t) => {
  const text = 'description: «Übung»\u{a0}: “x” 鍵 👩‍💻\n'
  t.deepEqual(readText(utf8(text)), E.right(text))
})

test('code fences around the text are left out, and the lines keep their numbers', (t) => {
  t.deepEqual(readText(utf8('```yaml\r\nname: a\r\n```\r\n\r\n')), E.right('\nname: a\n'))
  t.deepEqual(readText(utf8('\n```\nname: a')), E.right('\n\nname: a\n'))
})

test('a code fence with other text around it is reported with its line', (t) => {
  const message = 'this line is a code fence (```): keep only the lines that belong to it'
  t.deepEqual(readText(utf8('Here it is:\n```yaml\nname: a\n```\n')), refused(2, message))
  t.deepEqual(readText(utf8('```\nname: a\n```\nEnjoy!\n')), refused(3, message))
})

test('a code fence in the middle of a text is preserved', (t) => {
  const text = 'description: |\n    ```\n    x\n    ```\n'
  t.deepEqual(readText(utf8(text)), E.right(text))
})

const MANY = 'description: «Übung» 鍵 👩‍💻\n'.repeat(1000)
const littleEndian = (text: string): Buffer => Buffer.from(text, 'utf16le')
const bigEndian = (text: string): Buffer => littleEndian(text).swap16()

for (const [how, saved] of [
  ['as Windows PowerShell and Notepad save it', littleEndian(`\u{feff}${MANY.replaceAll('\n', '\r\n')}`)],
  ['with the other byte order', bigEndian(`\u{feff}${MANY}`)],
  ['without a byte order mark', littleEndian(MANY)],
  ['without a mark, with the other byte order', bigEndian(MANY)],
] as const) {
  test(`UTF-16 is read ${how}`, (t) => {
    t.deepEqual(readText(saved), E.right(MANY))
  })
}

test('an incomplete UTF-16 character is refused', (t) => {
  const damaged = refused(1, 'is UTF-16 that is damaged or cut off, save it as UTF-8')
  t.deepEqual(readText(littleEndian('\u{feff}ab').subarray(0, 5)), damaged)
  t.deepEqual(readText(littleEndian('\u{feff}a\ud83d')), damaged)
})

test('UTF-32 is reported by name, with and without a byte order mark', (t) => {
  const named = refused(1, 'is UTF-32, save it as UTF-8')
  t.deepEqual(readText(Uint8Array.from([0xff, 0xfe, 0, 0, 0x61, 0, 0, 0])), named)
  t.deepEqual(readText(Uint8Array.from([0, 0, 0, 0x61])), named)
})

test('a Latin-1 character is reported with its line', (t) => {
  t.deepEqual(readText(Buffer.from('a: 1\nb: für\nc: 3\n', 'latin1')), refused(2, OLD_ENCODING))
  t.deepEqual(readText(Buffer.from('a: 1\nb: für', 'latin1')), refused(2, OLD_ENCODING))
})

test('empty files and binary files are reported as such', (t) => {
  t.deepEqual(readText(utf8('')), refused(1, 'is empty'))
  t.deepEqual(readText(utf8('\u{feff}\r\n \n')), refused(1, 'is empty'))
  t.deepEqual(readText(utf8('name: a\nb\0c')), refused(2, 'this line has a NUL byte: this is not a text file'))
})
