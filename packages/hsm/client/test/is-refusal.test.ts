import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { rejection } from '@hsmlab/pkcs11'
import { combineResults } from '../src/application/combine-results.ts'
import {
  availabilityFailure,
  connectionLostFailure,
  isDenial,
  isRefusal,
  outcomeUnknownFailure,
  refusal,
} from '../src/failure.ts'
import { THROTTLED } from '../src/limits.ts'

const DENIED = rejection('CKR_FUNCTION_FAILED', 'Only an admin can create a user.')

test('a change that every HSM denies is a refusal, and one that took effect on some HSM is not', (t) => {
  const denied = E.left({ failure: DENIED, fate: 'refused' } as const)
  const isRefused = (...answers: Parameters<typeof combineResults>[1]): boolean | undefined => {
    const result = combineResults('The user was created', answers)
    return E.isLeft(result) ? isRefusal(result.left) : undefined
  }
  t.true(isRefused(denied, denied))
  t.false(isRefused(E.right({}), denied))
})

test('an unknown outcome, a lost connection and throttling are no refusals', (t) => {
  t.false(isRefusal(outcomeUnknownFailure(undefined, 'The key was deleted')))
  t.false(isRefusal(connectionLostFailure))
  t.false(isRefusal(refusal(0, THROTTLED, new Uint8Array(0))))
})

test('a key that too few HSMs have is refused, but not denied', (t) => {
  t.true(isRefusal(availabilityFailure(1)))
  t.deepEqual([availabilityFailure(1), connectionLostFailure, DENIED].map(isDenial), [false, false, true])
})
