import test from 'ava'
import { closest } from '../src/closest.ts'

const NAMES = ['from', 'host', 'hsms', 'mode', 'data', 'port', 'region', 'strict', 'listen']

test('every swap of two neighbouring letters suggests the intended name', (t) => {
  for (const name of NAMES) {
    for (let at = 1; at < name.length; at++) {
      const typed = name.slice(0, at - 1) + name.charAt(at) + name.charAt(at - 1) + name.slice(at + 1)
      t.is(closest(typed, NAMES, 1), name, typed)
    }
  }
  t.is(closest('prot', NAMES), 'port')
})

test('an insertion, a deletion and a replacement are one edit each', (t) => {
  for (const typed of ['regiion', 'egion', 'regon', 'reqion']) t.is(closest(typed, NAMES, 1), 'region', typed)
  for (const typed of ['gion', 'ergoin', 'noiger']) t.is(closest(typed, NAMES, 1), undefined, typed)
})
