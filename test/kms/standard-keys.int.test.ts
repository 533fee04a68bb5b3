import {
  createHash,
  createHmac,
  createPublicKey,
  diffieHellman,
  generateKeyPairSync,
  publicEncrypt,
  constants,
  createCipheriv,
  randomBytes,
  verify,
} from 'node:crypto'
import * as kms from '@aws-sdk/client-kms'
import test, { type ExecutionContext } from 'ava'
import { sharedOwner } from '../support/shared-instance.ts'
import { type InstanceWithClients, startWithClients } from '../aws-api/with-clients.ts'
import { readServiceModel, type ServiceModel } from '../aws-api/service-model.ts'
import { requireTool } from '../support/tools.ts'
import { checkedClient, importInto } from './clients.ts'

let instance: InstanceWithClients
let model: ServiceModel | undefined

const owner = sharedOwner(test)
test.before(async (t) => {
  instance = await startWithClients(owner)
  const python = requireTool(t, 'botocore')
  model = python === undefined ? undefined : readServiceModel(python, 'kms')
})

const clientFor = (t: ExecutionContext, of: Parameters<typeof checkedClient>[3] = {}): kms.KMSClient =>
  checkedClient(t, instance.endpoint, model, of)

const text = (bytes: Uint8Array | undefined): string => Buffer.from(bytes ?? []).toString()
const HELLO = Buffer.from('hello')

const create = async (client: kms.KMSClient, input: kms.CreateKeyCommandInput = {}): Promise<kms.KeyMetadata> => {
  const { KeyMetadata } = await client.send(new kms.CreateKeyCommand(input))
  if (KeyMetadata === undefined) throw new Error('CreateKey answered no metadata')
  return KeyMetadata
}

const refused = async (t: ExecutionContext, call: Promise<unknown>, name: string, message?: RegExp): Promise<void> => {
  const error = await t.throwsAsync(call)
  t.is(error?.name, name, error?.message)
  if (message !== undefined) t.regex(error?.message ?? '', message)
}

test('the ciphertext of a symmetric key identifies the key and is bound to its encryption context', async (t) => {
  const client = clientFor(t)
  const { Arn: arn = '', KeyId: id = '' } = await create(client, { Description: 'first' })
  const EncryptionContext = { order: '7', name: 'Käthe' }
  const { CiphertextBlob } = await client.send(
    new kms.EncryptCommand({ KeyId: id, Plaintext: HELLO, EncryptionContext }),
  )
  const opened = await client.send(new kms.DecryptCommand({ CiphertextBlob, EncryptionContext }))
  t.is(text(opened.Plaintext), 'hello')
  t.is(opened.KeyId, arn)
  t.regex(opened.KeyMaterialId ?? '', /^[0-9a-f]{64}$/)

  await refused(t, client.send(new kms.DecryptCommand({ CiphertextBlob })), 'InvalidCiphertextException')
  const altered = Buffer.from(CiphertextBlob ?? [])
  altered[altered.length - 1] = (altered.at(-1) ?? 0) ^ 1
  const damaged = new kms.DecryptCommand({ CiphertextBlob: altered, EncryptionContext })
  await refused(t, client.send(damaged), 'InvalidCiphertextException')
  const other = await create(client)
  const wrong = new kms.DecryptCommand({ CiphertextBlob, EncryptionContext, KeyId: other.KeyId })
  await refused(t, client.send(wrong), 'IncorrectKeyException')

  const moved = await client.send(
    new kms.ReEncryptCommand({
      CiphertextBlob,
      SourceEncryptionContext: EncryptionContext,
      DestinationKeyId: other.KeyId,
    }),
  )
  t.is(moved.SourceKeyId, arn)
  t.is(text((await client.send(new kms.DecryptCommand({ CiphertextBlob: moved.CiphertextBlob }))).Plaintext), 'hello')

  const data = await client.send(new kms.GenerateDataKeyCommand({ KeyId: id, KeySpec: 'AES_256' }))
  const same = await client.send(new kms.DecryptCommand({ CiphertextBlob: data.CiphertextBlob }))
  t.deepEqual(Buffer.from(same.Plaintext ?? []), Buffer.from(data.Plaintext ?? []))
  t.is(data.Plaintext?.length, 32)
  const sealed = await client.send(new kms.GenerateDataKeyWithoutPlaintextCommand({ KeyId: id, NumberOfBytes: 64 }))
  t.is((await client.send(new kms.DecryptCommand({ CiphertextBlob: sealed.CiphertextBlob }))).Plaintext?.length, 64)
  t.is((await client.send(new kms.GenerateRandomCommand({ NumberOfBytes: 24 }))).Plaintext?.length, 24)

  await refused(
    t,
    client.send(new kms.EncryptCommand({ KeyId: id, Plaintext: HELLO, DryRun: true })),
    'DryRunOperationException',
    /^The request would have succeeded, but the DryRun option is set\.$/,
  )
  const used = await client.send(new kms.GetKeyLastUsageCommand({ KeyId: id }))
  t.is(used.KeyLastUsage?.Operation, 'Decrypt')
})

