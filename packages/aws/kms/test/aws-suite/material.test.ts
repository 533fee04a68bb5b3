import { createCipheriv, createHmac, generateKeyPairSync, publicEncrypt, sign } from 'node:crypto'
import type { AlgorithmSpec, CreateKeyCommandInput, ImportKeyMaterialCommandInput } from '@aws-sdk/client-kms'
import {
  bytes,
  check,
  DAY,
  disabled,
  flipped,
  idOf,
  INCORRECT_KEY,
  inState,
  type Lab,
  P256,
  Plaintext,
  publicKeyOf,
  spki,
} from './check.ts'

const MATERIAL = Buffer.alloc(32, 1)
const OTHER = Buffer.alloc(32, 2)
const WRAPPING = { WrappingAlgorithm: 'RSAES_OAEP_SHA_256', WrappingKeySpec: 'RSA_2048' } as const
const FOREVER = { ExpirationModel: 'KEY_MATERIAL_DOES_NOT_EXPIRE' } as const

/** Creates a key without material, and gets its import parameters. */
const external = async (
  { kms, key }: Lab,
  input: CreateKeyCommandInput = {},
  WrappingAlgorithm: AlgorithmSpec = 'RSAES_OAEP_SHA_256',
) => {
  const KeyId = await key({ Origin: 'EXTERNAL', ...input })
  const parameters = await kms.getParametersForImport({ KeyId: idOf(KeyId), ...WRAPPING, WrappingAlgorithm })
  const { ImportToken, PublicKey } = parameters
  const wrap = (material: Buffer) => publicEncrypt({ key: publicKeyOf(PublicKey), oaepHash: 'sha256' }, material)
  const load = (more: Partial<ImportKeyMaterialCommandInput> = {}, material = MATERIAL) =>
    kms.importKeyMaterial({ KeyId, ImportToken, EncryptedKeyMaterial: wrap(material), ...FOREVER, ...more })
  return { KeyId, parameters, wrap, load }
}

check(
  'a key is usable only while its material is imported',
  `e2e-envelope-with-imported-key-material e2e-external-key-import-and-expire
  e2e-import-external-key-material-envelope-flow e2e-import-external-key-material-then-delete-blocks-decrypt
  import-key-material-base64-blob-round-trip import-key-material-full-lifecycle
  import-key-material-lifecycle-pending-to-imported-to-deleted import-key-material-state-transition
  import-key-material-state-transitions kms-imported-aes-key-material-wrapped-locally-decrypts-what-kms-encrypts
  external-origin-pending-import-lifecycle`,
  async (t, lab) => {
    const { kms, describe, refuses } = lab
    const { KeyId, load } = await external(lab)
    const pending = { Origin: 'EXTERNAL', KeyState: 'PendingImport', Enabled: false }
    t.like(await describe(KeyId), pending)
    await refuses(lab.seal(KeyId), inState(KeyId, 'pending import'))
    await load({ ImportType: 'NEW_KEY_MATERIAL' })
    const sealed = await lab.seal(KeyId)
    for (const ImportType of [undefined, 'EXISTING_KEY_MATERIAL'] as const) {
      t.like(await describe(KeyId), { KeyState: 'Enabled', Enabled: true, ...FOREVER })
      await kms.deleteImportedKeyMaterial({ KeyId })
      t.like(await describe(KeyId), pending)
      await refuses(kms.decrypt(sealed), inState(KeyId, 'pending import'))
      await load({ ImportType })
      await lab.opens(sealed, KeyId)
    }
  },
)

check(
  'a key without material has no expiration model',
  'kms-decrypt-after-delete-imported-key-material-rejected',
  async (t, lab) => {
    const { KeyId, load } = await external(lab)
    await load()
    await lab.kms.deleteImportedKeyMaterial({ KeyId })
    t.like(await lab.describe(KeyId), { KeyState: 'PendingImport', ExpirationModel: undefined })
  },
)

