import type { KeyObject } from 'node:crypto'
import type { Mechanism } from '@hsmlab/pkcs11'
import {
  DIGEST_MECHANISMS,
  type DigestSigningAlgorithm,
  ENCRYPTION_MECHANISMS,
  type EncryptionAlgorithm,
  encryptionMechanism,
  KEY_PAIR_TYPES,
  type KeyPairType,
  SECRET_KEY_TYPES,
  type SecretKeyType,
  SIGNING_MECHANISMS,
  type SigningAlgorithm,
  UNWRAPPED_KEY_TYPES,
  type UnwrappedKeyType,
  WRAPPING_MECHANISMS,
  type WrappingAlgorithm,
} from './algorithms.ts'
import { bytes, hexOrBytes, method as plainMethod, oneOf, textOrBytes } from './arguments.ts'
import { HsmError, withLoss } from './hsm-error.ts'
import {
  type Attributes,
  type Bytes,
  curveOf,
  type HsmKey,
  key as hsmKey,
  KEY_CLASSES,
  KEY_OPTIONS,
  type KeyClass,
  type KeyNames,
  type KeyOptions,
  publicKeyOf,
  type StoredKey,
  templatesOf,
  withNames,
} from './keys.ts'
import { checkedDigestCall, DSA_ENCODINGS, type DsaEncoding, ecdsaFromDer, encodeEcdsa } from './signatures.ts'

type Generation = Readonly<{ mechanism: number; tag: number }>
type Transform = (handle: number, mechanism: Mechanism, input: Uint8Array) => Promise<Uint8Array>

/** The calls behind the named methods. They reject with `HsmError`. */
export interface KeyOperations<Key extends StoredKey> {
  readonly generateKey: (template: Attributes, options: Generation) => Promise<Key>
  readonly generateKeyPair: (
    ofPublic: Attributes,
    ofPrivate: Attributes,
    options: Generation,
  ) => Promise<Readonly<{ publicKey: Key; privateKey: Key }>>
  readonly findKeys: (filter: Pick<StoredKey, 'attributes'>) => Promise<ReadonlyArray<Readonly<{ key: Key }>>>
  readonly getKey: (handle: number) => Promise<Key>
  /** The SubjectPublicKeyInfo of a private EC key. Only a client whose attributes lack the point needs it. */
  readonly publicKeyInfo?: (handle: number) => Promise<Uint8Array>
  /** Runs before each use of a key. Only a client that would take a stale key for another one needs it. */
  readonly checkStale?: (key: GivenKey) => Promise<void> | undefined
  readonly destroyKey: (handle: number) => Promise<void>
  readonly sign: Transform
  readonly verify: (handle: number, mechanism: Mechanism, message: Uint8Array, signature: Uint8Array) => Promise<void>
  readonly encrypt: Transform
  readonly decrypt: Transform
  readonly wrapKey: (wrappingKey: number, mechanism: Mechanism, handle: number) => Promise<Uint8Array>
  readonly unwrapKey: (
    unwrappingKey: number,
    mechanism: Mechanism,
    wrapped: Uint8Array,
    template: Attributes,
    options: Pick<Generation, 'tag'>,
  ) => Promise<Key>
}

/** Results have no fixed order. An empty result always means that no key matches: a client that has lost its login rejects every search. */
type KeyFilter = Readonly<{
  /** `private`, `public` or `secret`. */
  type?: KeyClass | undefined
  /** In hexadecimal, or as bytes. */
  id?: string | Bytes | undefined
}>
type SignatureOptions = Readonly<{
  /** Only for ECDSA: `der`, the default, or `ieee-p1363`, as in JWTs. On secp256k1, `s` is the lower of its two values. */
  dsaEncoding?: DsaEncoding | undefined
}>
type Sign<Algorithm, Input> = (
  key: HsmKey,
  algorithm: Algorithm,
  input: Input,
  options?: SignatureOptions,
) => Promise<Buffer>
type Verify<Algorithm, Input> = (
  key: HsmKey,
  algorithm: Algorithm,
  input: Input,
  signature: Bytes,
  options?: SignatureOptions,
) => Promise<boolean>
type Cipher<Input> = (
  key: HsmKey,
  algorithm: EncryptionAlgorithm,
  input: Input,
  options?: Readonly<{ aad?: Bytes | string | undefined }>,
) => Promise<Buffer>

