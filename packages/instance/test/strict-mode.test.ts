import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import type { StrictMode } from '@hsmlab/ports'
import { readStrictMode, strictVariables } from '../src/strict-mode.ts'

test('each mode reaches another process unchanged', (t) => {
  for (const strict of [undefined, true, false]) {
    for (const allowedRules of [[], ['failover', 'key-pair']] as const) {
      const mode: StrictMode = { strict, allowedRules }
      t.deepEqual(readStrictMode(strictVariables(mode)), E.right(mode))
    }
  }
})

test('an option overrides its variable', (t) => {
  const environment = { HSMLAB_STRICT: 'true', HSMLAB_ALLOW_RULE: 'failover' }
  const typed = { strict: false, allowedRules: ['key-pair'] } as const
  t.deepEqual(readStrictMode(environment, typed), E.right(typed))
})

test('an invalid variable is refused by name', (t) => {
  const refusalOf = (environment: Record<string, string>) => E.toUnion(readStrictMode(environment)) as string
  for (const value of ['1', '0', 'TRUE', 'no']) t.regex(refusalOf({ HSMLAB_STRICT: value }), /^HSMLAB_STRICT: /)
  t.is(
    refusalOf({ HSMLAB_ALLOW_RULE: 'key-pair,failovr' }),
    'HSMLAB_ALLOW_RULE: There is no rule failovr. Did you mean failover?',
  )
})
