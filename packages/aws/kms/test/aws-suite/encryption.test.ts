import { createPrivateKey, createPublicKey, publicEncrypt } from 'node:crypto'
import {
  bytes,
  check,
  EncryptionContext,
  flipped,
  idOf,
  incompatible,
  INCORRECT_KEY,
  Plaintext,
  publicKeyOf,
  spki,
  violation,
} from './check.ts'

const INVALID = 'InvalidCiphertextException'

check(
  'a ciphertext identifies its key, and no other key decrypts it',
  `encrypt-decrypt-roundtrip encrypt-decrypt-no-keyid encrypt-returns-key-id e2e-envelope-encryption
  sep-kms-key-scope-cross-key-decrypt-fails-while-keyless-decrypt-names-the-wrapping-key`,
  async (t, { kms, key, seal, opens, refuses }) => {
    const KeyId = await key()
    t.like(await kms.encrypt({ KeyId: idOf(KeyId), Plaintext }), { KeyId, EncryptionAlgorithm: 'SYMMETRIC_DEFAULT' })
    const sealed = await seal(KeyId)
    await refuses(kms.decrypt({ ...sealed, KeyId: await key() }), INCORRECT_KEY)
    for (const name of [undefined, KeyId, idOf(KeyId)]) await opens({ ...sealed, KeyId: name }, KeyId)
  },
)

check(
  'a ciphertext is random, and grows with the plaintext',
  'symmetric-ciphertext-is-randomised-and-length-linear-in-the-plaintext',
  async (t, { kms, key }) => {
    const KeyId = await key()
    const encrypt = async (length: number) =>
      bytes((await kms.encrypt({ KeyId, Plaintext: Buffer.alloc(length, 'x') })).CiphertextBlob)
    const first = await encrypt(16)
    t.notDeepEqual(await encrypt(16), first)
    t.false(first.includes('x'.repeat(16)))
    for (const length of [16, 24, 32]) t.is((await encrypt(length)).length - length, first.length - 16)
  },
)

check(
  'an altered ciphertext does not decrypt',
  `error-invalid-ciphertext op-tampered-ciphertext-rejected
  sep-kms-key-scope-bit-flipped-ciphertext-never-yields-different-plaintext-rejected`,
  async (t, { kms, key, seal, refuses }) => {
    const KeyId = await key()
    const blob = bytes((await seal(KeyId)).CiphertextBlob)
    const decrypt = (CiphertextBlob: Uint8Array) => kms.decrypt({ CiphertextBlob, EncryptionContext })
    for (const at of blob.keys()) {
      if (at < blob.length - 16) await t.throwsAsync(decrypt(flipped(blob, at)))
      else await refuses(decrypt(flipped(blob, at)), INVALID)
    }
    for (const length of [blob.length >> 1, blob.length - 1, blob.length + 1])
      await refuses(decrypt(Buffer.concat([blob], length)), INVALID)
    await refuses(kms.decrypt({ KeyId, CiphertextBlob: Buffer.alloc(64) }), INVALID)
  },
)

check(
  'Decrypt needs exactly the pairs of the encryption context, in any order',
  `encryption-context-matching encryption-context-mismatch-rejected encryption-context-unicode-round-trip
  generate-data-key-with-context sep-kms-key-scope-context-map-is-order-independent-on-decrypt
  data-key-of-custom-length-binds-a-multi-pair-context-regardless-of-order
  sep-kms-key-scope-context-absent-at-encrypt-present-at-decrypt-rejected`,
  async (t, { kms, key, seal, opens, refuses }) => {
    const KeyId = await key()
    const { team, ...rest } = EncryptionContext
    const changes = [{ team: 'KEYS' }, { more: '1' }, { city: rest.city.normalize('NFD') }]
    const others = [
      undefined,
      rest,
      { ...rest, Team: team },
      ...changes.map((change) => Object.assign({ team }, rest, change)),
    ]
    const dataKey = await kms.generateDataKey({ KeyId, NumberOfBytes: 48, EncryptionContext })
    for (const { CiphertextBlob, Plaintext: expected } of [dataKey, { ...(await seal(KeyId)), Plaintext }]) {
      for (const other of others) await refuses(kms.decrypt({ CiphertextBlob, EncryptionContext: other }), INVALID)
      t.like(await kms.decrypt({ CiphertextBlob, EncryptionContext: { ...rest, team } }), { Plaintext: expected })
    }
    const { CiphertextBlob } = await kms.encrypt({ KeyId, Plaintext })
    await refuses(kms.decrypt({ CiphertextBlob, EncryptionContext }), INVALID)
    await opens({ CiphertextBlob, EncryptionContext: {} }, KeyId)
  },
)

