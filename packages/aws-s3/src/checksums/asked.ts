import * as E from 'fp-ts/lib/Either.js'
import type { Call, Outcome } from '@hsmlab/aws-front'
import { Base64Codec, fromBase64 } from '@hsmlab/event-sourcing'
import { CHECKSUM_KINDS, type ChecksumKind } from '@hsmlab/ports'
import { refuse } from '../refusals.ts'
import type { Checksum } from '../state/events.ts'

/** Each kind has a member of its own in S3's API. */
type MemberOf<Kind extends ChecksumKind> = `Checksum${Kind}`
export type ChecksumMembers = Readonly<{ [Kind in ChecksumKind as MemberOf<Kind>]?: string | undefined }>

export type ChecksumAsked = ChecksumMembers &
  Readonly<{ ChecksumAlgorithm?: ChecksumKind | undefined; ContentMD5?: string | undefined }>

/** What S3 computes for clients that choose nothing ("Checking object integrity", Amazon S3 User Guide). */
const DEFAULT_KIND = 'CRC64NVME'

export const memberOf = <Kind extends ChecksumKind>(kind: Kind): MemberOf<Kind> => `Checksum${kind}`

/** Of a composite checksum, `-` and the number of parts follow the value. */
export const isComposite = (checksum: Checksum | undefined): boolean => checksum?.value.includes('-') === true

export const withoutPartCount = ({ kind, value }: Checksum): Checksum => ({ kind, value: value.replace(/-\d+$/, '') })

/** A checksum as answers have it. */
export const shownChecksum = (
  checksum: Checksum | undefined,
): ChecksumMembers & Readonly<{ ChecksumType?: 'COMPOSITE' | 'FULL_OBJECT' }> =>
  checksum === undefined
    ? {}
    : {
        [memberOf(checksum.kind)]: checksum.value,
        ChecksumType: isComposite(checksum) ? 'COMPOSITE' : 'FULL_OBJECT',
      }

/** The checksum that a request names with its value, if any. */
export const givenChecksum = (asked: ChecksumMembers): Outcome<Checksum | undefined> => {
  const given = CHECKSUM_KINDS.flatMap((kind) => {
    const value = asked[memberOf(kind)]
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

/** Whether the value can be a checksum of its kind. */
export const isWellFormed = ({ kind, value }: Checksum): boolean =>
  Base64Codec.is(value) && fromBase64(value).length === BYTES[kind]

/** The kind to compute while the bytes come. */
export const kindOf = (asked: ChecksumAsked, given: Checksum | undefined): ChecksumKind =>
  given?.kind ?? asked.ChecksumAlgorithm ?? DEFAULT_KIND

/** What a client sends after the bytes. Call it when they have been read. */
export const trailingChecksum = ({ trailers }: Pick<Call, 'trailers'>, kind: ChecksumKind): string | undefined =>
  trailers?.()[`x-amz-checksum-${kind.toLowerCase()}`]
