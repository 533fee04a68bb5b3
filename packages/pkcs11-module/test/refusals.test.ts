import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import test from 'ava'
import { native } from './support/native.ts'

/** Success, and the errors that programs provoke on purpose. */
const NEED_NO_REASON = /CKR_(?:OK|BUFFER_TOO_SMALL|CRYPTOKI_ALREADY_INITIALIZED)\b/g
const COMPARED = /(?:[=!]= |#define )CKR_\w+/g
/** The last arguments of `refusal`, `refuse_unless` and `refused`. */
const WITH_REASON = /\b(?:refusal\(|refused\("C_\w+", |refuse_unless\([^;"]*,\s+)CKR_\w+,\s+"[^"]+"/g
/** Matches an OpenSSL error that bypasses `refused`, and therefore the log. */
const UNLOGGED = /\b(?:fail\w*|say)\((?!problem, "[^"]*"\))[^,()]+,\s+"|\bsay\(problem,\s+"/g

const bareIn = (source: string): ReadonlyArray<string> => {
  const code = source.replaceAll(/\/\*[^]*?\*\//g, '')
  const rest = [WITH_REASON, COMPARED, NEED_NO_REASON].reduce((text, allowed) => text.replaceAll(allowed, ''), code)
  return [...(rest.match(/CKR_\w+/g) ?? []), ...(code.match(UNLOGGED) ?? [])]
}

test('no C source returns an error without a reason', (t) => {
  const files = readdirSync(native, { recursive: true, encoding: 'utf8' }).filter((name) => /\.[ch]$/.test(name))
  t.true(files.length > 50)
  const bare = files.flatMap((name) =>
    bareIn(readFileSync(join(native, name), 'utf8')).map((text) => `${name}: ${text}`),
  )
  t.deepEqual(bare, [])
})

test('the search detects each form of an error without a reason', (t) => {
  const ways = [
    'return CKR_ARGUMENTS_BAD;',
    'call->code = known ? CKR_OK : CKR_DEVICE_ERROR;',
    'refuse_unless(call, room != NULL, CKR_ARGUMENTS_BAD);',
    'return refusal(CKR_ARGUMENTS_BAD, "");',
    'fail(NOT_SUPPORTED, "No");',
    'return say(problem, "No");',
  ]
  for (const way of ways) t.is(bareIn(way).length, 1, way)
})