check(
  'an encryption context cannot have an empty value',
  'encryption-context-aad-binding-integrity',
  async (_, { kms, key, seal, refuses }) => {
    const input = { KeyId: await key(), EncryptionContext: { team: '' } }
    const expected = 'ValidationException: Invalid EncryptionContext'
    await refuses(kms.encrypt({ ...input, Plaintext }), expected)
    await refuses(kms.decrypt({ ...(await seal(input.KeyId)), ...input }), expected)
  },
)

check(
  'Encrypt takes at most 4,096 bytes',
  'encrypt-max-plaintext-size op-encrypt-oversized-plaintext-rejected',
  async (t, { kms, key, refuses }) => {
    const largest = { KeyId: await key(), Plaintext: new Uint8Array(4096) }
    t.like(await kms.decrypt(await kms.encrypt(largest)), largest)
    await refuses(
      kms.encrypt({ ...largest, Plaintext: new Uint8Array(4097) }),
      violation("at 'plaintext'", 'have length less than or equal to 4096'),
    )
  },
)

const TOO_MANY_BYTES = violation("'1025' at 'numberOfBytes'", 'have value less than or equal to 1024')

check(
  'GenerateRandom returns at most 1,024 bytes',
  'op-generate-random-oversized-rejected',
  async (t, { kms, refuses }) => {
    t.is((await kms.generateRandom({ NumberOfBytes: 1024 })).Plaintext?.length, 1024)
    await refuses(kms.generateRandom({ NumberOfBytes: 1025 }), TOO_MANY_BYTES)
  },
)

check(
  'a data key has the requested length, and its ciphertext decrypts to it',
  'generate-data-key generate-data-key-decrypt-roundtrip generate-data-key-without-plaintext',
  async (t, { kms, key }) => {
    const KeyId = await key()
    for (const [size, length] of [
      [{ KeySpec: 'AES_128' }, 16],
      [{ KeySpec: 'AES_256' }, 32],
      [{ NumberOfBytes: 64 }, 64],
    ] as const) {
      const dataKey = await kms.generateDataKey({ KeyId: idOf(KeyId), ...size })
      const wrapped = await kms.generateDataKeyWithoutPlaintext({ KeyId: idOf(KeyId), ...size })
      t.like(dataKey, { KeyId, Plaintext: (await kms.decrypt(dataKey)).Plaintext })
      t.like(wrapped, { KeyId, Plaintext: undefined })
      t.deepEqual([dataKey.Plaintext?.length, (await kms.decrypt(wrapped)).Plaintext?.length], [length, length])
    }
  },
)

check(
  'a data key needs either KeySpec or NumberOfBytes',
  'generate-data-key-spec-and-bytes-exclusivity',
  async (_, { kms, key, refuses }) => {
    const KeyId = await key()
    const expected = 'ValidationException: Please specify either number of bytes or key spec.'
    for (const input of [{ KeyId }, { KeyId, KeySpec: 'AES_256', NumberOfBytes: 32 }] as const) {
      await refuses(kms.generateDataKey(input), expected)
      await refuses(kms.generateDataKeyWithoutPlaintext(input), expected)
    }
    await refuses(kms.generateDataKey({ KeyId, NumberOfBytes: 1025 }), TOO_MANY_BYTES)
  },
)

