import { fc, testProp } from '@fast-check/ava'
import { modularInverse } from '../src/modular.ts'

/** Mersenne primes below, near and far above the precision of a double. */
const PRIMES = [3n, 31n, 61n, 521n, 2203n].map((bits) => 2n ** bits - 1n)

testProp(
  'a number times its inverse is 1',
  [fc.constantFrom(...PRIMES).chain((prime) => fc.tuple(fc.constant(prime), fc.bigInt({ min: 1n, max: prime - 1n })))],
  (t, [prime, value]) => {
    const inverse = modularInverse(value, prime)
    t.is((value * inverse) % prime, 1n)
    t.true(inverse < prime)
  },
  { numRuns: 1000 },
)
