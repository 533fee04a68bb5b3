import * as E from 'fp-ts/lib/Either.js'
import { type Outcome, refuse, refuseBecause, type Table } from '@hsmlab/aws-front'
import type { Operations } from '@hsmlab/aws-kit/kms-model'
import { equalBytes } from '@hsmlab/base'
import { materialOf } from '@hsmlab/crypto'
import { decapsulate, encapsulate, ML_KEM_MESSAGE_BYTES } from '@hsmlab/crypto/ml-kem'
import { CKD, CKM } from '@hsmlab/pkcs11'
import type { Circumstances } from '../access/ask-about-key.ts'
import { isSignedWith, macWith, planSignature, signWith } from '../crypto/signatures.ts'
import { currentMaterial, inState } from '../keys/key-state.ts'
import type { Kms } from '../kms.ts'
import type { OpenedMaterial } from '../material/materials.ts'
import { invalid, invalidState, refuseWithoutMessage } from '../refusals.ts'
import { type Input, onKey, type Row, withKey, wrongAlgorithm } from '../rows.ts'
import { type Algorithms, algorithmsOf, factsOf, olderSpecOf } from '../state/specs.ts'
import type { KmsKey } from '../state/state.ts'

const opened = (kms: Kms, key: KmsKey): Outcome<OpenedMaterial> => {
  const material = kms.materials.open(key, currentMaterial(key))
  return material === undefined ? invalidState(key.arn, 'pending import') : E.right(material)
}

/** Checks that the key supports the algorithm, and returns its decrypted material. */
const openedFor = (kms: Kms, key: KmsKey, list: keyof Algorithms, algorithm: string): Outcome<OpenedMaterial> => {
  const algorithms: ReadonlyArray<string> = algorithmsOf(key.spec, key.usage)[list] ?? []
  return algorithms.includes(algorithm) ? opened(kms, key) : wrongAlgorithm(algorithm, key)
}

const bySignature = ({ SigningAlgorithm, MessageType = 'RAW' }: Input<'Sign' | 'Verify'>): Circumstances => ({
  conditions: { 'kms:SigningAlgorithm': SigningAlgorithm, 'kms:MessageType': MessageType },
})

const byMac = ({ MacAlgorithm }: Input<'GenerateMac' | 'VerifyMac'>): Circumstances => ({
  conditions: { 'kms:MacAlgorithm': MacAlgorithm },
})

const sign = (kms: Kms): Row<'Sign'> =>
  withKey(kms, 'Sign', {
    usage: 'SIGN_VERIFY',
    circumstances: bySignature,
    hides: ['Message'],
    run: async (key, { SigningAlgorithm: algorithm, MessageType: type = 'RAW', Message: message }) => {
      const material = openedFor(kms, key, 'SigningAlgorithms', algorithm)
      if (E.isLeft(material)) return material
      const plan = planSignature(algorithm, type, message)
      if (E.isLeft(plan)) return plan
      const signature = await signWith(kms.env.engine, key.spec, material.right, plan.right)
      if (E.isLeft(signature)) return invalid(`The message cannot be signed (${signature.left._tag}).`)
      return E.right({ KeyId: key.arn, Signature: signature.right, SigningAlgorithm: algorithm })
    },
  })

const verify = (kms: Kms): Row<'Verify'> =>
  withKey(kms, 'Verify', {
    usage: 'SIGN_VERIFY',
    circumstances: bySignature,
    hides: ['Message'],
    run: async (key, input) => {
      const { SigningAlgorithm: algorithm, MessageType: type = 'RAW', Message: message, Signature: signature } = input
      const material = openedFor(kms, key, 'SigningAlgorithms', algorithm)
      if (E.isLeft(material)) return material
      const plan = planSignature(algorithm, type, message)
      if (E.isLeft(plan)) return plan
      const isValid = await isSignedWith(kms.env.engine, key.spec, material.right, plan.right, signature)
      return isValid
        ? E.right({ KeyId: key.arn, SignatureValid: true, SigningAlgorithm: algorithm })
        : refuseBecause(
            'KMSInvalidSignatureException',
            '',
            'The signature does not match the message, its type, the key and the algorithm.',
          )
    },
  })

const generateMac = (kms: Kms): Row<'GenerateMac'> =>
  withKey(kms, 'GenerateMac', {
    usage: 'GENERATE_VERIFY_MAC',
    circumstances: byMac,
    hides: ['Message'],
    run: async (key, { MacAlgorithm: algorithm, Message: message }) => {
      const material = openedFor(kms, key, 'MacAlgorithms', algorithm)
      if (E.isLeft(material)) return material
      const mac = await macWith(kms.env.engine, key.spec, material.right, message)
      if (E.isLeft(mac)) return invalid(`The message has no MAC (${mac.left._tag}).`)
      return E.right({ KeyId: key.arn, Mac: mac.right, MacAlgorithm: algorithm })
    },
  })

const verifyMac = (kms: Kms): Row<'VerifyMac'> =>
  withKey(kms, 'VerifyMac', {
    usage: 'GENERATE_VERIFY_MAC',
    circumstances: byMac,
    hides: ['Message'],
    run: async (key, { MacAlgorithm: algorithm, Message: message, Mac: mac }) => {
      const material = openedFor(kms, key, 'MacAlgorithms', algorithm)
      if (E.isLeft(material)) return material
      const own = await macWith(kms.env.engine, key.spec, material.right, message)
      return E.isRight(own) && equalBytes(own.right, mac)
        ? E.right({ KeyId: key.arn, MacValid: true, MacAlgorithm: algorithm })
        : refuseBecause('KMSInvalidMacException', '', 'The MAC does not match the message, the key and the algorithm.')
    },
  })