check(
  'the halves of a data key pair belong together',
  `generate-data-key-pair-roundtrip generate-data-key-pair-without-plaintext
  generate-data-key-pair-public-key-is-derived-from-the-returned-private-key`,
  async (t, { kms, key, refuses }) => {
    const KeyId = await key()
    for (const [KeyPairSpec, hasPlaintext] of [
      ['RSA_2048', true],
      ['ECC_NIST_P256', true],
      ['ECC_NIST_P256', false],
    ] as const) {
      const input = { KeyId, KeyPairSpec, EncryptionContext }
      const pair = await (hasPlaintext
        ? kms.generateDataKeyPair(input)
        : kms.generateDataKeyPairWithoutPlaintext(input))
      const CiphertextBlob = pair.PrivateKeyCiphertextBlob
      const der = (await kms.decrypt({ CiphertextBlob, EncryptionContext })).Plaintext
      t.like(pair, { KeyId, KeyPairSpec, PrivateKeyPlaintext: hasPlaintext ? der : undefined })
      const privateKey = createPrivateKey({ key: bytes(der), format: 'der', type: 'pkcs8' })
      t.deepEqual(bytes(pair.PublicKey), spki(createPublicKey(privateKey)))
      await refuses(kms.decrypt({ CiphertextBlob }), INVALID)
    }
  },
)

check(
  'ReEncrypt moves a ciphertext to another key and context',
  `kms-reencrypt-with-a-mismatched-source-encryption-context-rejected
  data-key-without-plaintext-rewraps-under-a-second-key-and-context
  sep-kms-key-scope-data-key-halves-correspond-and-rewrap-moves-key-scope`,
  async (t, { kms, key, seal, opens, refuses }) => {
    const [SourceKeyId, KeyId] = [await key(), await key()]
    const sealed = await seal(SourceKeyId)
    const context = { tier: 'cold' }
    const input = {
      CiphertextBlob: sealed.CiphertextBlob,
      DestinationKeyId: KeyId,
      DestinationEncryptionContext: context,
    }
    await refuses(kms.reEncrypt({ ...input, SourceKeyId, SourceEncryptionContext: context }), INVALID)
    const moved = await kms.reEncrypt({ ...input, SourceEncryptionContext: EncryptionContext })
    t.like(moved, { SourceKeyId, KeyId })
    await refuses(kms.decrypt({ ...moved, EncryptionContext }), INVALID)
    await refuses(kms.decrypt({ ...moved, EncryptionContext: context, KeyId: SourceKeyId }), INCORRECT_KEY)
    await opens(sealed, SourceKeyId)
    await kms.disableKey({ KeyId: SourceKeyId })
    await opens({ ...moved, EncryptionContext: context }, KeyId)
  },
)

const RSA = { KeySpec: 'RSA_2048', KeyUsage: 'ENCRYPT_DECRYPT' } as const
const SHA_1 = { EncryptionAlgorithm: 'RSAES_OAEP_SHA_1' } as const
const SHA_256 = { EncryptionAlgorithm: 'RSAES_OAEP_SHA_256' } as const

check(
  'an RSA key decrypts ciphertexts from KMS and from its public key',
  'asymmetric-rsa-encrypt-decrypt kms-ciphertext-produced-locally-with-the-published-rsa-public-key-decrypts-in-kms',
  async (t, { kms, key, opens, refuses }) => {
    const KeyId = await key(RSA)
    const published = await kms.getPublicKey({ KeyId })
    t.like(published, { ...RSA, EncryptionAlgorithms: ['RSAES_OAEP_SHA_1', 'RSAES_OAEP_SHA_256'] })
    const encrypted = await kms.encrypt({ KeyId, Plaintext, ...SHA_256 })
    t.is(encrypted.CiphertextBlob?.length, 256)
    t.notDeepEqual((await kms.encrypt({ KeyId, Plaintext, ...SHA_256 })).CiphertextBlob, encrypted.CiphertextBlob)
    t.like(await kms.decrypt(encrypted), { KeyId, Plaintext, ...SHA_256 })
    for (const [oaepHash, right, wrong] of [
      ['sha1', SHA_1, SHA_256],
      ['sha256', SHA_256, SHA_1],
    ] as const) {
      const CiphertextBlob = publicEncrypt({ key: publicKeyOf(published.PublicKey), oaepHash }, Plaintext)
      await opens({ KeyId, CiphertextBlob, ...right }, KeyId)
      await refuses(kms.decrypt({ KeyId, CiphertextBlob, ...wrong }), INVALID)
    }
  },
)

