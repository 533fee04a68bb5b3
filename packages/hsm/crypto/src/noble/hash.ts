import { hmac } from '@noble/hashes/hmac.js'
import { sha1 } from '@noble/hashes/legacy.js'
import { sha224, sha256, sha384, sha512 } from '@noble/hashes/sha2.js'
import type { RunningHash } from '../engine.ts'
import type { HashName } from '../hashes.ts'

const NOBLE = { 'SHA-1': sha1, 'SHA-224': sha224, 'SHA-256': sha256, 'SHA-384': sha384, 'SHA-512': sha512 }

export const nobleHash = (name: HashName, message: Uint8Array): Uint8Array => NOBLE[name](message)

export const nobleStartHash = (name: HashName): RunningHash => {
  const running = NOBLE[name].create()
  return { update: (part) => void running.update(part), digest: () => running.digest() }
}

export const nobleHmac = (name: HashName, key: Uint8Array, message: Uint8Array): Uint8Array =>
  hmac(NOBLE[name], key, message)