const SIGNING: ReadonlyArray<readonly [kms.KeySpec, kms.SigningAlgorithmSpec, string | null]> = [
  ['RSA_2048', 'RSASSA_PKCS1_V1_5_SHA_384', 'sha384'],
  ['RSA_3072', 'RSASSA_PSS_SHA_256', 'sha256'],
  ['ECC_NIST_P256', 'ECDSA_SHA_256', 'sha256'],
  ['ECC_NIST_P384', 'ECDSA_SHA_384', 'sha384'],
  ['ECC_NIST_P521', 'ECDSA_SHA_512', 'sha512'],
  ['ECC_SECG_P256K1', 'ECDSA_SHA_256', 'sha256'],
  ['ECC_NIST_EDWARDS25519', 'ED25519_SHA_512', null],
]

for (const [KeySpec, SigningAlgorithm, hash] of SIGNING) {
  test(`OpenSSL verifies ${SigningAlgorithm} of a key ${KeySpec}`, async (t) => {
    const client = clientFor(t)
    const { KeyId } = await create(client, { KeySpec, KeyUsage: 'SIGN_VERIFY' })
    const { PublicKey } = await client.send(new kms.GetPublicKeyCommand({ KeyId }))
    const key = createPublicKey({ key: Buffer.from(PublicKey ?? []), format: 'der', type: 'spki' })
    const padding = SigningAlgorithm.includes('PSS')
      ? { padding: constants.RSA_PKCS1_PSS_PADDING, saltLength: constants.RSA_PSS_SALTLEN_DIGEST }
      : {}
    const signed = await client.send(new kms.SignCommand({ KeyId, SigningAlgorithm, Message: HELLO }))
    t.true(verify(hash, HELLO, { key, ...padding }, Buffer.from(signed.Signature ?? [])))
    const { Signature } = signed
    const verified = await client.send(new kms.VerifyCommand({ KeyId, SigningAlgorithm, Message: HELLO, Signature }))
    t.true(verified.SignatureValid)
    const other = new kms.VerifyCommand({ KeyId, SigningAlgorithm, Message: Buffer.from('hallo'), Signature })
    await refused(t, client.send(other), 'KMSInvalidSignatureException')
    if (hash === null) return
    const Message = createHash(hash).update(HELLO).digest()
    const digest = { KeyId, SigningAlgorithm, Message, MessageType: 'DIGEST' } as const
    const again = await client.send(new kms.SignCommand(digest))
    t.true(verify(hash, HELLO, { key, ...padding }, Buffer.from(again.Signature ?? [])))
    const short = new kms.SignCommand({ ...digest, Message: Message.subarray(1) })
    await refused(t, client.send(short), 'ValidationException', /invalid length/)
  })
}

test('ML-DSA keys sign, and ML-KEM keys encapsulate', async (t) => {
  const client = clientFor(t)
  const signer = await create(client, { KeySpec: 'ML_DSA_65', KeyUsage: 'SIGN_VERIFY' })
  const asked = { KeyId: signer.KeyId, SigningAlgorithm: 'ML_DSA_SHAKE_256', Message: HELLO } as const
  const { Signature } = await client.send(new kms.SignCommand(asked))
  t.is(Signature?.length, 3309)
  t.true((await client.send(new kms.VerifyCommand({ ...asked, Signature }))).SignatureValid)

  // Newer than botocore's model.
  const newest = checkedClient(t, instance.endpoint, undefined)
  const kem = await create(newest, { KeySpec: 'ML_KEM_768', KeyUsage: 'ENCAPSULATE_DECAPSULATE' })
  const KeyId = kem.KeyId
  const EncapsulationAlgorithm = 'ML_KEM'
  const shared = await newest.send(new kms.EncapsulateCommand({ KeyId, EncapsulationAlgorithm }))
  t.is(shared.SharedSecretCiphertextBlob?.length, 1088)
  const { SharedSecretCiphertextBlob } = shared
  const opened = await newest.send(
    new kms.DecapsulateCommand({ KeyId, EncapsulationAlgorithm, SharedSecretCiphertextBlob }),
  )
  t.deepEqual(opened.SharedSecret, shared.SharedSecret)
})

