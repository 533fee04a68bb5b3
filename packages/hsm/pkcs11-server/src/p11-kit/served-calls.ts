import * as E from 'fp-ts/lib/Either.js'
import { type Rejection, rejection } from '@hsmlab/pkcs11'
import { type Reply, whenDone } from '../call-result.ts'
import type { CryptokiConnection } from '../cryptoki-connection.ts'
import { type Call, CALLS, type CallName } from './calls.ts'
import { type Dialect, DIALECTS, type Generation } from './dialect.ts'
import { HANDLERS, TAKES_WIDE_SLOTS } from './handlers.ts'
import { joinedCalls } from './joined-calls.ts'
import { readReport, REPORT } from './reported-refusal.ts'
import type { WireReader } from './wire-reader.ts'

export type Handler = (connection: CryptokiConnection, ...values: ReadonlyArray<unknown>) => Reply<unknown>

/** A call and its handler. `handler` is missing if CloudHSM's library does not support the call. */
export type ServedCall = Readonly<{ name: CallName; call: Call; handler: Handler | undefined }>

const NAMES = Object.keys(CALLS) as ReadonlyArray<CallName>

const SERVED = NAMES.map((name): ServedCall => ({
  name,
  call: CALLS[name],
  handler: HANDLERS[name] as Handler | undefined,
}))

/** The calls by number. An unlisted number belongs to a newer library. */
const BY_NUMBER: ReadonlyMap<number, ServedCall> = new Map(
  [...SERVED, ...joinedCalls(SERVED)].map((served) => [served.call.number, served]),
)

const INSTEAD: Readonly<Partial<Record<string, string>>> = {
  C_InitToken: 'A cluster is initialized through the AWS API.',
  C_InitPIN: 'An admin creates a user with: cloudhsm-cli user create --username USER --role crypto-user',
  C_SetPIN: 'Change passwords with: cloudhsm-cli user change-password --username USER --role crypto-user',
}

export const notSupported = (name: string): Rejection =>
  rejection('CKR_FUNCTION_NOT_SUPPORTED', `CloudHSM's library does not have ${name}.`, INSTEAD[name])

export type Request = Readonly<{ served: ServedCall; values: ReadonlyArray<unknown> }>
/** A call that is refused during decoding. */
export type RefusedRequest = Readonly<{ name: string; refusal: Rejection }>
/** A decoded request. `malformed` means that the body does not match this dialect. */
export type DecodedRequest = Request | 'malformed' | RefusedRequest

/**
 * Restores the 64-bit arguments that a message quotes. Handlers get them rounded to 53 bits. No valid argument is that large once
 * `slotId` has decoded it, so only refusals need the exact value.
 */
const withExactNumbers = (refusal: Rejection, numbers: ReadonlyArray<bigint>): Rejection => ({
  ...refusal,
  message: refusal.message.replaceAll(/\b(?:0x[0-9a-f]+|\d+)\b/g, (text) => {
    const exact = numbers.find((each) => Number(each) === Number(text))
    if (exact === undefined) return text
    return text.startsWith('0x') ? `0x${exact.toString(16)}` : String(exact)
  }),
})

const quotingExactly = ({ handler, ...served }: ServedCall, numbers: ReadonlyArray<bigint>): ServedCall => {
  const restore = E.mapLeft((refusal: Rejection) => withExactNumbers(refusal, numbers))
  return { ...served, handler: handler && ((...values) => whenDone(handler(...values), restore)) }
}

/** Decodes a request body: call number, signature string and arguments. */
const decodeRequest = (
  reader: WireReader,
  source: Uint8Array,
  from: number,
  to: number,
  dialect: Dialect,
): DecodedRequest => {
  reader.reset(source, from, to, dialect)
  const number = reader.u32()
  const length = dialect.ofModule ? undefined : reader.u32()
  if (reader.failed()) return 'malformed'
  if (number === REPORT && dialect.ofModule) return readReport(reader)
  const served = BY_NUMBER.get(number)
  if (served === undefined) return { name: `call ${number} of p11-kit`, refusal: notSupported('this function') }
  const { requestText } = served.call
  if (length !== undefined && (length !== requestText.length || !reader.skip(requestText))) return 'malformed'
  const values = served.call.readRequest(reader)
  const refusal = reader.refusal()
  const wide = reader.wideNumbers()
  if (refusal !== undefined) return { name: served.name, refusal: withExactNumbers(refusal, wide ?? []) }
  if (!reader.finished()) return 'malformed'
  // p11-kit's library passes any slot number on.
  if (served.name === 'C_GetSlotList' && !dialect.ofModule) return { served, values: values.with(0, TAKES_WIDE_SLOTS) }
  return { served: wide === undefined ? served : quotingExactly(served, wide), values }
}

/** hsmlab's module sends a seed of this size in the third argument of C_Initialize, followed by the program's settings file, if any. */
const SEED_BYTES = 16

/** Splits the program's settings file off a C_Initialize request. */
export const withoutSettings = (
  request: Request,
  { ofModule }: Dialect,
): Readonly<{ request: Request; settings?: Uint8Array }> => {
  const [handshake, flags, given] = request.values
  const isAbsent = !(given instanceof Uint8Array) || given.length <= SEED_BYTES
  if (!ofModule || request.served.name !== 'C_Initialize' || isAbsent) return { request }
  const values = [handshake, flags, given.slice(0, SEED_BYTES)]
  return { request: { ...request, values }, settings: given.slice(SEED_BYTES) }
}

/** Tries the possible dialects, starting with `spoken`, and returns the one that decodes the body. */
export const decodeInSomeDialect = (
  reader: WireReader,
  source: Uint8Array,
  from: number,
  to: number,
  generation: Generation,
  spoken: Dialect,
): Readonly<{ decoded: DecodedRequest; dialect: Dialect }> => {
  const decoded = decodeRequest(reader, source, from, to, spoken)
  if (decoded !== 'malformed') return { decoded, dialect: spoken }
  for (const dialect of DIALECTS[generation]) {
    const next = dialect === spoken ? 'malformed' : decodeRequest(reader, source, from, to, dialect)
    if (next !== 'malformed') return { decoded: next, dialect }
  }
  return { decoded, dialect: spoken }
}

const BEGINNINGS = {
  Encrypt: 'C_EncryptInit',
  Decrypt: 'C_DecryptInit',
  Digest: 'C_DigestInit',
  Sign: 'C_SignInit',
  Verify: 'C_VerifyInit',
} as const

/** Identifies a call's operation from the first bytes of its body. Returns `undefined` if the call is not part of an operation. */
export const beginningOf = (
  reader: WireReader,
  source: Uint8Array,
  from: number,
  to: number,
  dialect: Dialect,
): Readonly<{ begin: (typeof BEGINNINGS)[keyof typeof BEGINNINGS]; session: number }> | undefined => {
  reader.reset(source, from, to, dialect)
  const name = BY_NUMBER.get(reader.u32())?.name ?? ''
  if (!dialect.ofModule) reader.string()
  const session = reader.u64()
  const kind = /^C_(Encrypt|Decrypt|Digest|Sign|Verify)(?:Update|Final)?$/.exec(name)?.[1] as keyof typeof BEGINNINGS
  return kind === undefined || reader.failed() ? undefined : { begin: BEGINNINGS[kind], session }
}