/** The secret is the x coordinate of the shared point, padded to the field size (SP 800-56A §5.7.1.2). */
const deriveSharedSecret = (kms: Kms): Row<'DeriveSharedSecret'> =>
  withKey(kms, 'DeriveSharedSecret', {
    usage: 'KEY_AGREEMENT',
    circumstances: ({ KeyAgreementAlgorithm }) => ({
      conditions: { 'kms:KeyAgreementAlgorithm': KeyAgreementAlgorithm },
    }),
    hides: ['SharedSecret'],
    run: async (key, { KeyAgreementAlgorithm: algorithm, PublicKey: publicKey }) => {
      const material = opened(kms, key)
      if (E.isLeft(material)) return material
      const facts = factsOf(key.spec)
      const peer = materialOf({ keyClass: 'CKO_PUBLIC_KEY', keyType: 'CKK_EC' }, publicKey)
      if (facts.kind !== 'ec' || peer?._tag !== 'ec-public' || peer.curve !== facts.curve) {
        return invalid(`PublicKey must be the DER-encoded public key of a key of the spec ${key.spec}.`)
      }
      const parameter = {
        _tag: 'ecdh',
        kdf: CKD.CKD_NULL,
        sharedData: new Uint8Array(0),
        publicData: peer.point,
      } as const
      const mechanism = { type: CKM.CKM_ECDH1_DERIVE, parameter }
      const secret = await kms.env.engine.derive(material.right.secretKey(), mechanism, facts.orderBytes)
      if (E.isLeft(secret)) return invalid('PublicKey is not a point of the curve.')
      return E.right({
        KeyId: key.arn,
        SharedSecret: secret.right,
        KeyAgreementAlgorithm: algorithm,
        KeyOrigin: key.origin,
      })
    },
  })

/** FIPS 203, Table 3. */
const KEM_CIPHERTEXT_BYTES = { 'ML-KEM-512': 768, 'ML-KEM-768': 1088, 'ML-KEM-1024': 1568 }

const kemOf = (kms: Kms, key: KmsKey) => {
  const facts = factsOf(key.spec)
  const material = opened(kms, key)
  if (E.isLeft(material)) return material
  const { material: secret } = material.right
  return facts.kind === 'ml-kem' && secret._tag === 'secret'
    ? E.right({ parameterSet: facts.parameterSet, seed: secret.value })
    : wrongAlgorithm('ML_KEM', key)
}

const encapsulateRow = (kms: Kms): Row<'Encapsulate'> =>
  withKey(kms, 'Encapsulate', {
    usage: 'ENCAPSULATE_DECAPSULATE',
    hides: ['SharedSecret'],
    run: (key, { EncapsulationAlgorithm: algorithm }) => {
      const kem = kemOf(kms, key)
      if (E.isLeft(kem)) return kem
      const { parameterSet, seed } = kem.right
      const { sharedSecret, ciphertext } = encapsulate(parameterSet, seed, kms.env.random.bytes(ML_KEM_MESSAGE_BYTES))
      return E.right({
        KeyId: key.arn,
        SharedSecret: sharedSecret,
        SharedSecretCiphertextBlob: ciphertext,
        EncapsulationAlgorithm: algorithm,
      })
    },
  })

const decapsulateRow = (kms: Kms): Row<'Decapsulate'> =>
  withKey(kms, 'Decapsulate', {
    usage: 'ENCAPSULATE_DECAPSULATE',
    hides: ['SharedSecret'],
    run: (key, { EncapsulationAlgorithm: algorithm, SharedSecretCiphertextBlob: blob }) => {
      const kem = kemOf(kms, key)
      if (E.isLeft(kem)) return kem
      const sharedSecret = decapsulate(kem.right.parameterSet, kem.right.seed, blob)
      return sharedSecret === undefined
        ? refuse(
            'InvalidCiphertextException',
            `SharedSecretCiphertextBlob length mismatch for ${key.spec} KeySpec: expected ${KEM_CIPHERTEXT_BYTES[kem.right.parameterSet]} bytes, got ${blob.length} bytes.`,
          )
        : E.right({ KeyId: key.arn, SharedSecret: sharedSecret, EncapsulationAlgorithm: algorithm })
    },
  })

const getPublicKey = (kms: Kms): Row<'GetPublicKey'> =>
  onKey(kms, 'GetPublicKey', {
    takesAlias: true,
    isShared: true,
    run: ({ key }) => {
      const readable = inState(kms.log.state(), key, ['Enabled', 'Disabled'])
      if (E.isLeft(readable)) return readable
      const { kind } = factsOf(key.spec)
      if (kind === 'symmetric' || kind === 'hmac') {
        return refuseWithoutMessage(
          'UnsupportedOperationException',
          `${key.arn} is a symmetric key. It has no public key.`,
        )
      }
      const material = opened(kms, key)
      if (E.isLeft(material)) return material
      return E.right({
        KeyId: key.arn,
        PublicKey: material.right.publicInfo(),
        CustomerMasterKeySpec: olderSpecOf(key.spec),
        KeySpec: key.spec,
        KeyUsage: key.usage,
        ...algorithmsOf(key.spec, key.usage),
      })
    },
  })

export const asymmetricRows = (kms: Kms): Table<Operations> => ({
  Sign: sign(kms),
  Verify: verify(kms),
  GenerateMac: generateMac(kms),
  VerifyMac: verifyMac(kms),
  DeriveSharedSecret: deriveSharedSecret(kms),
  Encapsulate: encapsulateRow(kms),
  Decapsulate: decapsulateRow(kms),
  GetPublicKey: getPublicKey(kms),
})