check(
  'imported material expires at ValidTo',
  `import-key-material-valid-to-timestamp-preserved import-key-material-validto-auto-expiry
  imported-key-material-expiration-reverts-key-state key-material-expiration-model-auto-expires`,
  async (t, lab) => {
    const { KeyId, load } = await external(lab)
    const expiry = { ExpirationModel: 'KEY_MATERIAL_EXPIRES', ValidTo: lab.dateIn(8) } as const
    await load(expiry)
    t.like(await lab.describe(KeyId), { KeyState: 'Enabled', ...expiry })
    await lab.wait(9)
    t.like(await lab.describe(KeyId), { KeyState: 'PendingImport' })
    await lab.refuses(lab.seal(KeyId), inState(KeyId, 'pending import'))
    await load()
    await lab.seal(KeyId)
  },
)

check('ValidTo must be in the future', 'import-key-material-validto-out-of-range-rejected', async (_, lab) => {
  const { load } = await external(lab)
  await lab.refuses(
    load({ ExpirationModel: 'KEY_MATERIAL_EXPIRES', ValidTo: lab.dateIn(-DAY) }),
    'ValidationException: ValidTo must be in the future',
  )
})

check(
  'material must be wrapped with the public key of its token',
  `import-key-material-binary-blob-integrity import-key-material-tampered-blob-rejected
  import-token-is-bound-to-the-wrapping-key-pair-it-was-issued-with`,
  async (t, lab) => {
    const { KeyId, parameters, wrap, load } = await external(lab)
    // The test engine draws from three RSA keys.
    let other = parameters
    while (bytes(other.PublicKey).equals(bytes(parameters.PublicKey)))
      other = await lab.kms.getParametersForImport({ KeyId, ...WRAPPING })
    await lab.refuses(load({ ImportToken: other.ImportToken }), 'InvalidCiphertextException')
    await lab.refuses(load({ EncryptedKeyMaterial: flipped(wrap(MATERIAL), 128) }), 'InvalidCiphertextException')
    t.like(await lab.describe(KeyId), { KeyState: 'PendingImport' })
    await load()
  },
)

check('an import token is valid for one key and one day', 'import-token-ttl-window-enforced', async (t, lab) => {
  const { KeyId, parameters, load } = await external(lab)
  t.like(parameters, { KeyId, ParametersValidTo: lab.dateIn(DAY) })
  await lab.refuses(load({ KeyId: await lab.key({ Origin: 'EXTERNAL' }) }), 'InvalidImportTokenException')
})

check(
  'only the same material can be imported again',
  'import-key-material-incorrect-key-material-rejected import-key-material-incorrect-material-rejected',
  async (_, lab) => {
    const { KeyId, load } = await external(lab)
    const expected = `IncorrectKeyMaterialException: Imported key material does not have the expected identifier (${(await load()).KeyMaterialId}).`
    await lab.refuses(load({ ImportType: 'EXISTING_KEY_MATERIAL' }, OTHER), expected)
    await lab.kms.deleteImportedKeyMaterial({ KeyId })
    await lab.refuses(load({}, OTHER), expected)
  },
)

check('material is new only once', 'import-key-material-token-single-use-rejected', async (t, lab) => {
  const { KeyId, load } = await external(lab)
  await load()
  const add = () => load({ ImportType: 'NEW_KEY_MATERIAL' }, OTHER)
  const { KeyMaterialId } = await add()
  await lab.refuses(
    add(),
    `IncorrectKeyMaterialException: Key material (id: ${KeyMaterialId}) being imported as NEW_KEY_MATERIAL is already associated with KMS key ${KeyId}.`,
  )
  const { Rotations } = await lab.kms.listKeyRotations({ KeyId, IncludeKeyMaterial: 'ALL_KEY_MATERIAL' })
  t.deepEqual(Rotations?.map(({ KeyMaterialState }) => String(KeyMaterialState)).toSorted(), [
    'CURRENT',
    'PENDING_ROTATION',
  ])
  t.truthy((await load()).KeyMaterialId)
})

