import { createHash } from 'node:crypto'
import * as E from 'fp-ts/lib/Either.js'
import { readCiphertext } from '@hsmlab/aws-kms'
import type { CurrentObject } from '@hsmlab/aws-s3'
import { fromBase64 } from '@hsmlab/event-sourcing'
import type { Control } from '../logs/read-running-log.ts'

/** Larger objects and files are not read. */
export const CONTENT_BYTES_MAX = 16 * 1024 * 1024
/** The shortest ciphertext has 84 bytes, and so 112 characters in Base64. */
const ENCODED_LENGTH_MIN = 112
/** A ciphertext begins with its version, the type of its key id, and the first byte of the account, which is always 0. */
const BEGINNINGS = [Buffer.of(1, 0, 0), Buffer.of(1, 1, 0)]

const [SEALED_AT, NONCE_BYTES] = [56, 12]

/** Binary formats are full of small numbers that look like the beginning, but a nonce has hardly any zeros. */
const isRandom = (nonce: Buffer): boolean =>
  nonce.reduce((zeros, byte) => zeros + Number(byte === 0), 0) < NONCE_BYTES / 2

const rawKeyIds = (bytes: Buffer): ReadonlyArray<string> =>
  BEGINNINGS.flatMap((beginning) => {
    const found: string[] = []
    for (let at = bytes.indexOf(beginning); at >= 0; at = bytes.indexOf(beginning, at + 1)) {
      if (!isRandom(bytes.subarray(at + SEALED_AT, at + SEALED_AT + NONCE_BYTES))) continue
      const keyId = readCiphertext(bytes.subarray(at))?.head.keyId
      if (keyId !== undefined) found.push(keyId)
    }
    return found
  })

/** Other characters may precede the encoded bytes, so every alignment is tried. */
const decodings = (text: string): ReadonlyArray<Buffer> => [
  ...[0, 1, 2, 3].map((skipped) => Buffer.from(text.slice(skipped), 'base64')),
  ...(text.match(/[\da-f]+/gi) ?? [])
    .filter(({ length }) => length >= ENCODED_LENGTH_MIN)
    .flatMap((hex) => [hex, hex.slice(1)].map((digits) => Buffer.from(digits, 'hex'))),
]

/**
 * Finds KMS ciphertexts in some bytes: raw, as in a message of the AWS Encryption SDK, or in Base64 or hexadecimal, as in JSON. Returns the
 * key id of each. Other bytes can look like a ciphertext, so ignore ids of keys that never existed.
 */
export const ciphertextKeyIds = (content: Uint8Array): ReadonlyArray<string> => {
  const bytes = Buffer.from(content.buffer, content.byteOffset, content.length)
  const text = bytes.toString('latin1').replaceAll(/\\[rn]|[\\\r\n]/g, '')
  const encoded = (text.match(/[\w+/-]+/g) ?? []).filter(({ length }) => length >= ENCODED_LENGTH_MIN)
  return [bytes, ...encoded.flatMap(decodings)].flatMap(rawKeyIds)
}

type Content = Readonly<{ digest: string; keyIds: ReadonlyArray<string> }>

/** What has been read of objects, by their stored checksum. One cache can serve many instances. */
export type ContentCache = Map<string, Content>

const checksumOf = ({ checksum, etag, size }: CurrentObject): string =>
  `${size} ${checksum === undefined ? etag : `${checksum.kind} ${checksum.value}`}`

/** Clients choose different checksums, and the ETag of an encrypted object is random. Only an unread object is known by its checksum. */
export const contentOf = (object: CurrentObject, cache: ContentCache): Content =>
  cache.get(checksumOf(object)) ?? { digest: checksumOf(object), keyIds: [] }

export const isCached = (object: CurrentObject, cache: ContentCache): boolean => cache.has(checksumOf(object))

/** Adds objects to the cache. It leaves out those that are large, or whose key is unusable. */
export const readContents = async (
  { call }: Control,
  objects: ReadonlyArray<CurrentObject>,
  cache: ContentCache,
): Promise<void> => {
  for (const object of objects) {
    const { bucket, key, size } = object
    if (size > CONTENT_BYTES_MAX || isCached(object, cache)) continue
    const pieces: Uint8Array[] = []
    if (E.isLeft(await call('readObject', { bucket, key }, ({ bytes }) => pieces.push(fromBase64(bytes))))) continue
    const whole = Buffer.concat(pieces)
    cache.set(checksumOf(object), {
      digest: createHash('sha256').update(whole).digest('hex'),
      keyIds: ciphertextKeyIds(whole),
    })
  }
}
