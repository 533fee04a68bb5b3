import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { handleOf } from '../../src/hsmlab/replay/key-handle.ts'
import { placeOf } from '../../src/hsmlab/replay/place.ts'

test('--at accepts a time, a number of records, or a number of records of one HSM', (t) => {
  t.like(placeOf('yesterday'), E.right({ _tag: 'time' }))
  t.like(placeOf('12:30'), E.right({ _tag: 'time' }))
  t.deepEqual(placeOf('120'), E.right({ _tag: 'position', log: 'controller', length: 120 }))
  t.deepEqual(placeOf('controller:7'), E.right({ _tag: 'position', log: 'controller', length: 7 }))
  t.deepEqual(placeOf('hsm-aaaaaaaaaaa:7'), E.right({ _tag: 'position', log: 'hsm-aaaaaaaaaaa', length: 7 }))
  for (const text of ['', 'soon', '-1', 'hsm-aaaaaaaaaaa:', 'hsm-a:1', '2026-13-01', '1.5']) {
    t.true(E.isLeft(placeOf(text)), text)
  }
})

test('a key is identified by its reference or by its decimal handle from audit logs', (t) => {
  t.is<unknown, unknown>(handleOf('0x0000000000140001'), 0x140001)
  t.is<unknown, unknown>(handleOf('1310721'), 0x140001)
  for (const text of ['', '0', 'x', '0x', '-1', '0xffffffffffffffff']) t.is(handleOf(text), undefined, text)
})
