import * as E from 'fp-ts/lib/Either.js'
import type { Outcome } from '@hsmlab/aws-front'
import { noSuchKey, notModified, preconditionFailed, refuse } from '../refusals.ts'
import type { ObjectVersion, Version } from '../state/versions.ts'

type ReadConditions = Readonly<{
  IfMatch?: string | undefined
  IfNoneMatch?: string | undefined
  IfModifiedSince?: number | undefined
  IfUnmodifiedSince?: number | undefined
}>

const SECOND_MICROS = 1_000_000

/** Responses have the ETag in double quotes. */
export const quoted = (etag: string): string => `"${etag}"`
export const unquoted = (etag: string): string => etag.trim().replace(/^(W\/)?"(.*)"$/, '$2')

const names = (condition: string, etag: string): boolean =>
  condition.split(',').some((each) => each.trim() === '*' || unquoted(each) === etag)

/** HTTP has dates in whole seconds. */
const secondsOf = (micros: number): number => Math.floor(micros / SECOND_MICROS)

/** The first condition that fails. An ETag condition takes precedence over a date condition (RFC 9110 §13.2.2). */
const failedOf = (
  { IfMatch, IfNoneMatch, IfModifiedSince, IfUnmodifiedSince }: ReadConditions,
  { etag, at }: Pick<ObjectVersion, 'etag' | 'at'>,
  now: number,
): Readonly<{ name: string; isOnlyOld: boolean }> | undefined => {
  if (IfMatch !== undefined && !names(IfMatch, etag)) return { name: 'If-Match', isOnlyOld: false }
  if (IfMatch === undefined && IfUnmodifiedSince !== undefined && secondsOf(at) > secondsOf(IfUnmodifiedSince)) {
    return { name: 'If-Unmodified-Since', isOnlyOld: false }
  }
  if (IfNoneMatch !== undefined) {
    return names(IfNoneMatch, etag) ? { name: 'If-None-Match', isOnlyOld: true } : undefined
  }
  // A date in the future is ignored.
  if (IfModifiedSince !== undefined && IfModifiedSince <= now && secondsOf(at) <= secondsOf(IfModifiedSince)) {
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

/** Checks the preconditions for overwriting `current` ("Conditional writes", Amazon S3 User Guide). */
export const checkWrite = (
  { IfMatch, IfNoneMatch }: Pick<ReadConditions, 'IfMatch' | 'IfNoneMatch'>,
  current: Version | undefined,
): Outcome<void> => {
  const etag = current?.isMarker === true ? undefined : current?.etag
  if (IfNoneMatch !== undefined && IfNoneMatch !== '*') {
    return refuse('NotImplemented', 'A header you provided implies functionality that is not implemented', 501, {
      Header: 'If-None-Match',
    })
  }
  if (IfNoneMatch !== undefined && etag !== undefined) return preconditionFailed('If-None-Match')
  if (IfMatch === undefined) return E.right(undefined)
  if (etag === undefined) return noSuchKey
  return names(IfMatch, etag) ? E.right(undefined) : preconditionFailed('If-Match')
}
