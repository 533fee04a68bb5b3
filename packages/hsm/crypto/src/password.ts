import { equalBytes } from '@hsmlab/base'
import type { Primitives } from './engine.ts'

/**
 * The default number of PBKDF2 iterations, which is a cluster setting. A login runs on every HSM of the cluster, and this value keeps it
 * within 30 ms for three HSMs on one machine.
 */
export const PASSWORD_ITERATIONS_DEFAULT = 30_000
/** The limit for verifiers from outside. More iterations would block an HSM for seconds on each login. */
export const PASSWORD_ITERATIONS_MAX = 10_000_000
export const PASSWORD_SALT_BYTES = 16
const HASH_BYTES = 32

/** The stored form of a password. It is still secret, because it allows offline guessing. */
export type PasswordVerifier = Readonly<{ iterations: number; salt: Uint8Array; hash: Uint8Array }>

/** PBKDF2 with HMAC-SHA-256 (SP 800-132) of a password; `salt` 16 random bytes. */
export const passwordVerifier = async (
  primitives: Primitives,
  password: Uint8Array,
  salt: Uint8Array,
  iterations: number,
): Promise<PasswordVerifier> => ({
  iterations,
  salt,
  hash: await primitives.pbkdf2Sha256(password, salt, iterations, HASH_BYTES),
})

/** Checks a password against a verifier. Wrong and correct passwords take the same time. */
export const isPassword = async (
  primitives: Primitives,
  verifier: PasswordVerifier,
  password: Uint8Array,
): Promise<boolean> => {
  const { salt, iterations, hash } = verifier
  if (iterations < 1 || iterations > PASSWORD_ITERATIONS_MAX) return false
  return equalBytes(hash, await primitives.pbkdf2Sha256(password, salt, iterations, hash.length))
}

/** A verifier that matches no password. Checking it makes a login take as long for an unknown user as for a known user. */
export const noOnesVerifier = (iterations: number): PasswordVerifier => ({
  iterations,
  salt: new Uint8Array(PASSWORD_SALT_BYTES),
  hash: new Uint8Array(HASH_BYTES),
})