check(
  'keys with the same material stay separate, also after concurrent imports',
  `concurrent-import-key-material-race
  sep-kms-key-scope-identical-imported-material-does-not-make-keys-interchangeable-rejected`,
  async (_, lab) => {
    const [first, second] = [await external(lab), await external(lab)]
    await Promise.all([first.load(), first.load(), second.load()])
    const sealed = await lab.seal(first.KeyId)
    await lab.opens(sealed, first.KeyId)
    await lab.refuses(lab.kms.decrypt({ ...sealed, KeyId: second.KeyId }), INCORRECT_KEY)
  },
)

check(
  'the import operations refuse a key whose origin is AWS_KMS',
  `get-parameters-for-import-native-origin-key-rejected import-key-material-wrong-key-state-rejected
  op-import-apis-on-kms-origin-rejected`,
  async (_, { kms, key, refuses }) => {
    const KeyId = await key()
    const expected = `UnsupportedOperationException: ${KeyId} origin is AWS_KMS which is not valid for this operation.`
    await refuses(kms.getParametersForImport({ KeyId, ...WRAPPING }), expected)
    await refuses(kms.importKeyMaterial({ KeyId, ImportToken: OTHER, EncryptedKeyMaterial: OTHER }), expected)
    await refuses(kms.deleteImportedKeyMaterial({ KeyId }), expected)
  },
)

check(
  'an imported HMAC key agrees with a local HMAC',
  'generate-mac-equals-a-locally-computed-hmac-over-the-imported-key-material',
  async (t, lab) => {
    for (const bits of [256, 512] as const) {
      const { KeyId, load } = await external(lab, { KeySpec: `HMAC_${bits}`, KeyUsage: 'GENERATE_VERIFY_MAC' })
      const [material, MacAlgorithm] = [Buffer.alloc(bits / 8, 1), `HMAC_SHA_${bits}` as const]
      t.deepEqual((await lab.describe(KeyId))?.MacAlgorithms, [MacAlgorithm])
      await load({}, material)
      const { Mac } = await lab.kms.generateMac({ KeyId, MacAlgorithm, Message: Plaintext })
      t.deepEqual(bytes(Mac), createHmac(`sha${bits}`, material).update(Plaintext).digest())
    }
  },
)

check(
  'an imported RSA key signs like the local key',
  'imported-rsa-private-key-signs-identically-to-the-local-key-it-came-from',
  async (t, lab) => {
    const { privateKey, publicKey } = generateKeyPairSync('rsa', { modulusLength: 2048 })
    const { KeyId, wrap, load } = await external(lab, { ...P256, KeySpec: 'RSA_2048' }, 'RSA_AES_KEY_WRAP_SHA_256')
    const cipher = createCipheriv('id-aes256-wrap-pad', MATERIAL, Buffer.from('a65959a6', 'hex'))
    const wrapped = cipher.update(privateKey.export({ format: 'der', type: 'pkcs8' }))
    await load({ EncryptedKeyMaterial: Buffer.concat([wrap(MATERIAL), wrapped, cipher.final()]) })
    t.deepEqual(bytes((await lab.kms.getPublicKey({ KeyId })).PublicKey), spki(publicKey))
    const signed = async (padding: 'PSS' | 'PKCS1_V1_5') =>
      bytes(
        (await lab.kms.sign({ KeyId, Message: Plaintext, SigningAlgorithm: `RSASSA_${padding}_SHA_256` })).Signature,
      )
    t.deepEqual(await signed('PKCS1_V1_5'), sign('sha256', Plaintext, privateKey))
    t.notDeepEqual(await signed('PSS'), await signed('PSS'))
  },
)

check(
  'automatic rotation is off by default, and follows its period',
  `rotation-default-off enable-key-rotation disable-key-rotation key-rotation-schedule-server-managed
  automatic-rotation-schedule-computed-server-side`,
  async (t, { kms, key, refuses, dateIn }) => {
    const KeyId = await key()
    const status = () => kms.getKeyRotationStatus({ KeyId })
    t.like(await status(), { KeyRotationEnabled: false })
    for (const period of [undefined, 100, 200]) {
      await kms.enableKeyRotation({ KeyId, RotationPeriodInDays: period })
      const days = period ?? 365
      t.like(await status(), {
        KeyRotationEnabled: true,
        RotationPeriodInDays: days,
        NextRotationDate: dateIn(days * DAY),
      })
    }
    t.deepEqual((await kms.listKeyRotations({ KeyId })).Rotations, [])
    await kms.disableKeyRotation({ KeyId })
    await kms.disableKey({ KeyId })
    await refuses(kms.enableKeyRotation({ KeyId }), disabled(KeyId))
    t.like(await status(), { KeyRotationEnabled: false })
  },
)

