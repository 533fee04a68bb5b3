import { createHash } from 'node:crypto'
import * as E from 'fp-ts/lib/Either.js'
import { readCiphertext } from '@hsmlab/aws-kms'
import type { CurrentObject } from '@hsmlab/aws-s3'
import { fromBase64 } from '@hsmlab/base'
import { hasFingerprint } from '@hsmlab/operator-api'
import type { Control } from '../logs/read-running-log.ts'

/** Larger objects and files are not read. */
export const CONTENT_BYTES_MAX = 16 * 1024 * 1024
/** The shortest ciphertext has 84 bytes, and so 112 characters in Base64. */
const ENCODED_LENGTH_MIN = 112
/** A fingerprint covers 16 bytes, which are 22 characters in Base64. */
const ENCODED_BLOCK_LENGTH = 22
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

/** The bytes themselves, and each stretch of Base64 or hexadecimal in them, decoded. Other characters may precede one, so every alignment is tried. */
const decodingsOf = (content: Uint8Array, lengthMin: number): ReadonlyArray<Buffer> => {
  const bytes = Buffer.from(content.buffer, content.byteOffset, content.length)
  const matches = (text: string, pattern: RegExp) =>
    (text.match(pattern) ?? []).filter(({ length }) => length >= lengthMin)
  const encoded = matches(bytes.toString('latin1').replaceAll(/\\[rn]|[\\\r\n]/g, ''), /[\w+/-]+/g)
  const decoded = encoded.flatMap((text) => [
    ...[0, 1, 2, 3].map((skipped) => Buffer.from(text.slice(skipped), 'base64')),
    ...matches(text, /[\da-f]+/gi).flatMap((hex) => [hex, hex.slice(1)].map((digits) => Buffer.from(digits, 'hex'))),
  ])
  return [bytes, ...decoded]
}

/**
 * Finds KMS ciphertexts in some bytes: raw, as in a message of the AWS Encryption SDK, or in Base64 or hexadecimal, as in JSON. Returns the
 * key id of each. Other bytes can look like a ciphertext, so ignore ids of keys that never existed.
 */
export const ciphertextKeyIds = (content: Uint8Array): ReadonlyArray<string> =>
  decodingsOf(content, ENCODED_LENGTH_MIN).flatMap(rawKeyIds)

/** Selects the fingerprints of recorded calls whose ciphertext is in some bytes: raw, or in Base64 or hexadecimal. */
export const ciphertextsIn = (
  content: Uint8Array | undefined,
  fingerprints: ReadonlyArray<string>,
): ReadonlyArray<string> => {
  if (content === undefined || fingerprints.length === 0) return []
  const all = Buffer.concat(decodingsOf(content, ENCODED_BLOCK_LENGTH))
  return fingerprints.filter((fingerprint) => hasFingerprint(all, fingerprint))
}

export const digestOf = (bytes: Uint8Array): string => createHash('sha256').update(bytes).digest('hex')

/** A search reads the objects of hundreds of runs, so the cache keeps bytes only while something else uses them. */
type Content = Readonly<{ digest: string; keyIds: ReadonlyArray<string>; bytes?: WeakRef<Uint8Array> }>

/** What has been read of objects, by their stored checksum. One cache can serve many instances. */
export type ContentCache = Map<string, Content>

const checksumOf = ({ checksum, etag, size }: CurrentObject): string =>
  `${size} ${checksum === undefined ? etag : `${checksum.kind} ${checksum.value}`}`

/** Clients choose different checksums, and the ETag of an encrypted object is random. Only an unread object is known by its checksum. */
export const contentOf = (object: CurrentObject, cache: ContentCache): Content =>
  cache.get(checksumOf(object)) ?? { digest: checksumOf(object), keyIds: [] }

export const isCached = (object: CurrentObject, cache: ContentCache): boolean => cache.has(checksumOf(object))

/** Reads objects, and adds them to the cache. It leaves out those that are large, or whose key is unusable. */
export const readContents = async (
  { call }: Control,
  objects: ReadonlyArray<CurrentObject>,
  cache: ContentCache,
): Promise<ReadonlyMap<CurrentObject, Uint8Array | undefined>> => {
  const read = async (object: CurrentObject): Promise<Uint8Array | undefined> => {
    const { bucket, key, size } = object
    if (size > CONTENT_BYTES_MAX) return undefined
    const pieces: Uint8Array[] = []
    if (E.isLeft(await call('readObject', { bucket, key }, ({ bytes }) => pieces.push(fromBase64(bytes)))))
      return undefined
    const whole = Buffer.concat(pieces)
    cache.set(checksumOf(object), {
      digest: digestOf(whole),
      keyIds: ciphertextKeyIds(whole),
      bytes: new WeakRef(whole),
    })
    return whole
  }
  const all = new Map<CurrentObject, Uint8Array | undefined>()
  for (const object of objects) all.set(object, contentOf(object, cache).bytes?.deref() ?? (await read(object)))
  return all
}
