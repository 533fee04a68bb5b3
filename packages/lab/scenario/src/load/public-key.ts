import { createPublicKey, type KeyObject } from 'node:crypto'
import { CKA } from '@hsmlab/pkcs11'
import type { Key, Program } from '../program/program.ts'

/** The DER bytes that precede the point in a P-256 SubjectPublicKeyInfo (RFC 5480 §2). */
const P256_SPKI_PREFIX = Buffer.from('3059301306072a8648ce3d020106082a8648ce3d030107034200', 'hex')
const ROOM = 1024

const read = async (program: Program, session: number, key: Key, types: ReadonlyArray<number>) => {
  const rooms = types.map((type) => ({ type, room: ROOM }))
  const { attributes } = await program.done('C_GetAttributeValue', session, key, rooms)
  return attributes.map(({ value }) => (value instanceof Uint8Array ? Buffer.from(value) : Buffer.alloc(0)))
}

/** Exports the public key of a P-256 pair for use with OpenSSL. */
export const p256PublicKey = async (program: Program, session: number, key: Key): Promise<KeyObject> => {
  const [point = Buffer.alloc(0)] = await read(program, session, key, [CKA.CKA_EC_POINT])
  // CKA_EC_POINT is a DER OCTET STRING, here of less than 128 bytes.
  const der = Buffer.concat([P256_SPKI_PREFIX, point.subarray(2)])
  return createPublicKey({ key: der, format: 'der', type: 'spki' })
}

/** Exports the public key of an RSA pair for use with OpenSSL. */
export const rsaPublicKey = async (program: Program, session: number, key: Key): Promise<KeyObject> => {
  const [n, e] = await read(program, session, key, [CKA.CKA_MODULUS, CKA.CKA_PUBLIC_EXPONENT])
  const jwk = { kty: 'RSA', n: n?.toString('base64url') ?? '', e: e?.toString('base64url') ?? '' }
  return createPublicKey({ key: jwk, format: 'jwk' })
}
