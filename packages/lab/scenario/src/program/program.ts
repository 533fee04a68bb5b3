import * as E from 'fp-ts/lib/Either.js'
import { utf8Bytes } from '@hsmlab/base'
import type { CallName, P11KitClient, RequestOf, ResponseOf } from '@hsmlab/pkcs11-server/p11-kit'
import { type CkmName, type CkrName, CKU } from '@hsmlab/pkcs11'
import { attributes, mechanism, P256, READ_WRITE, type Template } from './template.ts'

export type Key = number
export type KeyPair = readonly [publicKey: Key, privateKey: Key]

/** A PKCS#11 program with one connection over p11-kit's protocol. */
export type Program = Readonly<{
  /** Left: the return value, when it is not CKR_OK. */
  call: <N extends CallName>(name: N, ...values: RequestOf<N>) => Promise<E.Either<CkrName, ResponseOf<N>>>
  /** Resolves to the result. Rejects with `CallFailed` when the return value is not CKR_OK. */
  done: <N extends CallName>(name: N, ...values: RequestOf<N>) => Promise<ResponseOf<N>>
  openSession: () => Promise<number>
  /** `pin` has CloudHSM's format: `user:password`. */
  login: (session: number, pin: string) => Promise<void>
  generateAes: (session: number, template: Template) => Promise<Key>
  generateEc: (session: number, template: Template) => Promise<KeyPair>
  generateRsa: (session: number, template: Template) => Promise<KeyPair>
  find: (session: number, template: Template) => Promise<ReadonlyArray<Key>>
  /** C_SignInit and C_Sign. `length` is the size of the signature buffer in bytes. */
  sign: (
    session: number,
    name: CkmName,
    key: Key,
    message: Uint8Array,
    length: number,
  ) => Promise<E.Either<CkrName, Uint8Array>>
  /** Signs a digest of 32 bytes with CKM_ECDSA. */
  signDigest: (session: number, key: Key, digest: Uint8Array) => Promise<E.Either<CkrName, Uint8Array>>
  close: () => void
  isClosed: () => boolean
}>

/** The program name under which hsmlab records the PKCS#11 calls of built-in clients and steps. */
export const BUILT_IN_PROGRAM = 'hsmlab chaos run'

/** A call returned a value other than CKR_OK. */
export class CallFailed extends Error {
  readonly code: CkrName
  constructor(name: CallName, code: CkrName) {
    super(`${name}: ${code}`)
    this.code = code
  }
}

const RSA_BITS = 2048
const F4 = Uint8Array.of(1, 0, 1)
const SLOTS_MAX = 16
const FOUND_MAX = 1000
const P256_SIGNATURE_SIZE = 64

export const programOver = (client: P11KitClient, ends: Pick<Program, 'close' | 'isClosed'>): Program => {
  const call: Program['call'] = async (name, ...values) => {
    const answer = await client.call(name, values)
    return E.isLeft(answer) ? E.left(answer.left._tag) : answer
  }
  const done: Program['done'] = async (name, ...values) => {
    const answer = await call(name, ...values)
    if (E.isLeft(answer)) throw new CallFailed(name, answer.left)
    return answer.right
  }
  const generatePair = async (
    session: number,
    name: CkmName,
    publicTemplate: Template,
    template: Template,
  ): Promise<KeyPair> => {
    const { publicKey, privateKey } = await done(
      'C_GenerateKeyPair',
      session,
      mechanism(name),
      attributes({ ...publicTemplate, CKA_VERIFY: true, ...template }),
      attributes({ CKA_SIGN: true, ...template }),
    )
    return [publicKey, privateKey]
  }
  const sign: Program['sign'] = async (session, name, key, message, length) => {
    const begun = await call('C_SignInit', session, mechanism(name), key)
    if (E.isLeft(begun)) return begun
    const signed = await call('C_Sign', session, message, length)
    if (E.isLeft(signed)) return signed
    return typeof signed.right === 'number' ? E.left('CKR_BUFFER_TOO_SMALL') : E.right(signed.right.slice())
  }
  return {
    call,
    done,
    ...ends,
    openSession: async () => {
      const slots = await done('C_GetSlotList', 1, SLOTS_MAX)
      return done('C_OpenSession', typeof slots === 'number' ? 0 : Number(slots[0] ?? 0), READ_WRITE)
    },
    login: async (session, pin) => {
      await done('C_Login', session, CKU.CKU_USER, utf8Bytes(pin))
    },
    generateAes: (session, template) =>
      done('C_GenerateKey', session, mechanism('CKM_AES_KEY_GEN'), attributes({ CKA_VALUE_LEN: 32, ...template })),
    generateEc: (session, template) => generatePair(session, 'CKM_EC_KEY_PAIR_GEN', { CKA_EC_PARAMS: P256 }, template),
    generateRsa: (session, template) =>
      generatePair(
        session,
        'CKM_RSA_X9_31_KEY_PAIR_GEN',
        { CKA_MODULUS_BITS: RSA_BITS, CKA_PUBLIC_EXPONENT: F4 },
        template,
      ),
    find: async (session, template) => {
      await done('C_FindObjectsInit', session, attributes(template))
      const found = await call('C_FindObjects', session, FOUND_MAX)
      // A failed search must be ended too, or the session refuses the next one.
      const ended = await call('C_FindObjectsFinal', session)
      if (E.isLeft(found)) throw new CallFailed('C_FindObjects', found.left)
      if (E.isLeft(ended)) throw new CallFailed('C_FindObjectsFinal', ended.left)
      return typeof found.right === 'number' ? [] : found.right
    },
    sign,
    signDigest: (session, key, digest) => sign(session, 'CKM_ECDSA', key, digest, P256_SIGNATURE_SIZE),
  }
}
