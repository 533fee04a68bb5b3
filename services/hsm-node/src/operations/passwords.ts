import { toBase64, utf8Bytes, utf8Text } from '@hsmlab/base'
import {
  isPassword,
  noOnesVerifier,
  PASSWORD_SALT_BYTES,
  passwordVerifier,
  type PasswordVerifier,
} from '@hsmlab/crypto'
import { isLocked, type SealedVerifier, type UserRecord } from '@hsmlab/domain/hsm'
import type { LoginState } from '@hsmlab/operator-api'
import { byteReader, byteWriter, type Role } from '@hsmlab/protocol'
import type { HsmCore } from '../device/hsm-core.ts'
import { PURPOSE } from '../keys/sealer.ts'

/** Lengths are in characters ("HSM user management requirements"). A colon is reserved, because it separates user and password in a PIN. */
const PASSWORD_LENGTH_MIN = 8
const PASSWORD_LENGTH_MAX = 32
const COLON = 0x3a

export const isPasswordAllowed = (password: Uint8Array): boolean => {
  const characters = password.reduce((count, byte) => count + ((byte & 0xc0) === 0x80 ? 0 : 1), 0)
  return characters >= PASSWORD_LENGTH_MIN && characters <= PASSWORD_LENGTH_MAX && !password.includes(COLON)
}

const encodeVerifier = ({ iterations, salt, hash }: PasswordVerifier): Uint8Array =>
  byteWriter(128).u32(iterations).bytes(salt).bytes(hash).finish()

const decodeVerifier = (bytes: Uint8Array): PasswordVerifier | undefined => {
  const reader = byteReader(bytes)
  const verifier = { iterations: reader.u32(), salt: reader.bytes(), hash: reader.bytes() }
  return reader.finished() ? verifier : undefined
}

/** The passwords of a new HSM and of the ready-made cluster. The manual prints them, so a slow hash would only delay every start. */
const PUBLISHED_PASSWORDS: ReadonlyArray<string | undefined> = ['password', 'password1']
const PUBLISHED_ITERATIONS = 1

export const isPublished = (password: Uint8Array): boolean => PUBLISHED_PASSWORDS.includes(utf8Text(password))

type Needs = Pick<HsmCore, 'engine' | 'passwordCache' | 'random' | 'sealer' | 'settings'>

/** Hashes with a fresh salt, asynchronously, and seals the result for this user. */
export const hashPassword = async (
  { engine, passwordCache, random, sealer, settings }: Needs,
  username: string,
  password: Uint8Array,
): Promise<SealedVerifier> => {
  const salt = random.bytes(PASSWORD_SALT_BYTES)
  const iterations = isPublished(password) ? PUBLISHED_ITERATIONS : settings.passwordIterations
  const verifier = encodeVerifier(await passwordVerifier(engine, password, salt, iterations))
  passwordCache.add(verifier, password)
  return sealer.seal(PURPOSE.verifier(username), verifier)
}

/** Also false for a verifier of another HSM or another user. A password that has matched before is not hashed again. */
export const checkPassword = async (
  { engine, passwordCache, sealer, settings }: Needs,
  { username, verifier }: UserRecord,
  password: Uint8Array,
): Promise<boolean> => {
  const encoded = sealer.open(PURPOSE.verifier(username), verifier)
  if (encoded === undefined) return false
  if (passwordCache.has(encoded, password)) return true
  const decoded = decodeVerifier(encoded)
  const matches = decoded !== undefined && (await isPassword(engine, decoded, password))
  if (matches) passwordCache.add(encoded, password)
  else if (decoded !== undefined && decoded.iterations < settings.passwordIterations)
    await pretendToCheck({ engine, settings }, password)
  return matches
}

/**
 * Caches comparisons with well-known passwords, by a digest of verifier and password. An HSM that was restored from a backup has the
 * verifiers of its source, so the HSMs of one process share the hashing.
 */
const compared = new Map<string, Promise<boolean>>()
const COMPARED_MAX = 256

const checkPublished = async (core: Needs, user: UserRecord, password: string): Promise<boolean> => {
  const verifier = core.sealer.open(PURPOSE.verifier(user.username), user.verifier)
  if (verifier === undefined) return false
  const key = `${toBase64(core.engine.sha256(verifier))} ${password}`
  const holds = compared.get(key) ?? checkPassword(core, user, utf8Bytes(password))
  if (compared.size === COMPARED_MAX) compared.clear()
  compared.set(key, holds)
  return holds
}

/** The result that a login with a well-known password would have. It counts no attempt and writes no event. */
export const loginState = async (
  core: Needs,
  user: UserRecord | undefined,
  role: Role,
  password: string,
): Promise<LoginState> => {
  if (user === undefined || user.role !== role) return 'missing'
  if (!(await checkPublished(core, user, password))) return 'changed'
  if (isLocked(user)) return 'locked'
  return user.signer?.mfa === true ? 'second-factor' : 'holds'
}

/** Takes as long as the check of a wrong password, so that the time does not reveal why a login was refused. */
export const pretendToCheck = async (
  { engine, settings }: Pick<Needs, 'engine' | 'settings'>,
  password: Uint8Array,
): Promise<void> => {
  await isPassword(engine, noOnesVerifier(settings.passwordIterations), password)
}
