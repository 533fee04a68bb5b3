import { utf8Bytes, utf8Text } from '@hsmlab/base'

const ASCII = /^[\0-\x7f]*$/

/** S3 lists keys in the order of their UTF-8 bytes. A string with one character per byte sorts in that order. */
export const inByteOrder = (key: string): string => (ASCII.test(key) ? key : String.fromCharCode(...utf8Bytes(key)))

/** The inverse of `inByteOrder`. The input must consist of complete UTF-8 sequences. */
export const textOf = (bytes: string): string =>
  ASCII.test(bytes) ? bytes : (utf8Text(Uint8Array.from(bytes, (character) => character.charCodeAt(0))) ?? bytes)

/** Sorts after every key that starts with `prefix`, because UTF-8 never uses the byte 255. */
export const afterPrefix = (prefix: string): string => `${prefix}\xff`
