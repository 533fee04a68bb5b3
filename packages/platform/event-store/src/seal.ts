import { equalBytes, invariant } from '@hsmlab/base'
import type { Primitives } from '@hsmlab/crypto'

/** SHA-256 is the only primitive that a log needs. */
export type HasSha256 = Readonly<{ primitives: Pick<Primitives, 'sha256'> }>

export const HASH_BYTES = 32
const BLOCK_BYTES = 64

/** Domain separation: the first byte of all hashed or sealed data, so that a record cannot pass as a snapshot, or a head as a cell. */
export const DOMAIN = { genesis: 0, record: 1, snapshot: 2, head: 3, cell: 4 } as const

/** HMAC-SHA-256 of a hash. */
export type Mac = (hash: Uint8Array) => Uint8Array

/** HMAC-SHA-256 (RFC 2104) of 32-byte hashes, with precomputed padded keys. Two one-shot hashes cost half as much as an HMAC object. */
export const macUnder = ({ primitives }: HasSha256, macKey: Uint8Array): Mac => {
  invariant(macKey.length === HASH_BYTES, 'a MAC key has 32 bytes')
  const inner = new Uint8Array(BLOCK_BYTES + HASH_BYTES).fill(0x36, 0, BLOCK_BYTES)
  const outer = new Uint8Array(BLOCK_BYTES + HASH_BYTES).fill(0x5c, 0, BLOCK_BYTES)
  macKey.forEach((byte, i) => {
    inner[i] = byte ^ 0x36
    outer[i] = byte ^ 0x5c
  })
  return (hash) => {
    inner.set(hash, BLOCK_BYTES)
    outer.set(primitives.sha256(inner), BLOCK_BYTES)
    return primitives.sha256(outer)
  }
}

/** Authenticates small documents as MAC(32) ‖ body. The body starts with its domain byte. */
export type Seal = Readonly<{
  seal: (body: Uint8Array) => Uint8Array
  /** Returns the body, `malformed` for a wrong domain or size, or `mac` for an invalid MAC. */
  open: (sealed: Uint8Array, domain: number, bodyBytesMin: number) => Uint8Array | 'malformed' | 'mac'
}>

export const sealUnder = (env: HasSha256, macKey: Uint8Array): Seal => {
  const mac = macUnder(env, macKey)
  const tagOf = (body: Uint8Array): Uint8Array => mac(env.primitives.sha256(body))
  return {
    seal: (body) => {
      const sealed = new Uint8Array(HASH_BYTES + body.length)
      sealed.set(tagOf(body))
      sealed.set(body, HASH_BYTES)
      return sealed
    },
    open: (sealed, domain, bodyBytesMin) => {
      const body = sealed.subarray(HASH_BYTES)
      if (body.length < bodyBytesMin || body[0] !== domain) return 'malformed'
      return equalBytes(tagOf(body), sealed.subarray(0, HASH_BYTES)) ? body : 'mac'
    },
  }
}
