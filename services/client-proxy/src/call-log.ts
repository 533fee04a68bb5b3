import * as E from 'fp-ts/lib/Either.js'
import type { ClientLog } from '@hsmlab/client'
import { errorKindOf } from '@hsmlab/operator-api'
import { reasonOf } from '@hsmlab/pkcs11'
import type { CallResult } from '@hsmlab/pkcs11-server'
import type { CallListener } from '@hsmlab/pkcs11-server/p11-kit'

type Line = Readonly<{ level: 'debug' | 'error'; text: string }>

/** The two lines of "HSM throttling", without their module names. Alarms on a program's log match them. */
const THROTTLED_TEXT =
  'Failed to prepare E2E response. Error: Received error response code from Server. Response Code: 187. Received error from the server. Error: This operation is already in progress. Internal error code: 0x000000BB'

const lineOf = (call: string, answer: CallResult<unknown>): Line => {
  if (E.isRight(answer)) return { level: 'debug', text: `${call}: CKR_OK` }
  const refusal = answer.left
  const { _tag, hsmReturn } = refusal
  const message = refusal.reasonCode === 'throttled' ? THROTTLED_TEXT : refusal.message
  const reason = reasonOf({ ...refusal, message: hsmReturn === 0 ? message : `${message} (HSM code ${hsmReturn})` })
  return {
    level: errorKindOf({ call, code: _tag }) === 'query' ? 'debug' : 'error',
    text: `${call}: ${_tag}: ${reason}`,
  }
}

/** Writes a program's calls to its log: failed calls as errors with their reason, all others at the debug level. */
export const callLog =
  (log: ClientLog): CallListener =>
  (call, answer) => {
    const { level, text } = lineOf(call, answer)
    log(level, text)
  }

/** Formats the log line of a failed call, for a program that writes its own log. */
export const errorLine = (call: string, answer: CallResult<unknown>): string | undefined => {
  if (E.isRight(answer)) return undefined
  const { level, text } = lineOf(call, answer)
  return level === 'error' ? text : undefined
}
