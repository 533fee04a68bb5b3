import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { nextStamp, STAMP_SKEW_MICROS_MAX, writeStamp } from '../../src/hsm/index.ts'
import { type HsmId, StampCodec } from '../../src/index.ts'
import { compareStamps, readStamp } from '../../src/sync/stamp.ts'

const mine = 'hsm-aaaaaaaaaaa' as HsmId
const other = 'hsm-bbbbbbbbbbb' as HsmId
const at = (micros: number, counter = 0, hsmId = mine) => writeStamp({ micros, counter, hsmId })
const MICROS_MAX = 2 ** 52 - 1

test('the first stamp is the wall clock', (t) => {
  t.deepEqual(nextStamp(undefined, 1_763_964_000_000_000, mine), E.right('64450df9dd8000000-hsm-aaaaaaaaaaa'))
})

test('the counter restarts when the wall clock advances', (t) => {
  t.deepEqual(nextStamp(at(5, 7), 6, mine), E.right(at(6)))
})

test('the counter increases when the wall clock stands still or goes back', (t) => {
  t.deepEqual(nextStamp(at(5, 7), 5, mine), E.right(at(5, 8)))
  t.deepEqual(nextStamp(at(5, 7), 1, mine), E.right(at(5, 8)))
})

test('a new stamp exceeds the stamp that a client has seen', (t) => {
  t.deepEqual(nextStamp(at(5), 3, mine, at(9, 2, other)), E.right(at(9, 3)))
})

test('a full counter carries into the time', (t) => {
  t.deepEqual(nextStamp(at(5, 0xffff), 5, mine), E.right(at(6)))
})

test('a stamp more than a day ahead of clock and log is refused', (t) => {
  const ahead = (micros: number) => nextStamp(at(5), 10, mine, at(10 + STAMP_SKEW_MICROS_MAX + micros, 0, other))
  t.deepEqual(ahead(1), E.left({ _tag: 'StampTooFarAhead', skewMicrosMax: STAMP_SKEW_MICROS_MAX }))
  t.true(E.isRight(ahead(0)))
})

test("stamps in the HSM's own log are accepted after its clock is set back", (t) => {
  const ahead = at(10 * STAMP_SKEW_MICROS_MAX, 0, other)
  t.deepEqual(nextStamp(ahead, 0, mine, ahead), E.right(at(10 * STAMP_SKEW_MICROS_MAX, 1)))
})

test('no stamp follows the highest possible stamp', (t) => {
  t.deepEqual(nextStamp(at(MICROS_MAX, 0xffff), 0, mine), E.left({ _tag: 'StampsExhausted' }))
})

test('stamps of the same moment are ordered by HSM id', (t) => {
  t.true(compareStamps(at(5, 1, mine), at(5, 1, other)) < 0)
  t.is(compareStamps(at(5), at(5)), 0)
})

test('a written stamp is valid and reads back unchanged', (t) => {
  t.deepEqual(readStamp(at(MICROS_MAX, 0xffff, other)), { micros: MICROS_MAX, counter: 0xffff, hsmId: other })
  t.true(StampCodec.is(at(0)))
})