test('RSA keys decrypt what OpenSSL encrypted', async (t) => {
  const client = clientFor(t)
  const { KeyId } = await create(client, { KeySpec: 'RSA_2048', KeyUsage: 'ENCRYPT_DECRYPT' })
  const { PublicKey } = await client.send(new kms.GetPublicKeyCommand({ KeyId }))
  const key = createPublicKey({ key: Buffer.from(PublicKey ?? []), format: 'der', type: 'spki' })
  const CiphertextBlob = publicEncrypt({ key, oaepHash: 'sha256' }, HELLO)
  const EncryptionAlgorithm = 'RSAES_OAEP_SHA_256'
  const opened = await client.send(new kms.DecryptCommand({ KeyId, CiphertextBlob, EncryptionAlgorithm }))
  t.is(text(opened.Plaintext), 'hello')
  await refused(t, client.send(new kms.DecryptCommand({ CiphertextBlob, EncryptionAlgorithm })), 'ValidationException')
  const symmetric = new kms.EncryptCommand({ KeyId, Plaintext: HELLO })
  await refused(t, client.send(symmetric), 'InvalidKeyUsageException', /incompatible with key spec RSA_2048/)
})

test('shared secrets and MACs match those that OpenSSL computes', async (t) => {
  const client = clientFor(t)
  const { KeyId } = await create(client, { KeySpec: 'ECC_NIST_P384', KeyUsage: 'KEY_AGREEMENT' })
  const { PublicKey } = await client.send(new kms.GetPublicKeyCommand({ KeyId }))
  const own = generateKeyPairSync('ec', { namedCurve: 'secp384r1' })
  const peer = own.publicKey.export({ format: 'der', type: 'spki' })
  const derived = await client.send(
    new kms.DeriveSharedSecretCommand({ KeyId, KeyAgreementAlgorithm: 'ECDH', PublicKey: peer }),
  )
  const publicKey = createPublicKey({ key: Buffer.from(PublicKey ?? []), format: 'der', type: 'spki' })
  t.deepEqual(Buffer.from(derived.SharedSecret ?? []), diffieHellman({ privateKey: own.privateKey, publicKey }))

  const mac = await create(client, { KeySpec: 'HMAC_256', KeyUsage: 'GENERATE_VERIFY_MAC', Origin: 'EXTERNAL' })
  const bytes = randomBytes(32)
  await importInto(client, mac.KeyId, bytes)
  const asked = { KeyId: mac.KeyId, MacAlgorithm: 'HMAC_SHA_256', Message: HELLO } as const
  const { Mac } = await client.send(new kms.GenerateMacCommand(asked))
  t.deepEqual(Buffer.from(Mac ?? []), createHmac('sha256', bytes).update(HELLO).digest())
  t.true((await client.send(new kms.VerifyMacCommand({ ...asked, Mac }))).MacValid)
  const wrong = new kms.VerifyMacCommand({ ...asked, Mac: bytes })
  await refused(t, client.send(wrong), 'KMSInvalidMacException')
})

