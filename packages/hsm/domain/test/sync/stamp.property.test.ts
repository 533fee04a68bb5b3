import { fc, testProp } from '@fast-check/ava'
import * as E from 'fp-ts/lib/Either.js'
import { closeStamp } from '../arbitrary/names.ts'
import { nextStamp, writeStamp } from '../../src/hsm/index.ts'
import { StampCodec } from '../../src/index.ts'
import { hsmId, stamp } from '../arbitrary/index.ts'
import { compareStamps, readStamp } from '../../src/sync/stamp.ts'

const anyStamp = fc.oneof(stamp, closeStamp)

testProp(
  'a new stamp is strictly above the stamps of the log and the client',
  [fc.option(anyStamp, { nil: undefined }), fc.double({ noNaN: true }), hsmId, fc.option(anyStamp, { nil: undefined })],
  (t, last, wall, stamper, seen) => {
    const next = nextStamp(last, wall, stamper, seen)
    fc.pre(E.isRight(next))
    t.true(StampCodec.is(next.right))
    t.true(last === undefined || compareStamps(next.right, last) > 0)
    t.true(seen === undefined || compareStamps(next.right, seen) > 0)
    t.is(readStamp(next.right).hsmId, stamper)
  },
)

testProp('a stamp survives reading and writing', [anyStamp], (t, any) => {
  t.is(writeStamp(readStamp(any)), any)
})

testProp('stamps sort as text by time, counter and HSM id', [anyStamp, anyStamp], (t, one, other) => {
  const [a, b] = [readStamp(one), readStamp(other)]
  const byParts = a.micros - b.micros || a.counter - b.counter || (a.hsmId < b.hsmId ? -1 : a.hsmId > b.hsmId ? 1 : 0)
  t.is(Math.sign(compareStamps(one, other)), Math.sign(byParts))
})
