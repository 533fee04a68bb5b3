import * as E from 'fp-ts/lib/Either.js'
import { type FailedComponent, type Leniency, ruleNote } from '@hsmlab/ports'

/** An explanation beyond AWS's message. It is not sent to the caller, but `hsmlab why` prints it. `component` is the one that failed. */
export type Reason = Readonly<{ cause: string; cure?: string | undefined; component?: FailedComponent | undefined }>

/** An error as AWS reports it: a code of the service's model, or one of "Common Errors". */
export type AwsError = Readonly<{
  code: string
  message: string
  /** Needed if AWS's message does not explain the cause. */
  reason?: Reason | undefined
  /** For a cause that another service or protocol must tell apart from others with the same code. */
  reasonCode?: string | undefined
  /** Default: the status in the model, or else 400. */
  status?: number | undefined
  /** Members of the error's shape other than the message. */
  members?: Readonly<Record<string, unknown>> | undefined
  /** Response headers, such as S3's `x-amz-delete-marker` for a deleted object. */
  headers?: Readonly<Record<string, string>> | undefined
}>

export const awsError = (code: string, message: string, status?: number): AwsError => ({ code, message, status })

export const explained = (error: AwsError, cause: string, fix?: string): AwsError => ({
  ...error,
  reason: { cause, cure: fix },
})

/** The outcome of a call that fails. */
export type Refusal = E.Either<AwsError, never>

export const refuse = (code: string, message: string, status?: number, members?: AwsError['members']): Refusal =>
  E.left({ ...awsError(code, message, status), ...(members && { members }) })

/** For AWS's messages that do not explain the cause. `hsmlab why` shows it. */
export const refuseBecause = (code: string, message: string, cause: string, fix?: string): Refusal =>
  E.left(explained(awsError(code, message), cause, fix))

/** Marks an error as the result of a component's failure. */
export const causedBy = (component: FailedComponent, error: AwsError): AwsError => ({
  ...error,
  reason: { cause: error.message, ...error.reason, component },
})

/** Adds the name of a rule and its fix to an error. They follow AWS's message, because that is all that SDKs and tools print. */
export const withRule = (rule: Leniency, error: AwsError, fix: string): AwsError => ({
  ...explained(error, `${error.reason?.cause ?? error.message} ${ruleNote(rule)}`, error.reason?.cure ?? fix),
  message: `${error.message} ${ruleNote(rule)} ${fix}`,
})

/** Like `withRule`, for an outcome. */
export const failedByRule = <A>(rule: Leniency, outcome: E.Either<AwsError, A>, fix: string): E.Either<AwsError, A> =>
  E.isLeft(outcome) ? E.left(withRule(rule, outcome.left, fix)) : outcome

/** SDKs retry this error. */
export const internalError = (message: string): AwsError => awsError('InternalFailure', message, 500)