check(
  'an asymmetric key has no automatic rotation',
  'enable-rotation-on-asymmetric-key-fails',
  async (t, { kms, key, refuses }) => {
    const KeyId = await key(P256)
    await refuses(kms.enableKeyRotation({ KeyId }), 'UnsupportedOperationException')
    t.like(await kms.getKeyRotationStatus({ KeyId }), { KeyRotationEnabled: false })
  },
)

check(
  'an asymmetric key has no rotations',
  'rotate-key-on-demand-asymmetric-key-rejected rotate-key-on-demand-unsupported-key-type-rejected',
  async (t, { kms, key, refuses }) => {
    const KeyId = await key(P256)
    await refuses(kms.rotateKeyOnDemand({ KeyId }), 'UnsupportedOperationException')
    t.deepEqual((await kms.listKeyRotations({ KeyId })).Rotations, [])
  },
)

check(
  'each rotation on demand is listed',
  'rotate-key-on-demand-records-rotation list-key-rotations-chronological-order',
  async (t, { kms, key, wait }) => {
    const KeyId = await key()
    for (const count of [1, 2, 3]) {
      await kms.rotateKeyOnDemand({ KeyId })
      await wait(60)
      const { Rotations = [] } = await kms.listKeyRotations({ KeyId, IncludeKeyMaterial: 'ROTATIONS_ONLY' })
      t.is(new Set(Rotations.map(({ RotationDate }) => Number(RotationDate))).size, count)
      t.true(Rotations.every(({ RotationType }) => RotationType === 'ON_DEMAND'))
    }
    t.like(await kms.getKeyRotationStatus({ KeyId }), { KeyRotationEnabled: false })
  },
)

check(
  'a rotated key keeps its old material, and ReEncrypt uses the new one',
  'kms-rotated-key-still-decrypts-its-pre-rotation-ciphertext-and-reencrypt-to-self-rewraps-it',
  async (t, { kms, key, describe, wait }) => {
    const KeyId = await key()
    const { CiphertextBlob } = await kms.encrypt({ KeyId, Plaintext })
    const before = (await describe(KeyId))?.CurrentKeyMaterialId
    t.like(await kms.rotateKeyOnDemand({ KeyId }), { KeyId })
    await wait(60)
    const after = (await describe(KeyId))?.CurrentKeyMaterialId
    t.not(after, before)
    t.like((await kms.listKeyRotations({ KeyId })).Rotations, [{ KeyMaterialId: after, KeyMaterialState: 'CURRENT' }])
    t.like(await kms.decrypt({ CiphertextBlob }), { Plaintext, KeyMaterialId: before })
    const moved = await kms.reEncrypt({ CiphertextBlob, DestinationKeyId: KeyId })
    t.like(moved, { SourceKeyMaterialId: before, SourceEncryptionAlgorithm: 'SYMMETRIC_DEFAULT' })
    t.like(moved, { DestinationKeyMaterialId: after, DestinationEncryptionAlgorithm: 'SYMMETRIC_DEFAULT' })
    t.like(await kms.decrypt(moved), { Plaintext, KeyMaterialId: after })
  },
)

check(
  'unlike AWS, a rotation on demand completes at once',
  'e2e-key-rotation-and-decrypt-old-ciphertext',
  async (t, { kms, key, describe }) => {
    const KeyId = await key()
    const view = async () => [
      (await kms.getKeyRotationStatus({ KeyId })).OnDemandRotationStartDate,
      (await describe(KeyId))?.CurrentKeyMaterialId,
    ]
    const [, before] = await view()
    await kms.rotateKeyOnDemand({ KeyId })
    const [started, after] = await view()
    t.is(started, undefined)
    t.not(after, before)
  },
)
