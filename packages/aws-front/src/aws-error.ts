/** What hsmlab knows beyond AWS's message. The caller does not get it; `hsmlab why` shows it. */
export type Reason = Readonly<{ cause: string; cure?: string | undefined }>

/** An error as AWS reports it: a code of the service's model, or one of "Common Errors". */
export type AwsError = Readonly<{
  code: string
  message: string
  /** Needed where AWS's message does not tell the cause. */
  reason?: Reason | undefined
  /** Left out: the model's, else 400. */
  status?: number | undefined
  /** Members of the error's shape beside its message. */
  members?: Readonly<Record<string, unknown>> | undefined
  /** Headers of the answer: S3 has `x-amz-delete-marker` for an object that was deleted. */
  headers?: Readonly<Record<string, string>> | undefined
}>

export const awsError = (code: string, message: string, status?: number): AwsError => ({ code, message, status })

export const explained = (error: AwsError, cause: string, cure?: string): AwsError => ({
  ...error,
  reason: { cause, cure },
})

/** Lets SDKs try again. */
export const internalError = (message: string): AwsError => awsError('InternalFailure', message, 500)
