import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { readText } from '../src/index.ts'

const utf8 = (text: string): Uint8Array => new TextEncoder().encode(text)
const refused = (line: number, message: string) => E.left({ line, message })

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

const MANY = 'description: «Übung» 鍵 👩‍💻\n'.repeat(1000)
const littleEndian = (text: string): Buffer => Buffer.from(text, 'utf16le')
const bigEndian = (text: string): Buffer => littleEndian(text).swap16()

for (const [how, saved] of [
  ['as Windows PowerShell and Notepad save it', littleEndian(`\u{feff}${MANY.replaceAll('\n', '\r\n')}`)],
  ['with the other byte order', bigEndian(`\u{feff}${MANY}`)],
] as const) {
  test(`UTF-16 is read ${how}`, (t) => {
    t.deepEqual(readText(saved), E.right(MANY))
  })
}

for (const [what, saved, line] of [
  ['UTF-16 with half a code unit', littleEndian('\u{feff}ab').subarray(0, 5), 1],
  ['UTF-16 with half a surrogate pair', littleEndian('\u{feff}a\ud83d'), 1],
  ['UTF-16 without a byte order mark', littleEndian('a: 1\n'), 1],
  ['UTF-32', Uint8Array.from([0xff, 0xfe, 0, 0, 0x61, 0, 0, 0]), 1],
  ['a Latin-1 character', Buffer.from('a: 1\nb: für\nc: 3\n', 'latin1'), 2],
  ['a NUL byte', utf8('name: a\nb\0c'), 2],
] as const) {
  test(`${what} is refused with its line`, (t) => {
    t.deepEqual(readText(saved), refused(line, 'this line has bytes that are not text: save the file as UTF-8'))
  })
}

test('an empty file is refused', (t) => {
  t.deepEqual(readText(utf8('')), refused(1, 'is empty'))
  t.deepEqual(readText(utf8('\u{feff}\r\n \n')), refused(1, 'is empty'))
})