/**
 * The methods that take names of algorithms. They copy their bytes at once, and a string stands for its UTF-8 bytes. An unknown name or
 * option is a `TypeError`.
 */
export type NamedMethods<Key extends StoredKey> = Readonly<{
  /** Generates a secret key in the HSMs. */
  generateKey: (type: SecretKeyType, options?: KeyOptions) => Promise<Key & KeyNames>
  /** The public key works with `node:crypto` and with the methods of this client. */
  generateKeyPair: (
    type: KeyPairType,
    options?: KeyOptions,
  ) => Promise<
    Readonly<{ publicKey: KeyObject & Pick<Key, 'handle'> & Omit<KeyNames, 'type'>; privateKey: Key & KeyNames }>
  >
  /** The keys with this label. Both halves of a pair may have it, and `type` selects one. */
  findKeys: (label: string, options?: KeyFilter) => Promise<ReadonlyArray<Key & KeyNames>>
  /** All keys that the user can see, or those with this type or id. */
  listKeys: (options?: KeyFilter) => Promise<ReadonlyArray<Key & KeyNames>>
  /** The public key for `node:crypto`, from either half of a pair. */
  getPublicKey: (key: HsmKey) => Promise<KeyObject>
  /** Deletes one key. Each half of a pair is a key. */
  deleteKey: (key: HsmKey) => Promise<void>
  /** With ECDSA and RSA, the client itself hashes a message of more than 4 KiB. */
  sign: Sign<SigningAlgorithm, Bytes | string>
  /** Resolves to false for a wrong signature, and rejects if the HSM could not check it. */
  verify: Verify<SigningAlgorithm, Bytes | string>
  /** Signs the hash of a message. `ECDSA` takes the digest of any hash, such as Keccak-256. */
  signDigest: Sign<DigestSigningAlgorithm, Bytes>
  /** Like `verify`, for the hash of a message. */
  verifyDigest: Verify<DigestSigningAlgorithm, Bytes>
  /** With AES-GCM, the result is the IV of 12 bytes, the ciphertext, and the tag of 16 bytes. */
  encrypt: Cipher<Bytes | string>
  /** Decrypts the result of `encrypt`. */
  decrypt: Cipher<Bytes>
  /** Exports `key`, encrypted: a secret key's value, or a private key's PKCS#8. `wrappingKey` needs the usage `wrapKey`. */
  wrapKey: (wrappingKey: HsmKey, algorithm: WrappingAlgorithm, key: HsmKey) => Promise<Buffer>
  /** Imports a secret or private key. `unwrappingKey` needs the usage `unwrapKey`. */
  unwrapKey: (
    unwrappingKey: HsmKey,
    algorithm: WrappingAlgorithm,
    wrappedKey: Bytes,
    type: UnwrappedKeyType,
    options?: KeyOptions,
  ) => Promise<Key & KeyNames>
}>

type GivenKey = ReturnType<typeof hsmKey>
type SignatureRequest = Readonly<{ key: GivenKey; algorithm: string }> & SignatureOptions

const FILTER = { type: oneOf(KEY_CLASSES), id: hexOrBytes }
const OF_MESSAGE = { key: hsmKey, algorithm: oneOf(SIGNING_MECHANISMS), message: textOrBytes }
const OF_DIGEST = { key: hsmKey, algorithm: oneOf(DIGEST_MECHANISMS), digest: bytes }
const SIGNATURE_OPTIONS = { dsaEncoding: oneOf(DSA_ENCODINGS) }
const CIPHER = { key: hsmKey, algorithm: oneOf(ENCRYPTION_MECHANISMS) }
const WRAPPING = oneOf(WRAPPING_MECHANISMS)

