import { sha256 } from '@noble/hashes/sha2.js'
import { utf8Bytes } from '@hsmlab/base'

export const hexDigest = (text: string): string => sha256(utf8Bytes(text)).toHex()

/** The number of hex digits in an EC2 id. */
const EC2_ID_LENGTH = 17

/** A deterministic id in EC2's format, for a resource that exists by default. The same text always gives the same id. */
export const derivedId = (prefix: string, text: string): string =>
  `${prefix}-${hexDigest(text).slice(0, EC2_ID_LENGTH)}`
