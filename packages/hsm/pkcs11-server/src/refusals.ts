import * as E from 'fp-ts/lib/Either.js'
import { refuse, type Rejection, rejectionFor } from '@hsmlab/pkcs11'
import type { CallResult } from './call-result.ts'

/** Refusals that several calls share. */

export const NOT_INITIALIZED = refuse(
  'CKR_CRYPTOKI_NOT_INITIALIZED',
  'The library is not initialized.',
  'Call C_Initialize first, also after C_Finalize and in a child process.',
)
export const NO_SESSION = refuse(
  'CKR_SESSION_HANDLE_INVALID',
  'There is no such session: it was closed or lost, or never opened.',
  'Open a new session, and log in.',
)
export const READ_ONLY_SESSION = refuse(
  'CKR_SESSION_READ_ONLY',
  'The session is read-only, and this call needs a read-write session.',
  'Open the session with CKF_RW_SESSION.',
)
export const NO_MECHANISM = refuse('CKR_ARGUMENTS_BAD', 'The call has no mechanism.')
export const NO_OPERATION = refuse(
  'CKR_OPERATION_NOT_INITIALIZED',
  'No such operation is active in this session. An operation ends with its result, and with every failure.',
  'Begin again at the Init call.',
)
export const OPERATION_ACTIVE = refuse(
  'CKR_OPERATION_ACTIVE',
  'An operation of this kind is active in this session.',
  'Finish it first. Give each thread its own session.',
)
export const BEGUN_IN_PARTS = refuse(
  'CKR_OPERATION_ACTIVE',
  'The operation was begun with an Update call.',
  'End it with the Final call.',
)

/** `what` is `object`, `key` or `wrapping key`. */
export const unknownHandle = (code: Parameters<typeof refuse>[0], what: string): CallResult<never> =>
  E.left(
    rejectionFor(
      'unknown-handle',
      code,
      `The program has no ${what} with this handle. Handles end with their key's deletion or a logout, and those of session keys with their session.`,
      'Find it again with C_FindObjects.',
    ),
  )
export const NO_OBJECT = unknownHandle('CKR_OBJECT_HANDLE_INVALID', 'object')

export const takesNoParameter = (mechanism: string): CallResult<never> =>
  refuse('CKR_MECHANISM_PARAM_INVALID', `${mechanism} takes no parameter.`)

export const onlyInOnePart = (mechanism: string): CallResult<never> =>
  refuse(
    'CKR_MECHANISM_INVALID',
    `CloudHSM does not take the input of ${mechanism} in parts.`,
    'Pass it in one call, without Update and Final.',
  )

/** Warns if a hint alone will not help. pkcs11-tool, for example, derives keys with a template that CloudHSM always refuses. */
export const withTemplateError = (refusal: Rejection, template: CallResult<unknown>): CallResult<never> =>
  E.left(
    refusal.cure === undefined || E.isRight(template)
      ? refusal
      : { ...refusal, cure: `Two fixes are needed. First: ${template.left.message} Second: ${refusal.cure}` },
  )
export const LOGIN_LOST = refuse(
  'CKR_USER_NOT_LOGGED_IN',
  'A fault has ended the login of the program.',
  'Log in again.',
)
