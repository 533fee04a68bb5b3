import { createCipheriv, createDecipheriv } from 'node:crypto'

/** The format of an encrypted file, matching native/cipher.c and native/descriptors.c. */

const PAGE_BYTES = 4096
const BLOCK_BYTES = 16
const FNV_START = 14695981039346656037n
const FNV_PRIME = 1099511628211n
const ALL = (1n << 64n) - 1n

/**
 * `path` is relative to the data folder. Table files are numbered by their path. All other files in a subfolder share one number, because
 * postgres renames them.
 */
const numberOf = (path: string): bigint => {
  const name = path.slice(path.lastIndexOf('/') + 1)
  const isTable = /^(base|global)\//.test(path) && /^\d/.test(name)
  const named = isTable ? path : path.slice(0, path.indexOf('/'))
  let sum = FNV_START
  for (const byte of Buffer.from(named)) sum = ((sum ^ BigInt(byte)) * FNV_PRIME) & ALL
  return sum | 1n
}

const tweakOf = (file: bigint, page: number): Buffer => {
  const tweak = Buffer.alloc(BLOCK_BYTES)
  tweak.writeBigUInt64LE(file, 0)
  tweak.writeBigUInt64LE(BigInt(page), 8)
  return tweak
}

const run = (key: Uint8Array, tweak: Buffer, bytes: Buffer, decrypts = false): Buffer =>
  (decrypts ? createDecipheriv : createCipheriv)('aes-256-xts', key, tweak).update(bytes)

/** Masks the bytes after the last whole block of a file. */
const masked = (key: Uint8Array, file: bigint, page: number, blocks: number, bytes: Buffer): Buffer => {
  const start = Buffer.alloc(BLOCK_BYTES)
  start.set([bytes.length, blocks])
  const mask = run(key, tweakOf(~file & ALL, page), start)
  return Buffer.from(bytes.map((byte, index) => byte ^ (mask[index] ?? 0)))
}

/** The first four bytes almost always decide the result. */
const isHole = (bytes: Buffer, at: number): boolean =>
  bytes.readUInt32LE(at) === 0 && bytes.readBigUInt64LE(at) === 0n && bytes.readBigUInt64LE(at + 8) === 0n

const changePage = (key: Uint8Array, file: bigint, page: number, bytes: Buffer, decrypts: boolean): Buffer => {
  const end = bytes.length - (bytes.length % BLOCK_BYTES)
  const whole = end === 0 ? Buffer.alloc(0) : run(key, tweakOf(file, page), bytes.subarray(0, end), decrypts)
  if (decrypts) {
    for (let at = 0; at < end; at += BLOCK_BYTES) if (isHole(bytes, at)) whole.fill(0, at, at + BLOCK_BYTES)
  }
  if (end === bytes.length) return whole
  return Buffer.concat([whole, masked(key, file, page, end / BLOCK_BYTES, bytes.subarray(end))])
}

/** Files at the top of the data folder have no rows, and are plain. */
const isPlain = (path: string): boolean => !path.includes('/')

/**
 * Re-encrypts pages of a file with another key. `path` is relative to the data folder. `bytes` starts at page `first` and contains whole
 * pages, or extends to the end of the file. An `undefined` key means plaintext.
 */
export const withOtherKey = (
  path: string,
  first: number,
  bytes: Buffer,
  from: Uint8Array | undefined,
  to: Uint8Array | undefined,
): Buffer => {
  if (isPlain(path)) return bytes
  const file = numberOf(path)
  const pages: Buffer[] = []
  for (let at = 0; at < bytes.length; at += PAGE_BYTES) {
    const page = first + at / PAGE_BYTES
    const old = bytes.subarray(at, at + PAGE_BYTES)
    const plain = from === undefined ? old : changePage(from, file, page, old, true)
    pages.push(to === undefined ? plain : changePage(to, file, page, plain, false))
  }
  return Buffer.concat(pages)
}

/** The read size, in whole pages. */
export const RUN_BYTES = 256 * PAGE_BYTES
export const pageAt = (offset: number): number => offset / PAGE_BYTES
