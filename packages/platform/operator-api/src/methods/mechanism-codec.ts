import * as E from 'fp-ts/lib/Either.js'
import * as t from 'io-ts'
import { Base64Codec, fromBase64, toBase64 } from '@hsmlab/base'
import type { Mechanism } from '@hsmlab/pkcs11'
import { byteReader, byteWriter, readParameter, writeParameter } from '@hsmlab/protocol'

const read = (bytes: Uint8Array): Mechanism | undefined => {
  const reader = byteReader(bytes)
  const type = reader.u32()
  const parameter = readParameter(reader)
  return parameter === undefined || !reader.finished() ? undefined : { type, parameter }
}

const write = ({ type, parameter }: Mechanism): string => {
  const writer = byteWriter().u32(type)
  writeParameter(writer, parameter)
  return toBase64(writer.finish())
}

const isMechanism = (u: unknown): u is Mechanism => typeof u === 'object' && u !== null && 'parameter' in u

/** A mechanism with its parameter, as base64 of its encoding in a request to an HSM. */
export const MechanismCodec = new t.Type<Mechanism, string>(
  'Mechanism',
  isMechanism,
  (u, context) => {
    const text = Base64Codec.decode(u)
    const mechanism = E.isRight(text) ? read(fromBase64(text.right)) : undefined
    return mechanism === undefined ? t.failure(u, context) : t.success(mechanism)
  },
  write,
)
