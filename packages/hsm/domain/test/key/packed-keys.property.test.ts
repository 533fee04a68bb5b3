import { fc, testProp } from '@fast-check/ava'
import test from 'ava'
import { canonicalJson } from '@hsmlab/base'
import { keyRecord } from '../arbitrary/entries.ts'
import { plainRecord } from '../arbitrary/index.ts'
import type { KeyHandle } from '../../src/identifiers.ts'
import { packKeys, unpackKeys } from '../../src/key/packed-keys.ts'

const plainKeys = (count: number) =>
  Array.from({ length: count }, (_, at) => plainRecord((at + 1) as KeyHandle, `key-${at}`))

testProp('packed keys unpack to identical records', [fc.array(keyRecord, { maxLength: 4 })], (t, records) => {
  t.is(canonicalJson(unpackKeys(packKeys(records)) ?? null), canonicalJson(records))
})

test('keys of one kind take less than a quarter of their JSON', (t) => {
  const records = plainKeys(100)
  t.true(packKeys(records).length < canonicalJson(records).length / 4)
})

test('rows with an unknown kind, a wrong length or invalid values are refused', (t) => {
  const packed = packKeys(plainKeys(1))
  t.is(unpackKeys(packed)?.length, 1)
  const wrong = [packed.replace('[[0,', '[[1,'), packed.replace(']]', ',""]]'), packed.replace('null,"', 'null,"?'), '']
  for (const text of wrong) t.is(unpackKeys(text), undefined)
})
