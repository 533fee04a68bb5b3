/** Recognizes the calls that our client libraries make by themselves. The program never gets their results, so no view counts them. */

import * as E from 'fp-ts/lib/Either.js'
import type { CallResult } from '../call-result.ts'
import type { Request } from './served-calls.ts'

const OPERATION_INIT = /^C_(?:Encrypt|Decrypt|Digest|Sign|Verify)Init$/
const LOST_SESSIONS_MAX = 1_024

/** Follows one connection of our module, our JCE provider or `hsmlab/client`. */
export interface OwnCalls {
  readonly nameTool: (tool: string | undefined) => void
  /** Records the result of a call that the program has made. */
  readonly answered: (request: Request, outcome: CallResult<unknown>) => void
  /** Call it once for each request. */
  readonly isOwn: (request: Request) => boolean
}

export const ownCalls = (): OwnCalls => {
  let tool = 'pkcs11'
  let hasListedNoSlot = false
  /** Stays empty for a program that calls PKCS#11 directly, because such a program cleans up by itself. */
  const lost = new Set<unknown>()
  const sessionOf = ({ values: [first] }: Request): unknown => (Array.isArray(first) ? first[0] : first)
  const isCleanup = (request: Request): boolean =>
    request.served.name === 'C_FindObjectsFinal'
      ? lost.has(sessionOf(request))
      : lost.delete(sessionOf(request)) && request.served.name === 'C_CloseSession'
  return {
    nameTool: (name) => void (tool = name ?? tool),
    answered: (request, outcome) => {
      if (E.isRight(outcome)) {
        if (request.served.name === 'C_GetSlotList')
          hasListedNoSlot = (Array.isArray(outcome.right) ? outcome.right.length : outcome.right) === 0
      } else if (
        outcome.left._tag === 'CKR_SESSION_HANDLE_INVALID' &&
        tool !== 'pkcs11' &&
        lost.size < LOST_SESSIONS_MAX
      )
        lost.add(sessionOf(request))
    },
    isOwn: (request) => {
      if (lost.size > 0 && isCleanup(request)) return true
      if (request.values[1] !== undefined) return false
      const { name } = request.served
      // An Init call without a mechanism cancels an operation. If a program passes no mechanism by mistake, the module refuses that call
      // locally, and reports it.
      if (name !== 'C_GetSlotInfo') return OPERATION_INIT.test(name)
      // After an empty list of slots, the library asks once for a slot, because the error has the reason.
      const asksForReason = hasListedNoSlot
      hasListedNoSlot = false
      return asksForReason
    },
  }
}
