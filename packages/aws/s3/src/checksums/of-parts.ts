import { Base64Codec, fromBase64, toBase64 } from '@hsmlab/base'
import type { ChecksumKind, StartChecksum } from '@hsmlab/ports'
import type { Checksum, Part } from '../state/events.ts'
import { combineCrc, CRC_FORMS } from './combine.ts'

const numberOf = (bytes: Uint8Array): bigint => bytes.reduce((sum, byte) => (sum << 8n) | BigInt(byte), 0n)

const bytesOf = (value: bigint, bits: number): Uint8Array =>
  Uint8Array.from({ length: bits / 8 }, (_, i) => Number((value >> BigInt(bits - 8 * (i + 1))) & 0xffn))

/** For CRCs, the checksum of the full object can be computed from the checksums of its parts. */
export const isCrc = (kind: ChecksumKind): kind is keyof typeof CRC_FORMS => kind in CRC_FORMS

type PartChecksum = Pick<Part, 'size' | 'checksum'>
const valuesOf = (parts: ReadonlyArray<PartChecksum>): ReadonlyArray<Uint8Array> =>
  parts.map(({ checksum }) => (Base64Codec.is(checksum?.value) ? fromBase64(checksum.value) : new Uint8Array(0)))

/** The digest of the digests of the parts. */
export const digestOfDigests = async (
  startChecksum: StartChecksum,
  kind: ChecksumKind,
  digests: ReadonlyArray<Uint8Array>,
): Promise<Uint8Array> => {
  const running = await startChecksum(kind)
  for (const digest of digests) running.update(digest)
  return running.digest()
}

/** The checksum of a multipart object ("Multipart upload checksums", Amazon S3 User Guide). Every part must have a checksum. */
export const checksumOfParts = async (
  startChecksum: StartChecksum,
  kind: ChecksumKind,
  isComposite: boolean,
  parts: ReadonlyArray<PartChecksum>,
): Promise<Checksum> => {
  const values = valuesOf(parts)
  if (isComposite || !isCrc(kind)) {
    const digest = await digestOfDigests(startChecksum, kind, values)
    return { kind, value: `${toBase64(digest)}-${parts.length}` }
  }
  const form = CRC_FORMS[kind]
  const [first = new Uint8Array(0), ...others] = values
  const whole = others.reduce(
    (sum, value, i) => combineCrc(form, sum, numberOf(value), parts[i + 1]?.size ?? 0),
    numberOf(first),
  )
  return { kind, value: toBase64(bytesOf(whole, form.bits)) }
}
