import { createHash } from 'node:crypto'
import { crc32, crc32c } from 'node:zlib'
import type { IHasher } from 'hash-wasm'
import type { ChecksumKind, RunningChecksum, StartChecksum } from '@hsmlab/ports'
import { plain } from '../openssl/bytes.ts'

// @types/node lacks this function.
declare module 'node:zlib' {
  function crc32c(bytes: Uint8Array, value?: number): number
}

/** The polynomial of "NVM Command Set Specification" §5.2.1.3.4, reversed. */
const CRC64NVME_POLYNOMIAL = '9a6c9329ac4bc9b5'

const OPENSSL_NAMES = { SHA1: 'sha1', SHA256: 'sha256', SHA512: 'sha512', MD5: 'md5' } as const
const hashers = () => import('./wasm-hashers.ts')
const HASHERS = {
  CRC64NVME: async () => (await hashers()).createCRC64(CRC64NVME_POLYNOMIAL),
  XXHASH64: async () => (await hashers()).createXXHash64(),
  XXHASH3: async () => (await hashers()).createXXHash3(),
  XXHASH128: async () => (await hashers()).createXXHash128(),
} as const
type HasherKind = keyof typeof HASHERS

const viaOpenssl = (name: string): RunningChecksum => {
  const running = createHash(name)
  return { update: (part) => void running.update(part), digest: () => plain(running.digest()), drop: () => undefined }
}

const viaZlib = (crc: typeof crc32c): RunningChecksum => {
  let value = 0
  return {
    update: (part) => {
      value = crc(part, value)
    },
    digest: () => Uint8Array.of(value >>> 24, value >>> 16, value >>> 8, value),
    drop: () => undefined,
  }
}

/** Each hasher has its own memory and takes half a millisecond to create, so finished hashers are reused. */
const SPARE_MAX = 8

/** Computes checksums: by OpenSSL, by zlib, and the remaining algorithms in WebAssembly. */
export const nodeChecksums = (): StartChecksum => {
  const spare = new Map<HasherKind, IHasher[]>()
  const isHasherKind = (kind: ChecksumKind): kind is HasherKind => kind in HASHERS

  const viaHasher = (kind: HasherKind, hasher: IHasher): RunningChecksum => {
    hasher.init()
    const giveBack = (): void => {
      const others = spare.get(kind) ?? []
      if (others.length < SPARE_MAX) spare.set(kind, [...others, hasher])
    }
    return {
      update: (part) => void hasher.update(part),
      digest: () => {
        const value = hasher.digest('binary').slice()
        giveBack()
        return value
      },
      drop: giveBack,
    }
  }

  return (kind) => {
    if (kind === 'CRC32') return viaZlib(crc32)
    if (kind === 'CRC32C') return viaZlib(crc32c)
    if (!isHasherKind(kind)) return viaOpenssl(OPENSSL_NAMES[kind])
    const found = spare.get(kind)?.pop()
    return found === undefined ? HASHERS[kind]().then((created) => viaHasher(kind, created)) : viaHasher(kind, found)
  }
}
