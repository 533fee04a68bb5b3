import * as E from 'fp-ts/lib/Either.js'
import { type AwsError, type Outcome, type Refusal, refuse, type Table } from '@hsmlab/aws-front'
import type { Operations } from '@hsmlab/aws-kit/kms-model'
import { type KeyMaterial, publicForm, wrappedForm } from '@hsmlab/crypto'
import type { Circumstances } from '../access/ask-about-key.ts'
import type { Kms } from '../kms.ts'
import { drawMaterial } from '../material/draw-material.ts'
import { invalid, noSuchStore, notHere, unsupported } from '../refusals.ts'
import { type Input, type Row, withKey } from '../rows.ts'
import { factsOf, isKeySpec } from '../state/specs.ts'
import type { KmsKey } from '../state/state.ts'
import { notConnected } from '../stores/why-unavailable.ts'
import { SYMMETRIC } from './encrypt.ts'
import { seal } from './symmetric.ts'

const SPEC_BYTES = { AES_256: 32, AES_128: 16 }

/** A request must have either KeySpec or NumberOfBytes ("GenerateDataKey"). */
const sizeIn = ({ KeySpec: spec, NumberOfBytes: bytes }: Input<'GenerateDataKey'>): E.Either<AwsError, number> => {
  if ((spec === undefined) === (bytes === undefined)) {
    return invalid('Please specify either number of bytes or key spec.')
  }
  return E.right(spec === undefined ? (bytes ?? 0) : SPEC_BYTES[spec])
}

const asymmetricKey = (what: string): Refusal =>
  refuse('InvalidKeyUsageException', `You cannot generate a ${what} with an asymmetric CMK`)

type DataKey = Readonly<{ KeyId: string; CiphertextBlob: Uint8Array; Plaintext: Uint8Array; KeyMaterialId?: string }>

const dataKey = async (kms: Kms, key: KmsKey, input: Input<'GenerateDataKey'>): Promise<Outcome<DataKey>> => {
  if (factsOf(key.spec).kind !== 'symmetric') return asymmetricKey('data key')
  const size = sizeIn(input)
  if (E.isLeft(size)) return size
  const plaintext =
    key.backing === undefined ? E.right(kms.env.random.bytes(size.right)) : await kms.stores.random(key, size.right)
  if (E.isLeft(plaintext)) return plaintext
  const sealed = await seal(kms, key, input.EncryptionContext, plaintext.right)
  if (E.isLeft(sealed)) return sealed
  const { blob, materialId } = sealed.right
  return E.right({
    KeyId: key.arn,
    CiphertextBlob: blob,
    Plaintext: plaintext.right,
    ...(materialId && { KeyMaterialId: materialId }),
  })
}

type DataKeyPair = Readonly<{
  KeyId: string
  KeyPairSpec: Input<'GenerateDataKeyPair'>['KeyPairSpec']
  PublicKey: Uint8Array
  PrivateKeyCiphertextBlob: Uint8Array
  PrivateKeyPlaintext: Uint8Array
  KeyMaterialId?: string
}>

const dataKeyPair = async (
  kms: Kms,
  key: KmsKey,
  { KeyPairSpec: spec, EncryptionContext: context }: Input<'GenerateDataKeyPair'>,
): Promise<Outcome<DataKeyPair>> => {
  if (!isKeySpec(spec)) return notHere(`key pairs of the spec ${spec}`)
  if (key.backing !== undefined) return unsupported(`${key.arn} is in a custom key store, which encrypts no key pairs.`)
  if (factsOf(key.spec).kind !== 'symmetric') return asymmetricKey('data key pair')
  const material: KeyMaterial = await drawMaterial(kms.env, spec)
  const half = kms.env.engine.publicHalf(material)
  const [publicKey, privateKey] = [half && publicForm(half), wrappedForm(material)]
  if (publicKey === undefined || privateKey === undefined) return notHere(`key pairs of the spec ${spec}`)
  const sealed = await seal(kms, key, context, privateKey)
  if (E.isLeft(sealed)) return sealed
  const { blob, materialId } = sealed.right
  return E.right({
    KeyId: key.arn,
    KeyPairSpec: spec,
    PublicKey: publicKey,
    PrivateKeyCiphertextBlob: blob,
    PrivateKeyPlaintext: privateKey,
    ...(materialId && { KeyMaterialId: materialId }),
  })
}

type DataKeyRequest = Pick<Input<'GenerateDataKey'>, 'EncryptionContext'> & Readonly<{ KeyPairSpec?: string }>

const circumstances = ({ EncryptionContext: encryptionContext, KeyPairSpec: spec }: DataKeyRequest): Circumstances => ({
  encryptionContext,
  conditions: { 'kms:EncryptionAlgorithm': SYMMETRIC, 'kms:DataKeyPairSpec': spec },
})

const common = { usage: 'ENCRYPT_DECRYPT', circumstances } as const

const withoutPlaintext = (answer: DataKey): Omit<DataKey, 'Plaintext'> => {
  const { Plaintext: _secret, ...rest } = answer
  return rest
}
const withoutPrivateKey = (answer: DataKeyPair): Omit<DataKeyPair, 'PrivateKeyPlaintext'> => {
  const { PrivateKeyPlaintext: _secret, ...rest } = answer
  return rest
}

/** The bytes come from the HSMs if the request names a key store, and otherwise from this process. */
const generateRandom = (kms: Kms): Row<'GenerateRandom'> => ({
  hides: ['Plaintext'],
  run: async (input) => {
    const { NumberOfBytes: bytes, CustomKeyStoreId: storeId } = input
    if (bytes === undefined) return invalid('NumberOfBytes is required.')
    if (storeId === undefined) return E.right({ Plaintext: kms.env.random.bytes(bytes) })
    const store = kms.log.state().stores.get(storeId)
    if (store === undefined) {
      return noSuchStore(storeId)
    }
    if (store.connection !== 'CONNECTED') return notConnected(store)
    return E.map((Plaintext: Uint8Array) => ({ Plaintext }))(await kms.stores.randomOf(store, bytes))
  },
})

export const dataKeyRows = (kms: Kms): Table<Operations> => ({
  GenerateDataKey: withKey(kms, 'GenerateDataKey', {
    ...common,
    validate: sizeIn,
    hides: ['Plaintext'],
    run: (key, input) => dataKey(kms, key, input),
  }),
  GenerateDataKeyWithoutPlaintext: withKey(kms, 'GenerateDataKeyWithoutPlaintext', {
    ...common,
    validate: sizeIn,
    run: async (key, input) => E.map(withoutPlaintext)(await dataKey(kms, key, input)),
  }),
  GenerateDataKeyPair: withKey(kms, 'GenerateDataKeyPair', {
    ...common,
    hides: ['PrivateKeyPlaintext'],
    run: (key, input) => dataKeyPair(kms, key, input),
  }),
  GenerateDataKeyPairWithoutPlaintext: withKey(kms, 'GenerateDataKeyPairWithoutPlaintext', {
    ...common,
    run: async (key, input) => E.map(withoutPrivateKey)(await dataKeyPair(kms, key, input)),
  }),
  GenerateRandom: generateRandom(kms),
})
