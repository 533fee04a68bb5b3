import * as E from 'fp-ts/lib/Either.js'
import {
  type Access,
  type AwsError,
  type Caller,
  readTimestamp,
  type SignatureFacts,
  writeTimestamp,
} from '@hsmlab/aws-front'
import type { HttpHead } from '@hsmlab/ports'
import type { ChunkSigning } from './chunked-body.ts'
import { OLD_SIGNATURE, type S3Signature } from './read-signature.ts'
import { s3Error } from './s3-error.ts'
import { type Hashes, signingFor, verifySignature } from './verify-signature.ts'

/** AWS accepts a clock skew of fifteen minutes. */
const SKEW_MICROS = 15 * 60_000_000

const microsOf = (time: string): number =>
  readTimestamp(time.replace(/^(\d{4})(\d\d)(\d\d)T(\d\d)(\d\d)(\d\d)Z$/, '$1-$2-$3T$4:$5:$6Z')) ?? 0

const textOf = (micros: number): string => String(writeTimestamp(Math.floor(micros / 1_000_000) * 1_000_000, 'iso8601'))

/** The error for a presigned URL that is not valid at `now`. */
const expiryOf = (signature: S3Signature, now: number): AwsError | undefined => {
  const { time, isOld = false, expiresSeconds = isOld ? 0 : undefined } = signature
  if (expiresSeconds === undefined) return undefined
  const begins = microsOf(time)
  const ends = begins + expiresSeconds * 1_000_000
  if (!isOld && begins > now + SKEW_MICROS) return s3Error('AccessDenied', 'Request is not valid yet')
  if (ends >= now) return undefined
  const members = { 'X-Amz-Expires': expiresSeconds, Expires: textOf(ends), ServerTime: textOf(now) }
  return s3Error('AccessDenied', 'Request has expired', members)
}

const skewOf = ({ time, expiresSeconds }: S3Signature, now: number): AwsError | undefined => {
  if (expiresSeconds !== undefined || Math.abs(microsOf(time) - now) <= SKEW_MICROS) return undefined
  return s3Error('RequestTimeTooSkewed', 'The difference between the request time and the current time is too large.', {
    RequestTime: time,
    ServerTime: textOf(now),
    MaxAllowedSkewMilliseconds: SKEW_MICROS / 1000,
  })
}

const signingOf = ({ time, payload, expiresSeconds, isOld }: S3Signature, now: number): SignatureFacts => ({
  isOld: isOld === true,
  isPresigned: isOld === true || expiresSeconds !== undefined,
  payload,
  ageMillis: expiresSeconds === undefined ? undefined : Math.max(0, Math.floor((now - microsOf(time)) / 1000)),
})

export type CallerIdentity = Readonly<{
  caller: Caller
  /** If omitted, signatures are not verified. */
  chunks?: ChunkSigning
}>

/** Identifies the caller from the request's signature. */
export const identify = (
  access: Access,
  hashes: Hashes,
  head: HttpHead,
  signature: S3Signature,
  nowMicros: number,
): E.Either<AwsError, CallerIdentity> => {
  const expired = expiryOf(signature, nowMicros)
  if (expired !== undefined) return E.left(expired)
  const holder = access.holderOf(signature, head)
  if (E.isLeft(holder)) return holder
  const { secretAccessKey } = holder.right
  const caller = { ...holder.right.caller, signing: signingOf(signature, nowMicros) }
  if (secretAccessKey === undefined) return E.right({ caller })
  if (signature.isOld === true) return E.left(OLD_SIGNATURE)
  const skew = skewOf(signature, nowMicros)
  if (skew !== undefined) return E.left(skew)
  const signing = signingFor(hashes, secretAccessKey, signature)
  const verified = verifySignature(hashes, signing, head, signature)
  return E.isLeft(verified) ? verified : E.right({ caller, chunks: { signing, seed: signature.signature } })
}
