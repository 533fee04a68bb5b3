import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import * as io from 'io-ts'
import { parseJsonBytes, quickDecoder } from '@hsmlab/base'
import { StoredFact } from '../src/fact.ts'
import { tableFacts } from '../src/index.ts'

test('the quick decoder fits the record of a fact, with and without its optional members', (t) => {
  const { encode } = tableFacts('Counter', { Added: io.strict({ amount: io.number }) })
  const withoutFallback = Object.assign(Object.create(StoredFact) as typeof StoredFact, { decode: () => E.left([]) })
  const decode = quickDecoder(withoutFallback)
  const cause = { id: 'call', records: '', position: 1, oldest: 0, changes: [{ type: 'Added' }] }
  for (const more of [{}, { cause }, { clockAt: 2 }, { cause, clockAt: 2 }]) {
    const record = parseJsonBytes(encode({ at: 1, event: { type: 'Added', amount: 1 }, ...more }))
    t.true(E.isRight(decode(record)))
  }
})
