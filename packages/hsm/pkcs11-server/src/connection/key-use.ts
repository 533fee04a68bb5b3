import * as E from 'fp-ts/lib/Either.js'
import type { KeyFunction } from '@hsmlab/client'
import type { CallResult } from '../call-result.ts'
import type { KeyUse, Session } from '../session/session.ts'

const UNCOUNTED: KeyUse = () => undefined

/**
 * True if the output counts as a use. A length does not, nor does an Update call without output. For unwrapping and derivation, a number is
 * the handle of a new key.
 */
const isResult = (operation: KeyFunction, output: unknown, isPart: boolean): boolean => {
  if (isPart) return output instanceof Uint8Array && output.length > 0
  return typeof output !== 'number' || operation === 'unwrap' || operation === 'derive'
}

/**
 * Starts counting an operation with the key `object`. The use counts at the first result, so that a program cannot hide a decryption by
 * omitting the Final call. An unknown handle is counted as a miss, because it may belong to a key that is hidden from the user.
 */
export const beginUse = (session: Session, operation: KeyFunction, object: number): KeyUse => {
  const { objects, application } = session.token
  let isCounted = session.isLaterPart
  session.isLaterPart = false
  const key = objects.key(object)
  if (key === undefined) {
    const handle = objects.handleOf(object)
    if (handle !== undefined) application.countMiss(operation, { handle })
    return UNCOUNTED
  }
  const end = application.beginUse(operation, key.handle)
  return (answer: CallResult<unknown>, isPart = false) => {
    if (E.isLeft(answer)) return end(answer.left)
    if (isCounted || !isResult(operation, answer.right, isPart)) return
    isCounted = true
    end()
  }
}
