import * as E from 'fp-ts/lib/Either.js'
import type { CkrName } from './ckr.ts'
import type { ReasonCode } from './reason-codes.ts'

/** What a failed call has changed: nothing, only some HSMs, or it is not known. */
type Outcome = 'refused' | 'partial' | 'unknown'

/**
 * A refused call. It is passed unchanged from the rule that refuses it to every client, and contains no secret.
 * - `message`: the cause. If AWS's tools print a known text, it is that text.
 * - `cure`: an optional hint for the user, such as a setting, an attribute or the cluster's mode to change.
 * - `hsmReturn`: the HSM's own code, such as 163, or 0 if there is none.
 * - `reasonCode`: a stable name of the cause, where the return value does not identify it.
 * - `component`: the component whose failure has caused the refusal, if no rule has.
 * - `outcome`: read it with `outcomeOf`.
 */
export type Rejection = Readonly<{
  _tag: CkrName
  hsmReturn: number
  message: string
  cure?: string
  reasonCode?: ReasonCode
  component?: 'hsm' | 'controller' | 'client-proxy'
  outcome?: Outcome
  /** The rule of AWS that refused the call, if a user can turn it off. */
  rule?: string
  /** Describes a refused login in hsmlab's lists of calls. The program gets `message`, which may be only a code. */
  login?: Readonly<{ caller: string; cause: string }>
}>

export const rejection = (code: CkrName, message: string, fix?: string): Rejection =>
  fix === undefined ? { _tag: code, hsmReturn: 0, message } : { _tag: code, hsmReturn: 0, message, cure: fix }

/** Like `rejection`, with a reason code. */
export const rejectionFor = (reasonCode: ReasonCode, code: CkrName, message: string, fix?: string): Rejection => ({
  ...rejection(code, message, fix),
  reasonCode,
})

/** A device error can follow the effect of a call. Any other error is a refusal, unless it states another outcome. */
export const outcomeOf = ({ _tag, outcome }: Rejection): Outcome =>
  outcome ?? (_tag === 'CKR_DEVICE_ERROR' ? 'unknown' : 'refused')

export const refuse = (code: CkrName, message: string, fix?: string): E.Either<Rejection, never> =>
  E.left(rejection(code, message, fix))

/** Formats the cause and the hint as one line. */
export const reasonOf = ({ message, cure }: Readonly<{ message: string; cure?: string | undefined }>): string =>
  cure === undefined ? message : `${message}${message.endsWith('.') ? '' : '.'} ${cure}`
