import * as E from 'fp-ts/lib/Either.js'
import { type Call, type Outcome, refuse } from '@hsmlab/aws-front'
import { Base64Codec, fromBase64 } from '@hsmlab/base'
import { CHECKSUM_KINDS, type ChecksumKind } from '@hsmlab/ports'
import type { Checksum } from '../state/events.ts'

/** Each checksum algorithm has its own member in S3's API. */
type MemberOf<Kind extends ChecksumKind> = `Checksum${Kind}`
export type ChecksumMembers = Readonly<{ [Kind in ChecksumKind as MemberOf<Kind>]?: string | undefined }>

export type ChecksumRequest = ChecksumMembers &
  Readonly<{ ChecksumAlgorithm?: ChecksumKind | undefined; ContentMD5?: string | undefined }>

/** The algorithm that S3 uses if the client chooses none ("Checking object integrity", Amazon S3 User Guide). */
const DEFAULT_KIND = 'CRC64NVME'

export const memberOf = <Kind extends ChecksumKind>(kind: Kind): MemberOf<Kind> => `Checksum${kind}`

/** A composite checksum ends with `-` and the number of parts. */
export const isComposite = (checksum: Checksum | undefined): boolean => checksum?.value.includes('-') === true

export const withoutPartCount = ({ kind, value }: Checksum): Checksum => ({ kind, value: value.replace(/-\d+$/, '') })

/** A checksum as response members. */
export const checksumMembers = (
  checksum: Checksum | undefined,
): ChecksumMembers & Readonly<{ ChecksumType?: 'COMPOSITE' | 'FULL_OBJECT' }> =>
  checksum === undefined
    ? {}
    : {
        [memberOf(checksum.kind)]: checksum.value,
        ChecksumType: isComposite(checksum) ? 'COMPOSITE' : 'FULL_OBJECT',
      }

/** The checksum value that a request provides, if any. */
export const givenChecksum = (requested: ChecksumMembers): Outcome<Checksum | undefined> => {
  const given = CHECKSUM_KINDS.flatMap((kind) => {
    const value = requested[memberOf(kind)]
    return value === undefined ? [] : [{ kind, value }]
  })
  return given.length > 1
    ? refuse('InvalidRequest', 'Expecting a single x-amz-checksum- header. Multiple checksum Types are not allowed.')
    : E.right(given[0])
}

const BYTES: Readonly<Record<ChecksumKind, number>> = {
  CRC32: 4,
  CRC32C: 4,
  CRC64NVME: 8,
  SHA1: 20,
  SHA256: 32,
  SHA512: 64,
  MD5: 16,
  XXHASH64: 8,
  XXHASH3: 8,
  XXHASH128: 16,
}

/** Whether the value has the right format for its algorithm. */
export const isWellFormed = ({ kind, value }: Checksum): boolean =>
  Base64Codec.is(value) && fromBase64(value).length === BYTES[kind]

/** The algorithm to compute while the body arrives. */
export const kindOf = (request: ChecksumRequest, given: Checksum | undefined): ChecksumKind =>
  given?.kind ?? request.ChecksumAlgorithm ?? DEFAULT_KIND

/** The checksum in the request's trailer. Call this after the body has been read. */
export const trailingChecksum = ({ trailers }: Pick<Call, 'trailers'>, kind: ChecksumKind): string | undefined =>
  trailers?.()[`x-amz-checksum-${kind.toLowerCase()}`]
