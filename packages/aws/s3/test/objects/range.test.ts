import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { rangeIn } from '../../src/objects/range.ts'

const HUNDRED: ReadonlyArray<readonly [string, number, number]> = [
  ['bytes=0-9', 0, 10],
  ['bytes=90-', 90, 100],
  ['bytes=90-500', 90, 100],
  ['bytes=-5', 95, 100],
  ['bytes=-500', 0, 100],
]

test('a range counts bytes from the start or from the end', (t) => {
  for (const [header, from, to] of HUNDRED) t.deepEqual(rangeIn(header, 100), E.right({ from, to }), header)
})

test('multiple ranges or a malformed range select the whole object', (t) => {
  for (const header of [undefined, 'bytes=0-1,3-4', 'bytes=5-1', 'bytes=-', 'lines=0-1', 'bytes=a-b']) {
    t.deepEqual(rangeIn(header, 100), E.right(undefined), header)
  }
})

test('a range that starts after the end is not satisfiable', (t) => {
  for (const [header, size] of [
    ['bytes=100-', 100],
    ['bytes=0-0', 0],
    ['bytes=-0', 100],
  ] as const) {
    t.like(rangeIn(header, size), { left: { code: 'InvalidRange', status: 416 } }, header)
  }
})
