import * as E from 'fp-ts/lib/Either.js'
import { type Outcome, type Refusal, refuse } from '@hsmlab/aws-front'
import { Base64Codec, fromBase64, toBase64 } from '@hsmlab/base'
import type { HasChecksums, HasCryptoEngine, HasRandom } from '@hsmlab/ports'
import { invalidArgument } from '../refusals.ts'

/** A customer-provided key (SSE-C), which the client sends with each request for the object. */
export type CustomerKey = Readonly<{ key: Uint8Array; keyMd5: string }>

export type CustomerKeyRequest = Readonly<{
  SSECustomerAlgorithm?: string | undefined
  SSECustomerKey?: string | undefined
  SSECustomerKeyMD5?: string | undefined
}>

const KEY_BYTES = 32
const SALT_BYTES = 16

const bytesOf = (text: string): Uint8Array | undefined => (Base64Codec.is(text) ? fromBase64(text) : undefined)

const HEADER = 'x-amz-server-side-encryption'

/** AWS names this one header for all errors in the headers of SSE-C. */
export const invalidEncryption = (message: string, value?: string): Refusal => invalidArgument(message, HEADER, value)

/** Parses the three SSE-C headers. Returns `Right(undefined)` if they are absent. */
export const readCustomerKey = async (
  { startChecksum }: HasChecksums,
  { SSECustomerAlgorithm: algorithm, SSECustomerKey: keyText, SSECustomerKeyMD5: md5 }: CustomerKeyRequest,
): Promise<Outcome<CustomerKey | undefined>> => {
  if (algorithm === undefined && keyText === undefined && md5 === undefined) return E.right(undefined)
  const start = 'Requests specifying Server Side Encryption with Customer provided keys must provide'
  if (algorithm === undefined) return invalidEncryption(`${start} a valid encryption algorithm.`)
  if (algorithm !== 'AES256') {
    return refuse(
      'InvalidEncryptionAlgorithmError',
      'The Encryption request you specified is not valid. Supported value: AES256.',
      400,
      { ArgumentName: HEADER, ArgumentValue: algorithm },
    )
  }
  if (keyText === undefined) return invalidEncryption(`${start} an appropriate secret key.`)
  if (md5 === undefined) return invalidEncryption(`${start} the client calculated MD5 of the secret key.`)
  const key = bytesOf(keyText)
  if (key?.length !== KEY_BYTES) {
    return invalidEncryption('The secret key was invalid for the specified algorithm.')
  }
  const running = await startChecksum('MD5')
  running.update(key)
  return toBase64(running.digest()) === md5
    ? E.right({ key, keyMd5: md5 })
    : invalidEncryption('The calculated MD5 hash of the key did not match the hash that was provided.')
}

type Engine = HasCryptoEngine['engine']

const proofWith = ({ hmacSha256 }: Engine, salt: Uint8Array, key: Uint8Array): string =>
  toBase64(Uint8Array.of(...salt, ...hmacSha256(key, salt)))

/** A value that verifies the key in later requests without revealing the key. */
export const proofOf = ({ engine, random }: HasCryptoEngine & HasRandom, key: Uint8Array): string =>
  proofWith(engine, random.bytes(SALT_BYTES), key)

export const isProven = ({ engine }: HasCryptoEngine, proof: string, key: Uint8Array): boolean => {
  const salt = bytesOf(proof)?.subarray(0, SALT_BYTES)
  return salt !== undefined && proofWith(engine, salt, key) === proof
}
