import test from 'ava'
import type { KeyFilter } from '@hsmlab/protocol'
import { emptySearches } from '../src/calls/empty-searches.ts'

const BOB = { clusterId: 'cluster', program: 'app', user: 'bob' }
const key = (more: object = {}) =>
  ({ attributes: { CKA_LABEL: 'AQID', CKA_CLASS: 'CKO_PRIVATE_KEY', ...more } }) as KeyFilter

test('a search is forgotten only when its program finds the key, or its user creates it', (t) => {
  for (const [searcher, found, how, left] of [
    [BOB, key(), 'found', 0],
    [{ ...BOB, program: 'tool' }, key(), 'created', 0],
    [{ ...BOB, program: 'tool' }, key(), 'found', 1],
    [{ ...BOB, user: 'carol' }, key(), 'created', 1],
    [BOB, key({ CKA_CLASS: 'CKO_PUBLIC_KEY' }), 'found', 1],
  ] as const) {
    const { add, resolve, all } = emptySearches(() => 0)
    add(BOB, key())
    resolve(searcher, found, how)
    t.is(all().length, left)
  }
})

test('the list is bounded, and has no listings and no values that may be secret', (t) => {
  const { add, all } = emptySearches(() => 0)
  add(BOB, {})
  t.deepEqual(all(), [])
  for (let i = 0; i < 200; i++) add(BOB, key({ CKA_LABEL: String(i), CKA_VALUE: 'c2VjcmV0' }))
  t.is(all().length, 100)
  t.false(JSON.stringify(all()).includes('c2VjcmV0'))
})
