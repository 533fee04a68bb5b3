import { constants, createHash, diffieHellman, generateKeyPairSync, verify } from 'node:crypto'
import {
  bytes,
  check,
  disabled,
  DRY_RUN,
  flipped,
  idOf,
  incompatible,
  P256,
  Plaintext,
  publicKeyOf,
  spki,
} from './check.ts'

const Message = Plaintext
const INVALID = 'KMSInvalidSignatureException'
const digestOf = (hash: string) => ({
  Message: createHash(hash).update(Message).digest(),
  MessageType: 'DIGEST' as const,
})

for (const [KeySpec, SigningAlgorithm, checks] of [
  ['RSA_2048', 'RSASSA_PKCS1_V1_5_SHA_256', 'sign-verify-rsa verify-tampered-signature-fails verify-wrong-message'],
  ['RSA_2048', 'RSASSA_PSS_SHA_256', 'kms-asymmetric-signature-verifies-locally-against-the-published-public-key'],
  ['ECC_NIST_P256', 'ECDSA_SHA_256', 'sign-verify-ecc'],
  ['ECC_NIST_P384', 'ECDSA_SHA_384', 'sign-verify-ecc-p384-signs-only-with-ecdsa-sha-384'],
  ['ECC_SECG_P256K1', 'ECDSA_SHA_256', 'sign-secp256k1-digest-cross-verify'],
] as const)
  check(`${KeySpec} signs messages and digests with ${SigningAlgorithm}`, checks, async (t, { kms, key, refuses }) => {
    const KeyId = await key({ KeySpec, KeyUsage: 'SIGN_VERIFY' })
    const published = await kms.getPublicKey({ KeyId })
    t.like(published, { KeySpec, KeyUsage: 'SIGN_VERIFY' })
    t.is(published.SigningAlgorithms?.length, KeySpec === 'RSA_2048' ? 6 : 1)
    const hash = `sha${SigningAlgorithm.slice(-3)}`
    const padding = SigningAlgorithm.includes('PSS') ? { padding: constants.RSA_PKCS1_PSS_PADDING, saltLength: 32 } : {}
    for (const [form, other] of [
      [{ Message }, digestOf(hash)],
      [digestOf(hash), { Message }],
    ] as const) {
      const { Signature } = await kms.sign({ KeyId, SigningAlgorithm, ...form })
      t.true(verify(hash, Message, { key: publicKeyOf(published.PublicKey), ...padding }, bytes(Signature)))
      const input = { KeyId, SigningAlgorithm, Signature, ...other }
      t.like(await kms.verify(input), { KeyId, SigningAlgorithm, SignatureValid: true })
      await refuses(kms.verify({ ...input, Message: flipped(other.Message) }), INVALID)
      await refuses(kms.verify({ ...input, Signature: flipped(Signature) }), INVALID)
    }
    if (KeySpec !== 'ECC_NIST_P384') return
    const wrong = { KeyId, Message, Signature: Message, SigningAlgorithm: 'ECDSA_SHA_256' } as const
    await refuses(kms.sign(wrong), incompatible('ECDSA_SHA_256', KeySpec))
    await refuses(kms.verify(wrong), incompatible('ECDSA_SHA_256', KeySpec))
  })

check(
  'a digest is signed unchanged, and must have the length of the hash',
  'sign-message-type-raw-and-digest-agree-only-when-the-digest-matches',
  async (t, { kms, key, refuses }) => {
    const SigningAlgorithm = 'RSASSA_PKCS1_V1_5_SHA_256'
    const KeyId = await key({ ...P256, KeySpec: 'RSA_2048' })
    const sign = async (more: object) => (await kms.sign({ KeyId, SigningAlgorithm, Message, ...more })).Signature
    t.deepEqual(await sign(digestOf('sha256')), await sign({}))
    t.notDeepEqual(await sign({ ...digestOf('sha256'), MessageType: 'RAW' }), await sign({}))
    for (const hash of ['sha224', 'sha512'])
      await refuses(
        sign(digestOf(hash)),
        `ValidationException: Digest is invalid length for algorithm ${SigningAlgorithm}.`,
      )
    const ecdsa = { KeyId: await key(P256), SigningAlgorithm: 'ECDSA_SHA_256' }
    t.notDeepEqual(await sign(ecdsa), await sign(ecdsa))
  },
)