test('after imported material is deleted, only the same material can be imported again', async (t) => {
  const client = clientFor(t)
  const { KeyId, KeyState } = await create(client, { Origin: 'EXTERNAL' })
  t.is(KeyState, 'PendingImport')
  const encrypt = () => client.send(new kms.EncryptCommand({ KeyId, Plaintext: HELLO }))
  await refused(t, encrypt(), 'KMSInvalidStateException', /is pending import\.$/)
  const bytes = randomBytes(32)
  const { KeyMaterialId } = await importInto(client, KeyId, bytes)
  const { CiphertextBlob } = await encrypt()
  await client.send(new kms.DeleteImportedKeyMaterialCommand({ KeyId }))
  await refused(t, encrypt(), 'KMSInvalidStateException', /is pending import\.$/)
  await refused(t, importInto(client, KeyId, randomBytes(32)), 'IncorrectKeyMaterialException')
  t.is((await importInto(client, KeyId, bytes)).KeyMaterialId, KeyMaterialId)
  t.is(text((await client.send(new kms.DecryptCommand({ CiphertextBlob }))).Plaintext), 'hello')

  const fresh = await importInto(client, KeyId, randomBytes(32), { ImportType: 'NEW_KEY_MATERIAL' })
  await client.send(new kms.RotateKeyOnDemandCommand({ KeyId }))
  const rotations = await client.send(
    new kms.ListKeyRotationsCommand({ KeyId, IncludeKeyMaterial: 'ALL_KEY_MATERIAL' }),
  )
  t.deepEqual(
    rotations.Rotations?.map(({ KeyMaterialId: id, KeyMaterialState: state }) => [id, state]),
    [
      [KeyMaterialId, 'NON_CURRENT'],
      [fresh.KeyMaterialId, 'CURRENT'],
    ],
  )
  t.is(text((await client.send(new kms.DecryptCommand({ CiphertextBlob }))).Plaintext), 'hello')

  const rsa = await create(client, { Origin: 'EXTERNAL', KeySpec: 'RSA_2048', KeyUsage: 'SIGN_VERIFY' })
  const pair = generateKeyPairSync('rsa', { modulusLength: 2048 })
  const wanted = {
    KeyId: rsa.KeyId,
    WrappingAlgorithm: 'RSA_AES_KEY_WRAP_SHA_256',
    WrappingKeySpec: 'RSA_3072',
  } as const
  const parameters = await client.send(new kms.GetParametersForImportCommand(wanted))
  const wrapping = createPublicKey({ key: Buffer.from(parameters.PublicKey ?? []), format: 'der', type: 'spki' })
  const aes = randomBytes(32)
  const wrap = createCipheriv('id-aes256-wrap-pad', aes, Buffer.from('a65959a6', 'hex'))
  const wrapped = Buffer.concat([wrap.update(pair.privateKey.export({ format: 'der', type: 'pkcs8' })), wrap.final()])
  await client.send(
    new kms.ImportKeyMaterialCommand({
      KeyId: rsa.KeyId,
      ImportToken: parameters.ImportToken,
      EncryptedKeyMaterial: Buffer.concat([publicEncrypt({ key: wrapping, oaepHash: 'sha256' }, aes), wrapped]),
      ExpirationModel: 'KEY_MATERIAL_DOES_NOT_EXPIRE',
    }),
  )
  const { PublicKey } = await client.send(new kms.GetPublicKeyCommand({ KeyId: rsa.KeyId }))
  t.deepEqual(Buffer.from(PublicKey ?? []), pair.publicKey.export({ format: 'der', type: 'spki' }))
})

test('SM2 keys, attestation documents and external key stores are refused, with the reason', async (t) => {
  const client = clientFor(t)
  const { KeyId } = await create(client)
  const absent = (what: string) => new RegExp(`^hsmlab does not have ${what}`)
  const sm2 = new kms.CreateKeyCommand({ KeySpec: 'SM2', KeyUsage: 'SIGN_VERIFY' })
  await refused(t, client.send(sm2), 'ValidationException', absent('keys of the spec SM2'))
  const { CiphertextBlob } = await client.send(new kms.EncryptCommand({ KeyId, Plaintext: HELLO }))
  const Recipient = { KeyEncryptionAlgorithm: 'RSAES_OAEP_SHA_256', AttestationDocument: HELLO } as const
  const attested = client.send(new kms.DecryptCommand({ CiphertextBlob, Recipient }))
  await refused(t, attested, 'ValidationException', absent('attestation documents'))
  const external = { CustomKeyStoreName: 'outside', CustomKeyStoreType: 'EXTERNAL_KEY_STORE' } as const
  const created = client.send(new kms.CreateCustomKeyStoreCommand(external))
  await refused(t, created, 'ValidationException', absent('external key stores'))
})