check('an RSA ciphertext needs a KeyId', 'asymmetric-decrypt-requires-key-id', async (_, { kms, key, refuses }) => {
  const { CiphertextBlob } = await kms.encrypt({ KeyId: await key(RSA), Plaintext, ...SHA_256 })
  await refuses(kms.decrypt({ CiphertextBlob, ...SHA_256 }), 'ValidationException: KeyId must not be null')
  await refuses(kms.decrypt({ CiphertextBlob }), INVALID)
})

check(
  'the hash of OAEP limits the plaintext',
  'rsa-oaep-plaintext-ceiling-by-modulus',
  async (t, { kms, key, refuses }) => {
    const KeyId = await key(RSA)
    for (const [{ EncryptionAlgorithm }, limit] of [
      [SHA_1, 214],
      [SHA_256, 190],
    ] as const) {
      const largest = { KeyId, EncryptionAlgorithm, Plaintext: new Uint8Array(limit) }
      t.like(await kms.decrypt(await kms.encrypt(largest)), largest)
      await refuses(
        kms.encrypt({ ...largest, Plaintext: new Uint8Array(limit + 1) }),
        `ValidationException: Algorithm ${EncryptionAlgorithm} and key spec RSA_2048 cannot encrypt data larger than ${limit} bytes.`,
      )
    }
  },
)

check(
  'the encryption algorithm must fit the key spec',
  'op-encryption-algorithm-key-mismatch-rejected',
  async (_, { kms, key, refuses }) => {
    for (const [KeySpec, EncryptionAlgorithm] of [
      ['RSA_2048', 'SYMMETRIC_DEFAULT'],
      ['SYMMETRIC_DEFAULT', 'RSAES_OAEP_SHA_256'],
    ] as const)
      await refuses(
        kms.encrypt({ KeyId: await key({ ...RSA, KeySpec }), Plaintext, EncryptionAlgorithm }),
        incompatible(EncryptionAlgorithm, KeySpec),
      )
  },
)

check(
  'the source key of ReEncrypt may be an alias',
  're-encrypt-direction-mismatch-rejected-and-alias-source-accepted',
  async (t, { kms, key, opens, refuses }) => {
    const [SourceKeyId, KeyId] = [await key(), await key()]
    await kms.createAlias({ AliasName: 'alias/source', TargetKeyId: SourceKeyId })
    const { CiphertextBlob } = await kms.encrypt({ KeyId: SourceKeyId, Plaintext })
    const moved = await kms.reEncrypt({ CiphertextBlob, SourceKeyId: 'alias/source', DestinationKeyId: KeyId })
    t.like(moved, { SourceKeyId, KeyId })
    await opens({ CiphertextBlob: moved.CiphertextBlob }, KeyId)
    await refuses(kms.reEncrypt({ CiphertextBlob, SourceKeyId: KeyId, DestinationKeyId: SourceKeyId }), INCORRECT_KEY)
  },
)

check(
  'the default algorithm is symmetric for an RSA key too',
  'rsa-encrypt-omitted-algorithm-matches-explicit-default-refusal',
  async (_, { kms, key, refuses }) => {
    const KeyId = await key(RSA)
    for (const EncryptionAlgorithm of [undefined, 'SYMMETRIC_DEFAULT'] as const) {
      await refuses(
        kms.encrypt({ KeyId, Plaintext, EncryptionAlgorithm }),
        incompatible('SYMMETRIC_DEFAULT', 'RSA_2048'),
      )
    }
  },
)

check(
  'GenerateRandom returns 1 to 1024 new bytes',
  'generate-random-length-and-range-bounds',
  async (t, { kms, refuses }) => {
    const draw = async (NumberOfBytes: number) => (await kms.generateRandom({ NumberOfBytes })).Plaintext
    for (const size of [1, 32, 1024]) t.is((await draw(size))?.length, size)
    t.notDeepEqual(await draw(32), await draw(32))
    await refuses(draw(0), violation("'0' at 'numberOfBytes'", 'have value greater than or equal to 1'))
    await refuses(draw(1025), TOO_MANY_BYTES)
  },
)

check(
  'a symmetric key has no public key',
  'get-public-key-symmetric-key-rejected',
  async (_, { kms, key, refuses }) => {
    await refuses(kms.getPublicKey({ KeyId: await key() }), 'UnsupportedOperationException')
  },
)
