import * as E from 'fp-ts/lib/Either.js'
import { canonicalJson, parseJsonBytes, utf8Bytes, utf8Text } from '@hsmlab/base'
import type { Mechanism } from '@hsmlab/pkcs11'
import { byteReader, byteWriter } from './bytes.ts'
import { readParameter, writeParameter } from './mechanism-parameter.ts'
import type { Role } from './views.ts'
import { SecondFactor } from './quorum-bodies.ts'

/** `sign`, `encrypt`, `decrypt`: one single-part operation. `signature` only with `verify`, else empty. */
export type CryptoRequest = Readonly<{
  handle: number
  mechanism: Mechanism
  input: Uint8Array
  signature: Uint8Array
}>

/**
 * `login`, `createUser` and `changePassword`: the operations that carry a password, in a buffer that can be wiped.
 * `changedAt`: the time of a change, in microseconds of Unix time, the same for all HSMs.
 */
export type PasswordRequest = Readonly<{
  commandId: string
  role: Role
  username: string
  password: Uint8Array
  factor?: SecondFactor
  changedAt?: number
}>

const NO_FACTOR: Uint8Array = new Uint8Array(0)

/** The size of a request without input and signature, in bytes. Only long parameters need more. */
const CRYPTO_REQUEST_OVERHEAD = 48

export const encodeCryptoRequest = ({ handle, mechanism, input, signature }: CryptoRequest): Uint8Array => {
  const writer = byteWriter(CRYPTO_REQUEST_OVERHEAD + input.length + signature.length)
    .u64(handle)
    .u32(mechanism.type)
  writeParameter(writer, mechanism.parameter)
  return writer.bytes(input).bytes(signature).finish()
}

/** `undefined`: the body is malformed. The byte fields are views into `body`. */
export const decodeCryptoRequest = (body: Uint8Array): CryptoRequest | undefined => {
  const reader = byteReader(body)
  const handle = reader.u64()
  const type = reader.u32()
  const parameter = readParameter(reader)
  const input = reader.bytes()
  const signature = reader.bytes()
  if (parameter === undefined || !reader.finished()) return undefined
  return { handle, mechanism: { type, parameter }, input, signature }
}

const ROLES: ReadonlyArray<Role> = ['admin', 'crypto-user']

export const encodePasswordRequest = (request: PasswordRequest): Uint8Array => {
  const { commandId, role, username, password, factor, changedAt } = request
  const writer = byteWriter()
    .bytes(utf8Bytes(commandId))
    .u8(ROLES.indexOf(role))
    .bytes(utf8Bytes(username))
    .bytes(password)
  if (factor !== undefined || changedAt !== undefined) {
    writer.bytes(factor === undefined ? NO_FACTOR : utf8Bytes(canonicalJson(SecondFactor.encode(factor))))
  }
  if (changedAt !== undefined) writer.u64(changedAt)
  return writer.finish()
}

/** `undefined`: the body is malformed. `password` is a view into `body`. */
export const decodePasswordRequest = (body: Uint8Array): PasswordRequest | undefined => {
  const reader = byteReader(body)
  const commandId = utf8Text(reader.bytes())
  const role = ROLES[reader.u8()]
  const username = utf8Text(reader.bytes())
  const password = reader.bytes()
  const factorBytes = reader.remaining() === 0 ? NO_FACTOR : reader.bytes()
  const changedAt = reader.remaining() === 0 ? {} : { changedAt: reader.u64() }
  if (commandId === undefined || role === undefined || username === undefined || !reader.finished()) return undefined
  if (factorBytes.length === 0) return { commandId, role, username, password, ...changedAt }
  const factor = SecondFactor.decode(parseJsonBytes(factorBytes))
  return E.isLeft(factor) ? undefined : { commandId, role, username, password, factor: factor.right, ...changedAt }
}

export type LoggedInRole = Role | 'unactivated-admin'
const LOGGED_IN_ROLES: ReadonlyArray<LoggedInRole> = ['admin', 'crypto-user', 'unactivated-admin']

/** The reply of `login`: the role of the login. On a cluster before activation `admin` is the PRECO. */
export const encodeLoginReply = (role: LoggedInRole): Uint8Array => Uint8Array.of(LOGGED_IN_ROLES.indexOf(role))
export const decodeLoginReply = (body: Uint8Array): LoggedInRole | undefined =>
  body.length === 1 ? LOGGED_IN_ROLES[body[0] ?? LOGGED_IN_ROLES.length] : undefined

/** The request of `random`: the number of bytes, as u32. */
export const encodeRandomRequest = (count: number): Uint8Array => byteWriter(4).u32(count).finish()
export const decodeRandomRequest = (body: Uint8Array): number | undefined => {
  const reader = byteReader(body)
  const count = reader.u32()
  return reader.finished() ? count : undefined
}

/** The operation code of a heartbeat. Its `requestId` is 0, and it needs no answer. */
export const BEAT_ROW_OPERATION = 1

/** Stands for a request that the fault `throttle` has chosen. An HSM answers it as if its queue were full. */
export const EXCESS_OPERATION = 29
/** The `ckr` of a row with request id 0 and no body, with which an HSM announces that it closes the channel. */
export const CLOSING_ROW = 29

/**
 * The heartbeat of client and HSM. The HSM sends one every 50 ms, with its log position and whether it serves keys. A client
 * with `serving: false` is idle: the HSM only answers its heartbeats.
 */
export type Beat = Readonly<{ membershipVersion: number; position: number; serving: boolean; outstanding: number }>

export const encodeBeat = (beat: Beat): Uint8Array =>
  byteWriter(32)
    .u32(beat.membershipVersion)
    .u64(beat.position)
    .u8(beat.serving ? 1 : 0)
    .u32(beat.outstanding)
    .finish()

export const decodeBeat = (body: Uint8Array): Beat | undefined => {
  const reader = byteReader(body)
  const beat = {
    membershipVersion: reader.u32(),
    position: reader.u64(),
    serving: reader.u8() === 1,
    outstanding: reader.u32(),
  }
  return reader.finished() ? beat : undefined
}