test('a rotated key decrypts what it encrypted before', async (t) => {
  const client = clientFor(t)
  const { KeyId } = await create(client)
  const { CiphertextBlob } = await client.send(new kms.EncryptCommand({ KeyId, Plaintext: HELLO }))
  await client.send(new kms.RotateKeyOnDemandCommand({ KeyId }))
  const after = await client.send(new kms.EncryptCommand({ KeyId, Plaintext: HELLO }))
  const [old, now] = await Promise.all(
    [CiphertextBlob, after.CiphertextBlob].map((blob) => client.send(new kms.DecryptCommand({ CiphertextBlob: blob }))),
  )
  t.is(text(old?.Plaintext), 'hello')
  t.not(old?.KeyMaterialId, now?.KeyMaterialId)
  await client.send(new kms.EnableKeyRotationCommand({ KeyId, RotationPeriodInDays: 90 }))
  const status = await client.send(new kms.GetKeyRotationStatusCommand({ KeyId }))
  t.is(status.RotationPeriodInDays, 90)
  t.is(Math.round(((status.NextRotationDate?.getTime() ?? 0) - Date.now()) / 86_400_000), 90)
  await client.send(new kms.DisableKeyRotationCommand({ KeyId }))
  t.false((await client.send(new kms.GetKeyRotationStatusCommand({ KeyId }))).KeyRotationEnabled)
  t.is((await client.send(new kms.ListKeyRotationsCommand({ KeyId }))).Rotations?.length, 1)
  const rsa = await create(client, { KeySpec: 'RSA_2048', KeyUsage: 'SIGN_VERIFY' })
  const unfit = new kms.EnableKeyRotationCommand({ KeyId: rsa.KeyId })
  await refused(t, client.send(unfit), 'UnsupportedOperationException')
})

test('a request with several errors gets the error that AWS reports first', async (t) => {
  const client = clientFor(t)
  const { KeyId } = await create(client)
  const { CiphertextBlob } = await client.send(new kms.EncryptCommand({ KeyId, Plaintext: HELLO }))
  const mac = await create(client, { KeySpec: 'HMAC_256', KeyUsage: 'GENERATE_VERIFY_MAC' })
  await refused(t, client.send(new kms.DecryptCommand({ KeyId: mac.KeyId, CiphertextBlob })), 'IncorrectKeyException')
  const again = new kms.ReEncryptCommand({ SourceKeyId: mac.KeyId, DestinationKeyId: mac.KeyId, CiphertextBlob })
  await refused(t, client.send(again), 'IncorrectKeyException')
  await client.send(new kms.DisableKeyCommand({ KeyId: mac.KeyId }))
  await refused(t, client.send(new kms.RotateKeyOnDemandCommand({ KeyId: mac.KeyId })), 'DisabledException')
})

test('a multi-Region key decrypts in one Region what it encrypted in another', async (t) => {
  const [east, west] = [clientFor(t), clientFor(t, { region: 'us-west-2' })]
  const { KeyId = '', MultiRegionConfiguration } = await create(east, { MultiRegion: true })
  t.regex(KeyId, /^mrk-[0-9a-f]{32}$/)
  t.is(MultiRegionConfiguration?.MultiRegionKeyType, 'PRIMARY')
  const { CiphertextBlob } = await east.send(new kms.EncryptCommand({ KeyId, Plaintext: HELLO }))
  const replica = await east.send(new kms.ReplicateKeyCommand({ KeyId, ReplicaRegion: 'us-west-2' }))
  t.is(replica.ReplicaKeyMetadata?.MultiRegionConfiguration?.PrimaryKey?.Region, 'us-east-1')
  t.is(text((await west.send(new kms.DecryptCommand({ CiphertextBlob }))).Plaintext), 'hello')
  await east.send(new kms.UpdatePrimaryRegionCommand({ KeyId, PrimaryRegion: 'us-west-2' }))
  const { KeyMetadata } = await west.send(new kms.DescribeKeyCommand({ KeyId }))
  t.is(KeyMetadata?.MultiRegionConfiguration?.MultiRegionKeyType, 'PRIMARY')
  await west.send(new kms.RotateKeyOnDemandCommand({ KeyId }))
  const after = await west.send(new kms.EncryptCommand({ KeyId, Plaintext: HELLO }))
  t.is(text((await east.send(new kms.DecryptCommand({ CiphertextBlob: after.CiphertextBlob }))).Plaintext), 'hello')
  const scheduled = await west.send(new kms.ScheduleKeyDeletionCommand({ KeyId, PendingWindowInDays: 7 }))
  t.is(scheduled.KeyState, 'PendingReplicaDeletion')
})