check(
  'another key does not verify a signature',
  'sep-kms-key-scope-signature-from-one-key-fails-verify-under-another-rejected',
  async (_, { kms, key, refuses }) => {
    const input = { Message, SigningAlgorithm: 'ECDSA_SHA_256' } as const
    const { Signature } = await kms.sign({ ...input, KeyId: await key(P256) })
    await refuses(kms.verify({ ...input, Signature, KeyId: await key(P256) }), INVALID)
  },
)

check(
  'each Ed25519 algorithm refuses a wrong message type',
  'sign-verify-ed25519-raw-and-prehash',
  async (t, { kms, key, refuses }) => {
    const KeyId = await key({ ...P256, KeySpec: 'ECC_NIST_EDWARDS25519' })
    const publicKey = publicKeyOf((await kms.getPublicKey({ KeyId })).PublicKey)
    const raw = { Message, MessageType: 'RAW' } as const
    for (const [SigningAlgorithm, right, wrong] of [
      ['ED25519_SHA_512', raw, digestOf('sha512')],
      ['ED25519_PH_SHA_512', digestOf('sha512'), { ...digestOf('sha512'), MessageType: 'EXTERNAL_MU' }],
    ] as const) {
      const input = { KeyId, SigningAlgorithm, ...right }
      const { Signature } = await kms.sign(input)
      t.is(verify(null, Message, publicKey, bytes(Signature)), right === raw)
      t.true((await kms.verify({ ...input, Signature })).SignatureValid)
      await refuses(kms.verify({ ...input, Signature, Message: flipped(right.Message) }), INVALID)
      await refuses(
        kms.sign({ ...input, ...wrong }),
        `ValidationException: Message type ${wrong.MessageType} is incompatible with algorithm ${SigningAlgorithm}.`,
      )
    }
  },
)

const HMAC = { KeySpec: 'HMAC_256', KeyUsage: 'GENERATE_VERIFY_MAC' } as const
const MacAlgorithm = 'HMAC_SHA_256'
const wrongUsage = (arn: string, usage: string, operation: string): string =>
  `InvalidKeyUsageException: ${arn} key usage is ${usage} which is not valid for ${operation}.`

check(
  'a MAC is deterministic, and verifies only for its message and key',
  `generate-mac-verify-mac verify-mac-wrong-message hmac-mac-is-deterministic-and-tamper-evident
  sep-kms-key-scope-mac-from-one-hmac-key-fails-verify-under-another-rejected`,
  async (t, { kms, key, refuses }) => {
    const KeyId = await key(HMAC)
    const input = { KeyId, Message, MacAlgorithm } as const
    const { Mac } = await kms.generateMac(input)
    t.is(Mac?.length, 32)
    t.like(await kms.generateMac(input), { KeyId, MacAlgorithm, Mac })
    t.like(await kms.verifyMac({ ...input, Mac }), { KeyId, MacAlgorithm, MacValid: true })
    for (const change of [
      { Mac: flipped(Mac) },
      { Mac: Mac?.slice(0, 16) },
      { Message: flipped(Message) },
      { KeyId: await key(HMAC) },
    ])
      await refuses(kms.verifyMac({ ...input, Mac, ...change }), 'KMSInvalidMacException')
  },
)

check(
  'the MAC algorithm must fit the key',
  'op-mac-algorithm-key-mismatch-rejected',
  async (_, { kms, key, refuses }) => {
    const mac = (KeyId: string) => kms.generateMac({ KeyId, Message, MacAlgorithm: 'HMAC_SHA_512' })
    await refuses(mac(await key(HMAC)), incompatible('HMAC_SHA_512', 'HMAC_256'))
    const symmetric = await key()
    await refuses(mac(symmetric), wrongUsage(symmetric, 'ENCRYPT_DECRYPT', 'GenerateMac'))
  },
)

