import { type DecodeOptions, type Token, Tokenizer, Type } from 'cborg'
import * as E from 'fp-ts/lib/Either.js'
import { EpochTime, type WireValue } from './wire-value.ts'

/** Far more than any request of the models needs, and far less than the call stack allows. */
const DEPTH_MAX = 64

/** The tag of seconds since 1970 (RFC 8949 §3.4.2). */
export const EPOCH_TIME_TAG = 1
/** Initial bytes (RFC 8949 §3.2). */
const [CHUNKED_BYTES, CHUNKED_TEXT, BREAK] = [0x5f, 0x7f, 0xff]

const OPTIONS: DecodeOptions = { allowBigInt: true, coerceUndefinedToNull: true, rejectInvalidUtf8: true }

/** Its message never contains bytes of the body, which may be secret. */
class InvalidCbor extends Error {}

/** cborg's own `decode` has no depth limit, and rejects strings of indefinite length. So only its tokenizer is used. */
const decode = (body: Uint8Array): WireValue => {
  let offset = 0
  const invalid = (problem: string): InvalidCbor => new InvalidCbor(`${problem} (at byte ${offset})`)
  const skip = (byte: number): boolean => {
    if (body[offset] !== byte) return false
    offset += 1
    return true
  }
  const nextToken = (): Token => {
    if (offset >= body.length) throw invalid('it ends in the middle of a value')
    const tokenizer = new Tokenizer(body.subarray(offset), OPTIONS)
    try {
      const token = tokenizer.next()
      offset += tokenizer.pos()
      return token
    } catch {
      throw invalid('a value is malformed or incomplete')
    }
  }
  /** `count` is `Infinity` for an indefinite length. */
  const repeat = <Item>(count: number, read: () => Item): Item[] => {
    const items: Item[] = []
    while (count === Infinity ? !skip(BREAK) : items.length < count) items.push(read())
    return items
  }
  const readChunks = <Chunk>(type: Type): Chunk[] =>
    repeat(Infinity, () => {
      const token = nextToken()
      if (token.type !== type) throw invalid('a string has a chunk of another type')
      return token.value as Chunk
    })
  const readMap = (count: number, depth: number): WireValue => {
    const entries = repeat(count, (): readonly [string, WireValue] => {
      const key = readValue(depth)
      if (typeof key !== 'string') throw invalid('a map key is not a text string')
      return [key, readValue(depth)]
    })
    const map = Object.fromEntries(entries)
    if (Object.keys(map).length < entries.length) throw invalid('a map has a duplicate key')
    return map
  }
  const readTagged = (tag: unknown, depth: number): WireValue => {
    if (tag !== EPOCH_TIME_TAG) throw invalid('it has a tag other than 1, the tag of timestamps')
    const seconds = readValue(depth)
    if (typeof seconds !== 'number') throw invalid('a timestamp is not a number')
    return new EpochTime(seconds)
  }
  const readValue = (depth: number): WireValue => {
    if (depth > DEPTH_MAX) throw invalid(`it is nested more than ${DEPTH_MAX} levels deep`)
    if (skip(CHUNKED_TEXT)) return readChunks<string>(Type.string).join('')
    if (skip(CHUNKED_BYTES)) return Uint8Array.from(readChunks<Uint8Array>(Type.bytes).flatMap((chunk) => [...chunk]))
    const token = nextToken()
    if (token.type === Type.break) throw invalid('it has a break code in place of a value')
    if (token.type === Type.array) return repeat(token.value as number, () => readValue(depth + 1))
    if (token.type === Type.map) return readMap(token.value as number, depth + 1)
    if (token.type === Type.tag) return readTagged(token.value, depth + 1)
    return typeof token.value === 'bigint' ? Number(token.value) : (token.value as WireValue)
  }
  const value = readValue(0)
  if (offset < body.length) throw invalid('more bytes follow the first value')
  return value
}

/** Decodes a request body of Smithy RPC v2 CBOR. `undefined` becomes `null`. Left: a message that names the problem. */
export const readCbor = (body: Uint8Array): E.Either<string, WireValue> => {
  try {
    // Slices of a Buffer would share its memory.
    return E.right(decode(new Uint8Array(body.buffer, body.byteOffset, body.length)))
  } catch (error) {
    if (error instanceof InvalidCbor) return E.left(`The request body is not valid CBOR: ${error.message}.`)
    throw error
  }
}
