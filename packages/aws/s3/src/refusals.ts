import * as E from 'fp-ts/lib/Either.js'
import { type AwsError, awsError, explained, type Refusal, refuse } from '@hsmlab/aws-front'
import { type StoreFailure, storeReason } from '@hsmlab/ports'

/** S3's errors, with AWS's messages ("Error responses", Amazon S3 API Reference). */

export const noSuchBucket = (BucketName: string): Refusal =>
  refuse('NoSuchBucket', 'The specified bucket does not exist', 404, { BucketName })
export const accessDenied = (cause: string, fix?: string): Refusal =>
  E.left(explained(awsError('AccessDenied', 'Access Denied', 403), cause, fix))
export const noSuchKey: Refusal = refuse('NoSuchKey', 'The specified key does not exist.', 404)
export const noSuchVersion = (Key: string, VersionId: string): Refusal =>
  refuse('NoSuchVersion', 'The specified version does not exist.', 404, { Key, VersionId })
export const noSuchUpload: Refusal = refuse(
  'NoSuchUpload',
  'The specified upload does not exist. The upload ID may be invalid, or the upload may have been aborted or completed.',
  404,
)
export const malformedXml: Refusal = refuse(
  'MalformedXML',
  'The XML you provided was not well-formed or did not validate against our published schema',
)

export const preconditionFailed = (condition: string): Refusal =>
  E.left({
    ...awsError('PreconditionFailed', 'At least one of the pre-conditions you specified did not hold', 412),
    members: { Condition: condition },
  })
/** This response has no body. */
export const notModified = (headers: Readonly<Record<string, string>>): Refusal =>
  E.left({ ...awsError('NotModified', 'Not Modified', 304), headers })
export const invalidArgument = (message: string, name: string, value?: string): Refusal =>
  E.left({ ...awsError('InvalidArgument', message, 400), members: { ArgumentName: name, ArgumentValue: value } })
export const headerNotImplemented = (Header: string, additionalMessage?: string): Refusal =>
  refuse('NotImplemented', 'A header you provided implies functionality that is not implemented', 501, {
    Header,
    additionalMessage,
  })

/** Adds the explanation that `hsmlab why` shows, where AWS's message does not name the cause. */
export const because = (refused: Refusal, cause: string): Refusal =>
  E.mapLeft((error: AwsError) => explained(error, cause))(refused)

/** An object's file cannot be written or read. SDKs retry after this error. */
export const filesFailed = (failure: StoreFailure): Refusal =>
  refuse('InternalError', `S3 cannot use its files: ${storeReason(failure)}.`, 500)
