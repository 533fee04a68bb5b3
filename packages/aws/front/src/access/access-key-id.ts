const DIGITS = 'ABCDEFGHIJKLMNOPQRSTUVWXYZ234567'
const FORM = /^A[KS]IA[A-Z2-7]{16}$/

/** Base32 (RFC 4648 §6) with exactly `length` characters. */
export const base32 = (value: bigint, length: number): string =>
  [...value.toString(32).padStart(length, '0')].map((digit) => DIGITS.charAt(Number.parseInt(digit, 32))).join('')

export const numberOf = (bytes: Uint8Array): bigint => bytes.reduce((value, byte) => value * 256n + BigInt(byte), 0n)

const fromBase32 = (text: string): bigint =>
  [...text].reduce((value, character) => value * 32n + BigInt(DIGITS.indexOf(character)), 0n)

/** The number of random bits after the account in a key id. */
const DRAWN_BITS = 39n

/** Builds a long-term or temporary access key id. As on AWS, bits 2 to 41 encode the account. */
export const keyIdOf = (prefix: 'AKIA' | 'ASIA', account: string, drawn: bigint): string => {
  const own = BigInt.asUintN(Number(DRAWN_BITS), drawn)
  return prefix + base32((((1n << 40n) | BigInt(account)) << DRAWN_BITS) | own, 16)
}

/** The account of an access key id. The id is either the twelve digits of the account, or encodes the account in its bits. */
export const accountOfKeyId = (accessKeyId: string): string | undefined => {
  if (/^\d{12}$/.test(accessKeyId)) return accessKeyId
  if (!FORM.test(accessKeyId)) return undefined
  const account = BigInt.asUintN(40, fromBase32(accessKeyId.slice(4)) >> DRAWN_BITS)
  return account < 1_000_000_000_000n ? String(account).padStart(12, '0') : undefined
}