/** `undefined`: the algorithm has only one encoding. */
const encodingOf = ({ algorithm, dsaEncoding }: SignatureRequest): DsaEncoding | undefined => {
  if (algorithm.startsWith('ECDSA')) return dsaEncoding ?? 'der'
  if (dsaEncoding !== undefined) throw new TypeError('Only ECDSA takes dsaEncoding.')
  return undefined
}

/** Adds this client's fix to a refusal, whose own advice is for PKCS#11 programs. */
const advise =
  (code: HsmError['code'], fix: string) =>
  (error: unknown): never => {
    if (error instanceof HsmError && error.code === code)
      error.message = `${error.message.replace(' Pass the data in parts.', '')} ${fix}`
    throw error
  }
const TO_DIGEST = advise(
  'CKR_DATA_LEN_RANGE',
  'With ECDSA and RSA, hash a long message, and use signDigest or verifyDigest.',
)
const TO_PADDING = advise('CKR_KEY_SIZE_RANGE', "Use the algorithm 'AES-KWP'.")
const TO_USAGES = advise(
  'CKR_KEY_FUNCTION_NOT_PERMITTED',
  "\nA new key takes the option usages: ['wrapKey', 'unwrapKey'].",
)

/** A session key is on one HSM only. While that HSM is unreachable, every use of the key returns CKR_DEVICE_ERROR. */
const reportLostSessionKey = (error: unknown): never => {
  const isOfHsm = error instanceof HsmError && error.code === 'CKR_DEVICE_ERROR' && error.lost === 'call'
  throw isOfHsm ? withLoss(error, 'key') : error
}

