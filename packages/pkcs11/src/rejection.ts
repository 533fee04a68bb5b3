import * as E from 'fp-ts/lib/Either.js'
import type { CkrName } from './ckr.ts'

/**
 * A refused call, from the rule that decides it to every client. No member has a secret.
 *
 * - `message`: the cause. Where AWS's tools print a known text, it is that text.
 * - `cure`: what the person can do, if there is anything: a setting, an attribute, the cluster's mode.
 * - `hsmReturn`: the HSM's own code, such as 163; 0 where there is none.
 */
export type Rejection = Readonly<{ _tag: CkrName; hsmReturn: number; message: string; cure?: string }>

export const rejection = (code: CkrName, message: string, cure?: string): Rejection =>
  cure === undefined ? { _tag: code, hsmReturn: 0, message } : { _tag: code, hsmReturn: 0, message, cure }

export const refuse = (code: CkrName, message: string, cure?: string): E.Either<Rejection, never> =>
  E.left(rejection(code, message, cure))

/** Cause and cure in one line. */
export const reasonOf = ({ message, cure }: Readonly<{ message: string; cure?: string | undefined }>): string =>
  cure === undefined ? message : `${message}${message.endsWith('.') ? '' : '.'} ${cure}`
