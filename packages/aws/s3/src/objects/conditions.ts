import * as E from 'fp-ts/lib/Either.js'
import type { Outcome, Refusal } from '@hsmlab/aws-front'
import { headerNotImplemented, noSuchKey, notModified, preconditionFailed } from '../refusals.ts'
import type { ObjectVersion, Version } from '../state/versions.ts'
import { wholeSeconds } from '../whole-seconds.ts'

type ReadConditions = Readonly<{
  IfMatch?: string | undefined
  IfNoneMatch?: string | undefined
  IfModifiedSince?: number | undefined
  IfUnmodifiedSince?: number | undefined
}>

/** Responses have the ETag in double quotes. */
export const quoted = (etag: string): string => `"${etag}"`
export const unquoted = (etag: string): string => etag.trim().replace(/^(W\/)?"(.*)"$/, '$2')

const names = (condition: string, etag: string): boolean =>
  condition.split(',').some((each) => each.trim() === '*' || unquoted(each) === etag)

/** The first condition that fails. An ETag condition takes precedence over a date condition (RFC 9110 §13.2.2). */
const failedOf = (
  { IfMatch, IfNoneMatch, IfModifiedSince, IfUnmodifiedSince }: ReadConditions,
  { etag, at }: Pick<ObjectVersion, 'etag' | 'at'>,
  now: number,
): Readonly<{ name: string; isOnlyOld: boolean }> | undefined => {
  if (IfMatch !== undefined && !names(IfMatch, etag)) return { name: 'If-Match', isOnlyOld: false }
  if (IfMatch === undefined && IfUnmodifiedSince !== undefined && wholeSeconds(at) > wholeSeconds(IfUnmodifiedSince)) {
    return { name: 'If-Unmodified-Since', isOnlyOld: false }
  }
  if (IfNoneMatch !== undefined) {
    return names(IfNoneMatch, etag) ? { name: 'If-None-Match', isOnlyOld: true } : undefined
  }
  // A date in the future is ignored.
  if (IfModifiedSince !== undefined && IfModifiedSince <= now && wholeSeconds(at) <= wholeSeconds(IfModifiedSince)) {
    return { name: 'If-Modified-Since', isOnlyOld: true }
  }
  return undefined
}

/** Checks the preconditions of a read. */
export const checkRead = (conditions: ReadConditions, version: ObjectVersion, now: number): Outcome<void> => {
  const failed = failedOf(conditions, version, now)
  if (failed === undefined) return E.right(undefined)
  return failed.isOnlyOld ? notModified({ etag: quoted(version.etag) }) : preconditionFailed(failed.name)
}

/** Checks the preconditions on the source of a copy. */
export const checkCopy = (conditions: ReadConditions, version: ObjectVersion, now: number): Outcome<void> => {
  const failed = failedOf(conditions, version, now)
  return failed === undefined ? E.right(undefined) : preconditionFailed(`x-amz-copy-source-${failed.name}`)
}

/** Checks If-Match against the newest version, for a write or a deletion. */
export const checkMatch = (condition: string | undefined, current: Version | undefined): Outcome<void> => {
  if (condition === undefined) return E.right(undefined)
  if (current === undefined || current.isMarker === true) return noSuchKey
  return names(condition, current.etag) ? E.right(undefined) : preconditionFailed('If-Match')
}

const wrongValue = (header: string): Refusal =>
  headerNotImplemented(header, `We don't accept the provided value of ${header} header for this API`)

/** Checks the preconditions for overwriting `current` ("Conditional writes", Amazon S3 User Guide). */
export const checkWrite = (
  { IfMatch, IfNoneMatch }: Pick<ReadConditions, 'IfMatch' | 'IfNoneMatch'>,
  current: Version | undefined,
): Outcome<void> => {
  if (IfNoneMatch === undefined) return IfMatch === '*' ? wrongValue('If-Match') : checkMatch(IfMatch, current)
  if (IfMatch !== undefined)
    return headerNotImplemented('If-Match,If-None-Match', 'Multiple conditional request headers present in the request')
  if (IfNoneMatch !== '*') return wrongValue('If-None-Match')
  return current === undefined || current.isMarker === true ? E.right(undefined) : preconditionFailed('If-None-Match')
}
