import { RefusedBody, type Trailers } from '@hsmlab/aws-front'
import { utf8Bytes } from '@hsmlab/base'
import type { CryptoEngine } from '@hsmlab/ports'
import { type ByteReader, byteReader } from './byte-reader.ts'
import { s3Error } from './s3-error.ts'
import type { RequestSigner } from './verify-signature.ts'

/** Chunk signatures form a chain that starts with the request's signature. */
export type ChunkSigning = Readonly<{ signing: RequestSigner; seed: string }>

export type ChunkedOptions = Readonly<{
  hashes: Pick<CryptoEngine, 'sha256' | 'startHash'>
  /** If omitted, signatures are not verified. */
  signed?: ChunkSigning | undefined
  /** `x-amz-decoded-content-length`. */
  size: number
  /** Names of the fields that follow the body, in lower case. */
  announced: ReadonlyArray<string>
}>

export type DecodedBody = Readonly<{ stream: AsyncIterable<Uint8Array>; trailers: () => Trailers }>

const INCOMPLETE = 'You did not provide the number of bytes specified by the Content-Length HTTP header'
const CHUNK_HEAD = /^([\da-f]{1,16})(?:;chunk-signature=([\da-f]{64}))?$/i
const EMPTY_HASH = 'e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855'
const SIGNATURE_FIELD = 'x-amz-trailer-signature'

const incomplete = (): Error => new RefusedBody(s3Error('IncompleteBody', INCOMPLETE))
const malformed = (): Error =>
  new RefusedBody(s3Error('InvalidRequest', 'The body is not in the form of aws-chunked: a chunk has no valid size.'))
const wrongTrailer = (): Error =>
  new RefusedBody(
    s3Error(
      'MalformedTrailerError',
      'The request contained trailing data that was not well-formed or did not conform to our published schema.',
    ),
  )
const notSigned = (): Error =>
  new RefusedBody(
    s3Error(
      'SignatureDoesNotMatch',
      'The chunk signature we calculated does not match the signature you provided. Check your key and signing method.',
    ),
  )

/** Verifies the signature of each chunk, which also covers the previous signature. */
const signatureChain = ({ signing, seed }: ChunkSigning) => {
  let last = seed
  return (algorithm: string, given: string | undefined, ...hashes: ReadonlyArray<string>): void => {
    const signature = signing.sign(algorithm, last, ...hashes)
    if (signature !== given) throw notSigned()
    last = signature
  }
}

/** Reads the trailer fields after the last chunk. Some clients add an extra line break after a value. */
const readTrailers = async (reader: ByteReader): Promise<ReadonlyMap<string, string>> => {
  const fields = new Map<string, string>()
  for (let line = await reader.line(wrongTrailer); line !== undefined; line = await reader.line(wrongTrailer)) {
    if (line.trim() === '') continue
    const at = line.indexOf(':')
    if (at < 1) throw wrongTrailer()
    fields.set(line.slice(0, at).trim().toLowerCase(), line.slice(at + 1).trim())
  }
  return fields
}

/**
 * Decodes an `aws-chunked` body as it arrives ("Transferring Payload in Multiple Chunks", "Including Trailing Headers"). Chunks may have
 * any size. They are yielded before their signature is checked, so a caller must not commit them until the stream ends.
 */
export const chunkedBody = (
  source: AsyncIterable<Uint8Array>,
  { hashes, signed, size, announced }: ChunkedOptions,
): DecodedBody => {
  let trailers: Trailers = {}
  async function* decode(): AsyncGenerator<Uint8Array> {
    const iterator = source[Symbol.asyncIterator]()
    const reader = byteReader(iterator)
    const check = signed && signatureChain(signed)
    let total = 0
    for (;;) {
      const line = await reader.line(malformed)
      if (line === undefined) throw incomplete()
      const [, digits, signature] = CHUNK_HEAD.exec(line) ?? []
      if (digits === undefined) throw malformed()
      const length = Number.parseInt(digits, 16)
      total += length
      if (total > size) throw incomplete()
      const hash = check && hashes.startHash('SHA-256')
      for (let left = length; left > 0;) {
        const part = await reader.some(left)
        if (part === undefined) throw incomplete()
        hash?.update(part)
        left -= part.length
        yield part
      }
      check?.('AWS4-HMAC-SHA256-PAYLOAD', signature?.toLowerCase(), EMPTY_HASH, hash ? hash.digest().toHex() : '')
      if (length === 0) break
      if ((await reader.line(malformed)) !== '') throw malformed()
    }
    if (total !== size) throw incomplete()
    const fields = await readTrailers(reader)
    if (announced.some((name) => !fields.has(name))) throw wrongTrailer()
    const values = [...fields].filter(([name]) => name !== SIGNATURE_FIELD)
    if (check !== undefined && values.length > 0) {
      const text = values.map(([name, value]) => `${name}:${value}\n`).join('')
      check('AWS4-HMAC-SHA256-TRAILER', fields.get(SIGNATURE_FIELD), hashes.sha256(utf8Bytes(text)).toHex())
    }
    trailers = Object.fromEntries(values)
  }
  return { stream: decode(), trailers: () => trailers }
}
