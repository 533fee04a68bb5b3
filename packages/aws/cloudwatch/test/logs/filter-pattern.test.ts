import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { readFilterPattern } from '../../src/logs/filter-pattern.ts'

const LOGIN = 'Opcode : CN_LOGIN (0xd)\nResponse : 163:HSM Error: RET_USER_LOGIN_FAILURE\nUser Name : mallory'
const CREATE = 'Opcode : CN_CREATE_USER (0x3)\nResponse : 0:HSM Return: SUCCESS\nUser Name : alice'

/** Which of the two events a pattern finds. */
const found = (pattern: string): ReadonlyArray<string> | string => {
  const matches = readFilterPattern(pattern)
  if (E.isLeft(matches)) return matches.left.message
  return Object.entries({ login: LOGIN, create: CREATE })
    .filter(([, message]) => matches.right(message))
    .map(([name]) => name)
}

for (const [pattern, expected] of [
  ['', ['login', 'create']],
  ['CN_LOGIN', ['login']],
  ['cn_login', []],
  ['HSM SUCCESS', ['create']],
  ['"HSM Error"', ['login']],
  ['"HSM Error" alice', []],
  ['?mallory ?alice', ['login', 'create']],
  ['?mallory ?"nobody at all"', ['login']],
  ['?mallory SUCCESS', ['create']],
  ['HSM -mallory', ['create']],
  ['-"HSM Return"', ['login']],
  ['Opcode:', "Invalid character(s) in term ':'"],
  ['"HSM Error', `Invalid character(s) in term '"'`],
  ['{ $.User = "alice" }', 'hsmlab does not offer JSON filter patterns: use words and "quoted phrases".'],
  ['[time, user]', 'hsmlab does not offer space-delimited filter patterns: use words and "quoted phrases".'],
  ['%CN_.*%', 'hsmlab does not offer regular expressions in filter patterns: use words and "quoted phrases".'],
] as const) {
  test(`the pattern ${JSON.stringify(pattern)} finds ${JSON.stringify(expected)}`, (t) => {
    t.deepEqual(found(pattern), expected)
  })
}

test('a quoted space matches every event', (t) => {
  const matches = readFilterPattern('" "')
  t.true(E.isRight(matches) && matches.right('word'))
})