/** A client and a new symmetric key with one tag. */
const withKey = async (t: ExecutionContext) => {
  const client = clientFor(t)
  const { KeyId = '', Arn: arn = '' } = await create(client, { Tags: [{ TagKey: 'stage', TagValue: 'test' }] })
  const encrypt = (id = KeyId) => client.send(new kms.EncryptCommand({ KeyId: id, Plaintext: HELLO }))
  return { client, KeyId, arn, encrypt }
}

test('a disabled key cannot encrypt until it is enabled', async (t) => {
  const { client, KeyId, arn, encrypt } = await withKey(t)
  await client.send(new kms.DisableKeyCommand({ KeyId }))
  await refused(t, encrypt(), 'DisabledException', new RegExp(`^${arn} is disabled\\.$`))
  await client.send(new kms.EnableKeyCommand({ KeyId }))
  t.is((await encrypt()).KeyId, arn)
})

test('an alias resolves to its current target key', async (t) => {
  const { client, KeyId, arn, encrypt } = await withKey(t)
  const AliasName = 'alias/orders'
  await client.send(new kms.CreateAliasCommand({ AliasName, TargetKeyId: KeyId }))
  t.is((await encrypt(AliasName)).KeyId, arn)
  await refused(
    t,
    client.send(new kms.CreateAliasCommand({ AliasName, TargetKeyId: KeyId })),
    'AlreadyExistsException',
    /^An alias with the name arn:aws:kms:us-east-1:000000000000:alias\/orders already exists$/,
  )
  await refused(t, encrypt('alias/none'), 'NotFoundException', /alias\/none is not found\.$/)
  await refused(t, client.send(new kms.EnableKeyCommand({ KeyId: AliasName })), 'InvalidArnException', /^Key Aliases/)
  const other = await create(client)
  await client.send(new kms.UpdateAliasCommand({ AliasName, TargetKeyId: other.KeyId }))
  t.is((await encrypt(AliasName)).KeyId, other.Arn)
  t.deepEqual(
    (await client.send(new kms.ListAliasesCommand({ KeyId: other.KeyId }))).Aliases?.map((alias) => alias.AliasName),
    [AliasName],
  )
  await client.send(new kms.DeleteAliasCommand({ AliasName }))
  const managed = await client.send(new kms.DescribeKeyCommand({ KeyId: 'alias/aws/s3' }))
  t.is(managed.KeyMetadata?.KeyManager, 'AWS')
})

test('tags can be added and removed', async (t) => {
  const { client, KeyId } = await withKey(t)
  await client.send(new kms.TagResourceCommand({ KeyId, Tags: [{ TagKey: 'team', TagValue: 'Käse' }] }))
  await client.send(new kms.UntagResourceCommand({ KeyId, TagKeys: ['stage', 'none'] }))
  t.deepEqual((await client.send(new kms.ListResourceTagsCommand({ KeyId }))).Tags, [
    { TagKey: 'team', TagValue: 'Käse' },
  ])
  await client.send(new kms.UpdateKeyDescriptionCommand({ KeyId, Description: 'orders' }))
})

test('a key policy can be replaced, unless it locks the caller out', async (t) => {
  const { client, KeyId } = await withKey(t)
  const { Policy } = await client.send(new kms.GetKeyPolicyCommand({ KeyId }))
  t.is(JSON.parse(Policy ?? '').Id, 'key-default-1')
  const closed = JSON.stringify({
    Version: '2012-10-17',
    Statement: [{ Effect: 'Deny', Principal: '*', Action: 'kms:*', Resource: '*' }],
  })
  await refused(
    t,
    client.send(new kms.PutKeyPolicyCommand({ KeyId, Policy: closed })),
    'MalformedPolicyDocumentException',
    /will not allow you to update the key policy in the future/,
  )
  await client.send(new kms.PutKeyPolicyCommand({ KeyId, Policy }))
  t.deepEqual((await client.send(new kms.ListKeyPoliciesCommand({ KeyId }))).PolicyNames, ['default'])
})