export const namedMethods = <Key extends StoredKey>(hsm: KeyOperations<Key>): NamedMethods<Key> => {
  const { checkStale } = hsm
  const method: typeof plainMethod = (title, parameters, options, run) => {
    const keyNames = Object.keys(parameters).filter((name) => parameters[name] === hsmKey)
    return plainMethod(title, parameters, options, (values) => {
      const keys = keyNames.map((name) => hsmKey(values[name], name))
      const checks = keys.flatMap((key) => checkStale?.(key) ?? [])
      const result = checks.length === 0 ? run(values) : Promise.all(checks).then(() => run(values))
      return keys.some((key) => key.attributes?.['CKA_TOKEN'] === false) ? result.catch(reportLostSessionKey) : result
    })
  }

  const withAttributes = async ({ handle, attributes }: GivenKey): Promise<StoredKey> =>
    attributes === undefined ? hsm.getKey(handle) : { handle, attributes }

  const find = async ({ label, id, type }: Readonly<{ label?: Buffer; id?: Buffer; type?: KeyClass }>) => {
    const attributes = {
      ...(label && { CKA_LABEL: label.toString('base64') }),
      ...(id && { CKA_ID: id.toString('base64') }),
      ...(type && { CKA_CLASS: KEY_CLASSES[type] }),
    }
    return (await hsm.findKeys({ attributes })).map(({ key }) => withNames(key))
  }

  const sign = async (request: SignatureRequest, mechanism: Mechanism, input: Uint8Array): Promise<Buffer> => {
    const encoding = encodingOf(request)
    const signature = await hsm.sign(request.key.handle, mechanism, input).catch(TO_DIGEST)
    return Buffer.from(encoding === undefined ? signature : encodeEcdsa(signature, curveOf(request.key), encoding))
  }

  const verify = async (
    request: SignatureRequest & Readonly<{ signature: Uint8Array }>,
    mechanism: Mechanism,
    input: Uint8Array,
  ): Promise<boolean> => {
    const { key, signature } = request
    const raw = encodingOf(request) === 'der' ? ecdsaFromDer(signature, curveOf(await withAttributes(key))) : signature
    return hsm.verify(key.handle, mechanism, input, raw).then(
      () => true,
      (error: unknown) =>
        error instanceof HsmError && error.code.startsWith('CKR_SIGNATURE_') ? false : TO_DIGEST(error),
    )
  }

  return {
    generateKey: method('generateKey', { type: oneOf(SECRET_KEY_TYPES) }, KEY_OPTIONS, async (given) => {
      const { secret, size, options } = templatesOf(SECRET_KEY_TYPES[given.type], given)
      return withNames(await hsm.generateKey({ ...secret, ...size }, options))
    }),
    generateKeyPair: method('generateKeyPair', { type: oneOf(KEY_PAIR_TYPES) }, KEY_OPTIONS, async (given) => {
      const { ofPublic, secret, options } = templatesOf(KEY_PAIR_TYPES[given.type], given)
      const { publicKey, privateKey } = await hsm.generateKeyPair(ofPublic, secret, options)
      const { handle, attributes, label, id } = withNames(publicKey)
      const keyObject = await publicKeyOf(publicKey, hsm.publicKeyInfo)
      return {
        publicKey: Object.assign(keyObject, { handle, attributes, label, id }),
        privateKey: withNames(privateKey),
      }
    }),
    findKeys: method('findKeys', { label: textOrBytes }, FILTER, find),
    listKeys: method('listKeys', {}, FILTER, async (filter) =>
      (await find(filter)).filter(({ type }) => type !== 'certificate'),
    ),
    getPublicKey: method('getPublicKey', { key: hsmKey }, {}, async ({ key }) =>
      publicKeyOf(await withAttributes(key), hsm.publicKeyInfo),
    ),
    deleteKey: method('deleteKey', { key: hsmKey }, {}, ({ key }) => hsm.destroyKey(key.handle)),
    sign: method('sign', OF_MESSAGE, SIGNATURE_OPTIONS, (given) =>
      sign(given, SIGNING_MECHANISMS[given.algorithm], given.message),
    ),
    verify: method('verify', { ...OF_MESSAGE, signature: bytes }, SIGNATURE_OPTIONS, (given) =>
      verify(given, SIGNING_MECHANISMS[given.algorithm], given.message),
    ),
    signDigest: method('signDigest', OF_DIGEST, SIGNATURE_OPTIONS, (given) =>
      sign(given, ...checkedDigestCall(DIGEST_MECHANISMS[given.algorithm], given.digest)),
    ),
    verifyDigest: method('verifyDigest', { ...OF_DIGEST, signature: bytes }, SIGNATURE_OPTIONS, (given) =>
      verify(given, ...checkedDigestCall(DIGEST_MECHANISMS[given.algorithm], given.digest)),
    ),
    encrypt: method('encrypt', { ...CIPHER, plaintext: textOrBytes }, { aad: textOrBytes }, async (given) =>
      Buffer.from(
        await hsm.encrypt(given.key.handle, encryptionMechanism(given.algorithm, given.aad), given.plaintext),
      ),
    ),
    decrypt: method('decrypt', { ...CIPHER, ciphertext: bytes }, { aad: textOrBytes }, async (given) =>
      Buffer.from(
        await hsm.decrypt(given.key.handle, encryptionMechanism(given.algorithm, given.aad), given.ciphertext),
      ),
    ),
    wrapKey: method('wrapKey', { wrappingKey: hsmKey, algorithm: WRAPPING, key: hsmKey }, {}, async (given) => {
      const { wrappingKey, algorithm, key } = given
      return Buffer.from(
        await hsm
          .wrapKey(wrappingKey.handle, WRAPPING_MECHANISMS[algorithm], key.handle)
          .catch(TO_USAGES)
          .catch(algorithm === 'AES-KW' ? TO_PADDING : undefined),
      )
    }),
    unwrapKey: method(
      'unwrapKey',
      { unwrappingKey: hsmKey, algorithm: WRAPPING, wrappedKey: bytes, type: oneOf(UNWRAPPED_KEY_TYPES) },
      KEY_OPTIONS,
      async (given) => {
        const { unwrappingKey, algorithm, wrappedKey, type } = given
        const { secret, options } = templatesOf(UNWRAPPED_KEY_TYPES[type], given)
        const mechanism = WRAPPING_MECHANISMS[algorithm]
        return withNames(
          await hsm
            .unwrapKey(unwrappingKey.handle, mechanism, wrappedKey, secret, { tag: options.tag })
            .catch(TO_USAGES),
        )
      },
    ),
  }
}