check(
  'DeriveSharedSecret agrees with a local ECDH',
  'derive-shared-secret-is-symmetric kms-derived-shared-secret-matches-a-locally-computed-ecdh-agreement',
  async (t, { kms, key, describe }) => {
    const KeyId = await key({ ...P256, KeyUsage: 'KEY_AGREEMENT' })
    const published = await kms.getPublicKey({ KeyId })
    for (const view of [published, await describe(KeyId)]) t.deepEqual(view?.KeyAgreementAlgorithms, ['ECDH'])
    const { publicKey, privateKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' })
    const derived = await kms.deriveSharedSecret({
      KeyId: idOf(KeyId),
      KeyAgreementAlgorithm: 'ECDH',
      PublicKey: spki(publicKey),
    })
    t.like(derived, { KeyId, KeyAgreementAlgorithm: 'ECDH', KeyOrigin: 'AWS_KMS' })
    t.deepEqual(bytes(derived.SharedSecret), diffieHellman({ privateKey, publicKey: publicKeyOf(published.PublicKey) }))
  },
)

const KEM = { KeySpec: 'ML_KEM_768', KeyUsage: 'ENCAPSULATE_DECAPSULATE' } as const
const EncapsulationAlgorithm = 'ML_KEM'

check(
  'only the encapsulating key recovers a shared secret',
  'decapsulate-cross-key-ciphertext-implicit-rejection encapsulate-decapsulate-dry-run-rejected',
  async (t, { kms, key, refuses }) => {
    const input = { KeyId: await key(KEM), EncapsulationAlgorithm } as const
    const { SharedSecret, SharedSecretCiphertextBlob } = await kms.encapsulate(input)
    const decapsulate = (more: object) => kms.decapsulate({ ...input, SharedSecretCiphertextBlob, ...more })
    t.like(await decapsulate({}), { SharedSecret })
    const other = (await decapsulate({ KeyId: await key(KEM) })).SharedSecret
    t.is(other?.length, 32)
    t.notDeepEqual(other, SharedSecret)
    await refuses(kms.encapsulate({ ...input, DryRun: true }), DRY_RUN)
    await refuses(decapsulate({ DryRun: true }), DRY_RUN)
  },
)

check(
  'Decapsulate checks the length of the ciphertext',
  'decapsulate-ciphertext-wrong-length-rejected decapsulate-wrong-length-ciphertext-rejected',
  async (_, { kms, key, refuses }) => {
    for (const [KeySpec, length] of [
      ['ML_KEM_512', 768],
      ['ML_KEM_768', 1088],
    ] as const) {
      const KeyId = await key({ ...KEM, KeySpec })
      await refuses(
        kms.decapsulate({ KeyId, EncapsulationAlgorithm, SharedSecretCiphertextBlob: Buffer.alloc(length - 1) }),
        `InvalidCiphertextException: SharedSecretCiphertextBlob length mismatch for ${KeySpec} KeySpec: expected ${length} bytes, got ${length - 1} bytes.`,
      )
    }
  },
)

check(
  'a signing key has no other use',
  `error-invalid-key-usage-encrypt derive-shared-secret-wrong-key-usage-rejected
  generate-data-key-pair-wrong-key-usage-rejected generate-data-key-pair-without-plaintext-wrong-key-usage-rejected`,
  async (_, { kms, key, refuses }) => {
    const KeyId = await key(P256)
    const { PublicKey } = await kms.getPublicKey({ KeyId })
    const calls = Object.entries({
      Encrypt: kms.encrypt({ KeyId, Plaintext }),
      DeriveSharedSecret: kms.deriveSharedSecret({ KeyId, KeyAgreementAlgorithm: 'ECDH', PublicKey }),
      GenerateDataKeyPair: kms.generateDataKeyPair({ KeyId, KeyPairSpec: 'ECC_NIST_P256' }),
      GenerateDataKeyPairWithoutPlaintext: kms.generateDataKeyPairWithoutPlaintext({
        KeyId,
        KeyPairSpec: 'ECC_NIST_P256',
      }),
    })
    await Promise.all(calls.map(([name, call]) => refuses(call, wrongUsage(KeyId, 'SIGN_VERIFY', name))))
  },
)

check(
  'an encryption key has no other use',
  'error-sign-with-encrypt-key encapsulate-decapsulate-invalid-key-usage-rejected',
  async (_, { kms, key, refuses }) => {
    const KeyId = await key()
    const calls = Object.entries({
      Sign: kms.sign({ KeyId, ...digestOf('sha256'), SigningAlgorithm: 'RSASSA_PKCS1_V1_5_SHA_256' }),
      Encapsulate: kms.encapsulate({ KeyId, EncapsulationAlgorithm }),
      Decapsulate: kms.decapsulate({ KeyId, EncapsulationAlgorithm, SharedSecretCiphertextBlob: Buffer.alloc(1088) }),
    })
    await Promise.all(calls.map(([name, call]) => refuses(call, wrongUsage(KeyId, 'ENCRYPT_DECRYPT', name))))
  },
)

check(
  'HMAC_224 and secp256k1 keys have one algorithm each',
  'hmac-224-and-ecc-secg-p256k1-key-spec-algorithms-enforced',
  async (t, { kms, key, describe, refuses }) => {
    const mac = { KeyId: await key({ ...HMAC, KeySpec: 'HMAC_224' }), Message, MacAlgorithm: 'HMAC_SHA_224' } as const
    t.deepEqual((await describe(mac.KeyId))?.MacAlgorithms, ['HMAC_SHA_224'])
    const { Mac } = await kms.generateMac(mac)
    t.is(Mac?.length, 28)
    t.true((await kms.verifyMac({ ...mac, Mac })).MacValid)
    await refuses(kms.generateMac({ ...mac, MacAlgorithm }), incompatible(MacAlgorithm, 'HMAC_224'))
    const KeyId = await key({ ...P256, KeySpec: 'ECC_SECG_P256K1' })
    const { PublicKey, SigningAlgorithms } = await kms.getPublicKey({ KeyId })
    t.deepEqual(SigningAlgorithms, ['ECDSA_SHA_256'])
    t.is(publicKeyOf(PublicKey).asymmetricKeyDetails?.namedCurve, 'secp256k1')
    const { Signature } = await kms.sign({ KeyId, Message, SigningAlgorithm: 'ECDSA_SHA_256' })
    t.true(verify('sha256', Message, publicKeyOf(PublicKey), bytes(Signature)))
    await refuses(
      kms.sign({ KeyId, Message, SigningAlgorithm: 'ECDSA_SHA_384' }),
      incompatible('ECDSA_SHA_384', 'ECC_SECG_P256K1'),
    )
  },
)

check(
  'an ML-KEM key recovers its shared secret while it is enabled',
  `ml-kem-disabled-key-blocks-encapsulate-and-decapsulate ml-kem-encapsulate-decapsulate-round-trip
  ml-kem-encapsulate-decapsulate-recovers-the-same-shared-secret`,
  async (t, { kms, key, refuses }) => {
    for (const KeySpec of ['ML_KEM_512', 'ML_KEM_768'] as const) {
      const input = { KeyId: await key({ ...KEM, KeySpec }), EncapsulationAlgorithm } as const
      t.like(await kms.getPublicKey(input), { ...KEM, KeySpec, EncapsulationAlgorithms: ['ML_KEM'] })
      const { SharedSecret, SharedSecretCiphertextBlob, ...rest } = await kms.encapsulate(input)
      t.like(rest, input)
      t.is(SharedSecret?.length, 32)
      await kms.disableKey(input)
      await refuses(kms.encapsulate(input), disabled(input.KeyId))
      await refuses(kms.decapsulate({ ...input, SharedSecretCiphertextBlob }), disabled(input.KeyId))
      await kms.enableKey(input)
      t.like(await kms.decapsulate({ ...input, SharedSecretCiphertextBlob }), { ...input, SharedSecret })
    }
  },
)
