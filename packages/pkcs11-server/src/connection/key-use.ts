import * as E from 'fp-ts/lib/Either.js'
import type { KeyFunction } from '@hsmlab/client'
import type { Answer } from '../answer.ts'
import type { KeyUse, Session } from '../session/session.ts'

const UNCOUNTED: KeyUse = () => undefined

/** A length is no result, and neither is a part without output. The number that unwrapping and derivation give is a new key. */
const isResult = (operation: KeyFunction, output: unknown, isPart: boolean): boolean => {
  if (isPart) return output instanceof Uint8Array && output.length > 0
  return typeof output !== 'number' || operation === 'unwrap' || operation === 'derive'
}

/**
 * Begins an operation with the key `object`. It is one use, at its first result, so that a program cannot hide a decryption by
 * leaving out the Final call. A handle that the program does not have names no key, and is not counted.
 */
export const beginUse = (session: Session, operation: KeyFunction, object: number): KeyUse => {
  const { objects, application } = session.token
  let isCounted = session.isLaterPart
  session.isLaterPart = false
  const key = objects.key(object)
  if (key === undefined) return UNCOUNTED
  const end = application.beginUse(operation, key.handle)
  return (answer: Answer<unknown>, isPart = false) => {
    if (E.isLeft(answer)) return end(answer.left)
    if (isCounted || !isResult(operation, answer.right, isPart)) return
    isCounted = true
    end()
  }
}