test('a grant allows its operations to another account until it is revoked', async (t) => {
  const { client, KeyId, arn } = await withKey(t)
  const grant = {
    KeyId,
    Name: 'worker',
    GranteePrincipal: 'arn:aws:iam::111122223333:root',
    Operations: ['Decrypt', 'DescribeKey'] as kms.GrantOperation[],
    Constraints: { EncryptionContextSubset: { order: '7' } },
  }
  const given = await client.send(new kms.CreateGrantCommand(grant))
  t.is((await client.send(new kms.CreateGrantCommand(grant))).GrantId, given.GrantId)
  const EncryptionContext = { order: '7', part: '1' }
  const { CiphertextBlob } = await client.send(new kms.EncryptCommand({ KeyId, Plaintext: HELLO, EncryptionContext }))
  const stranger = clientFor(t, { accessKeyId: '111122223333' })
  t.is(text((await stranger.send(new kms.DecryptCommand({ CiphertextBlob, EncryptionContext }))).Plaintext), 'hello')
  await refused(t, stranger.send(new kms.EncryptCommand({ KeyId: arn, Plaintext: HELLO })), 'AccessDeniedException')
  t.is((await client.send(new kms.ListGrantsCommand({ KeyId }))).Grants?.length, 1)
  await client.send(new kms.RevokeGrantCommand({ KeyId, GrantId: given.GrantId }))
  await refused(
    t,
    stranger.send(new kms.DecryptCommand({ CiphertextBlob, EncryptionContext })),
    'AccessDeniedException',
  )
})

test('the encrypted private key of a data key pair decrypts to its plaintext', async (t) => {
  const { client, KeyId } = await withKey(t)
  const pair = await client.send(new kms.GenerateDataKeyPairCommand({ KeyId, KeyPairSpec: 'ECC_NIST_P256' }))
  const sealed = await client.send(new kms.DecryptCommand({ CiphertextBlob: pair.PrivateKeyCiphertextBlob }))
  t.deepEqual(sealed.Plaintext, pair.PrivateKeyPlaintext)
})

test('a key that is pending deletion cannot be used, and is disabled after the cancellation', async (t) => {
  const { client, KeyId, encrypt } = await withKey(t)
  const { DeletionDate } = await client.send(new kms.ScheduleKeyDeletionCommand({ KeyId, PendingWindowInDays: 7 }))
  t.is(Math.round(((DeletionDate?.getTime() ?? 0) - Date.now()) / 86_400_000), 7)
  await refused(t, encrypt(), 'KMSInvalidStateException', /is pending deletion\.$/)
  await client.send(new kms.CancelKeyDeletionCommand({ KeyId }))
  t.is((await client.send(new kms.DescribeKeyCommand({ KeyId }))).KeyMetadata?.KeyState, 'Disabled')
})

test('ListKeys is paginated', async (t) => {
  const { client } = await withKey(t)
  await create(client)
  const first = await client.send(new kms.ListKeysCommand({ Limit: 1 }))
  t.true(first.Truncated)
  const second = await client.send(new kms.ListKeysCommand({ Limit: 1, Marker: first.NextMarker }))
  t.not(second.Keys?.[0]?.KeyId, first.Keys?.[0]?.KeyId)
  await refused(t, client.send(new kms.ListKeysCommand({ Marker: 'x' })), 'InvalidMarkerException')
})

test("using the ARN of another account's managed alias creates no key in either account", async (t) => {
  const client = clientFor(t, { accessKeyId: '707070707070' })
  const other = clientFor(t, { accessKeyId: '808080808080' })
  const describe = (account: string) =>
    client.send(new kms.DescribeKeyCommand({ KeyId: `arn:aws:kms:us-east-1:${account}:alias/aws/s3` }))
  const keysOf = async (of: kms.KMSClient) =>
    (await of.send(new kms.ListKeysCommand({}))).Keys?.map(({ KeyArn }) => KeyArn)

  await t.throwsAsync(describe('808080808080'), { instanceOf: kms.KMSServiceException })
  t.deepEqual(await keysOf(client), [])
  t.deepEqual(await keysOf(other), [])

  const { KeyMetadata } = await describe('707070707070')
  t.is(KeyMetadata?.KeyManager, 'AWS')
  t.deepEqual(await keysOf(client), [KeyMetadata?.Arn])
})
