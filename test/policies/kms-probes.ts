import { generateKeyPairSync, randomBytes } from 'node:crypto'
import type { CreateKeyCommandInput } from '@aws-sdk/client-kms'
import { ACCOUNT, userArn } from '@hsmlab/aws-front/testing'
import { importInto } from '../kms/clients.ts'
import { type Clients, type Lab, Plaintext } from './lab.ts'
import { bySession, nothing, type Probe } from './probe.ts'

const SIGNING = { KeySpec: 'ECC_NIST_P256', KeyUsage: 'SIGN_VERIFY' } as const
const HMAC = { KeySpec: 'HMAC_256', KeyUsage: 'GENERATE_VERIFY_MAC' } as const
const EncryptionContext = { order: '7' }
const CONTEXT = { 'kms:EncryptionContext:order': '7', 'kms:EncryptionContextKeys': 'order' }
const SYMMETRIC = { 'kms:EncryptionAlgorithm': 'SYMMETRIC_DEFAULT' }
const VALID_TO = Math.floor(Date.now() / 1000) + 86_400

/** An operation on a new key. */
const onKey = (
  title: string,
  values: Probe['values'],
  input: CreateKeyCommandInput,
  call: (kms: Clients['kms'], KeyId: string) => Promise<unknown>,
): Probe =>
  bySession(
    title,
    `kms:${title.split(' ')[0]}`,
    values,
    (lab) => lab.newKey(input),
    ({ kms }, KeyId) => call(kms, KeyId),
  )

const sealed = async (lab: Lab) => {
  const KeyId = await lab.newKey()
  const { CiphertextBlob } = await lab.owner.kms.encrypt({ KeyId, Plaintext, EncryptionContext })
  return { KeyId, CiphertextBlob, other: await lab.newKey() }
}

const GRANT = {
  GranteePrincipal: userArn('nobody'),
  RetiringPrincipal: userArn('owner'),
  Operations: ['Decrypt' as const],
  Constraints: { EncryptionContextSubset: EncryptionContext },
}
const CONSTRAINTS = { ...CONTEXT, 'kms:GrantConstraintType': 'EncryptionContextSubset' }
const DIRECT = { 'kms:GrantIsForAWSResource': 'false' }

const granted = async (lab: Lab) => {
  const KeyId = await lab.newKey()
  return { KeyId, GrantId: (await lab.owner.kms.createGrant({ KeyId, ...GRANT })).GrantId }
}

const replicated = async (lab: Lab): Promise<string> => {
  const KeyId = await lab.newKey({ MultiRegion: true })
  await lab.owner.kms.replicateKey({ KeyId, ReplicaRegion: 'eu-west-1' })
  return KeyId
}

const properties = (spec: string, usage: string, type?: string): Probe['values'] => ({
  'kms:CallerAccount': ACCOUNT,
  'kms:KeyOrigin': 'AWS_KMS',
  'kms:KeySpec': spec,
  'kms:CustomerMasterKeySpec': spec,
  'kms:KeyUsage': usage,
  'kms:CustomerMasterKeyUsage': usage,
  'kms:MultiRegion': String(type !== undefined),
  'kms:MultiRegionKeyType': type,
})

const USE: ReadonlyArray<Probe> = [
  bySession(
    'Encrypt by an alias',
    'kms:Encrypt',
    {
      ...properties('SYMMETRIC_DEFAULT', 'ENCRYPT_DECRYPT'),
      ...CONTEXT,
      ...SYMMETRIC,
      'kms:RequestAlias': ['StringLike', 'alias/orders-*'],
      'kms:ResourceAliases': ['ForAnyValue:StringLike', 'alias/orders-*'],
      'kms:ViaService': undefined,
      'aws:ResourceTag/team': 'a',
    },
    async ({ newKey, owner }) => {
      const TargetKeyId = await newKey({ Tags: [{ TagKey: 'team', TagValue: 'a' }] })
      const AliasName = `alias/orders-${TargetKeyId.slice(-12)}`
      await owner.kms.createAlias({ AliasName, TargetKeyId })
      return AliasName
    },
    ({ kms }, KeyId) => kms.encrypt({ KeyId, Plaintext, EncryptionContext }),
  ),
  bySession('Decrypt', 'kms:Decrypt', { ...CONTEXT, ...SYMMETRIC }, sealed, ({ kms }, { KeyId, CiphertextBlob }) =>
    kms.decrypt({ KeyId, CiphertextBlob, EncryptionContext }),
  ),
  bySession(
    'ReEncrypt from a key to itself',
    'kms:ReEncryptFrom',
    { ...CONTEXT, ...SYMMETRIC, 'kms:ReEncryptOnSameKey': 'true' },
    sealed,
    ({ kms }, { KeyId, CiphertextBlob }) =>
      kms.reEncrypt({ CiphertextBlob, SourceEncryptionContext: EncryptionContext, DestinationKeyId: KeyId }),
  ),
  bySession(
    'ReEncrypt to another key',
    'kms:ReEncryptTo',
    { ...SYMMETRIC, 'kms:ReEncryptOnSameKey': 'false', 'kms:EncryptionContextKeys': undefined },
    sealed,
    ({ kms }, { other, CiphertextBlob }) =>
      kms.reEncrypt({ CiphertextBlob, SourceEncryptionContext: EncryptionContext, DestinationKeyId: other }),
  ),
  onKey('GenerateDataKey', { ...CONTEXT, ...SYMMETRIC }, {}, (kms, KeyId) =>
    kms.generateDataKey({ KeyId, KeySpec: 'AES_256', EncryptionContext }),
  ),
  onKey(
    'GenerateDataKeyPairWithoutPlaintext',
    { ...SYMMETRIC, 'kms:DataKeyPairSpec': 'ECC_NIST_P256' },
    {},
    (kms, KeyId) => kms.generateDataKeyPairWithoutPlaintext({ KeyId, KeyPairSpec: 'ECC_NIST_P256' }),
  ),
  onKey('Sign', { 'kms:SigningAlgorithm': 'ECDSA_SHA_256', 'kms:MessageType': 'RAW' }, SIGNING, (kms, KeyId) =>
    kms.sign({ KeyId, Message: Plaintext, SigningAlgorithm: 'ECDSA_SHA_256' }),
  ),
  onKey(
    'Verify',
    { 'kms:SigningAlgorithm': 'ECDSA_SHA_256', 'kms:MessageType': 'DIGEST' },
    SIGNING,
    async (kms, KeyId) => {
      const input = {
        KeyId,
        Message: randomBytes(32),
        MessageType: 'DIGEST',
        SigningAlgorithm: 'ECDSA_SHA_256',
      } as const
      return kms.verify({ ...input, Signature: (await kms.sign(input)).Signature })
    },
  ),
  ...['GenerateMac', 'VerifyMac'].map((title) =>
    onKey(title, { 'kms:MacAlgorithm': 'HMAC_SHA_256' }, HMAC, async (kms, KeyId) => {
      const input = { KeyId, Message: Plaintext, MacAlgorithm: 'HMAC_SHA_256' } as const
      return kms.verifyMac({ ...input, Mac: (await kms.generateMac(input)).Mac })
    }),
  ),
  onKey(
    'DeriveSharedSecret',
    { 'kms:KeyAgreementAlgorithm': 'ECDH' },
    { ...SIGNING, KeyUsage: 'KEY_AGREEMENT' },
    (kms, KeyId) => {
      const PublicKey = generateKeyPairSync('ec', { namedCurve: 'P-256' }).publicKey.export({
        type: 'spki',
        format: 'der',
      })
      return kms.deriveSharedSecret({ KeyId, PublicKey, KeyAgreementAlgorithm: 'ECDH' })
    },
  ),
  bySession(
    "S3's call for a data key",
    'kms:GenerateDataKey',
    {
      ...SYMMETRIC,
      'kms:ViaService': 's3.us-east-1.amazonaws.com',
      'kms:EncryptionContext:aws:s3:arn': ['ArnLike', 'arn:aws:s3:::*/file'],
      'aws:ViaAWSService': 'true',
      'aws:CalledVia': 's3.amazonaws.com',
      'aws:CalledViaFirst': 's3.amazonaws.com',
      'aws:CalledViaLast': 's3.amazonaws.com',
      'aws:SourceIp': ['IpAddress', '127.0.0.0/8'],
    },
    async (lab) => ({ Bucket: await lab.newBucket(), SSEKMSKeyId: await lab.newKey() }),
    ({ s3 }, input) => s3.putObject({ ...input, Key: 'file', Body: 'a', ServerSideEncryption: 'aws:kms' }),
  ),
]

const GRANTS: ReadonlyArray<Probe> = [
  onKey(
    'CreateGrant',
    {
      ...CONSTRAINTS,
      ...DIRECT,
      'kms:GrantOperations': 'Decrypt',
      'kms:GranteePrincipal': GRANT.GranteePrincipal,
      'kms:RetiringPrincipal': GRANT.RetiringPrincipal,
    },
    {},
    (kms, KeyId) => kms.createGrant({ KeyId, ...GRANT }),
  ),
  onKey('ListGrants', DIRECT, {}, (kms, KeyId) => kms.listGrants({ KeyId })),
  bySession('RevokeGrant', 'kms:RevokeGrant', DIRECT, granted, ({ kms }, grant) => kms.revokeGrant(grant)),
  bySession('RetireGrant', 'kms:RetireGrant', CONSTRAINTS, granted, ({ kms }, grant) => kms.retireGrant(grant)),
]

const IDLE = { 'kms:TrailingDaysWithoutKeyUsage': '0' }
const BYPASS = 'kms:BypassPolicyLockoutSafetyCheck'
const EXTERNAL = { Origin: 'EXTERNAL' } as const

const MANAGEMENT: ReadonlyArray<Probe> = [
  bySession(
    'CreateKey',
    'kms:CreateKey',
    {
      ...properties(HMAC.KeySpec, HMAC.KeyUsage, 'PRIMARY'),
      [BYPASS]: 'false',
      'aws:RequestTag/team': 'a',
      'aws:TagKeys': 'team',
    },
    nothing,
    ({ kms }) => kms.createKey({ ...HMAC, MultiRegion: true, Tags: [{ TagKey: 'team', TagValue: 'a' }] }),
  ),
  bySession('CreateKey without the bypass parameter', 'kms:CreateKey', { [BYPASS]: undefined }, nothing, ({ kms }) =>
    kms.createKey({}),
  ),
  bySession(
    'the service-linked role of CreateKey',
    'iam:CreateServiceLinkedRole',
    { 'iam:AWSServiceName': 'mrk.kms.amazonaws.com' },
    nothing,
    ({ kms }) => kms.createKey({ MultiRegion: true }),
  ),
  onKey('PutKeyPolicy', { [BYPASS]: 'true' }, {}, async (kms, KeyId) =>
    kms.putKeyPolicy({
      KeyId,
      Policy: (await kms.getKeyPolicy({ KeyId })).Policy,
      BypassPolicyLockoutSafetyCheck: true,
    }),
  ),
  onKey(
    'ReplicateKey',
    { 'kms:ReplicaRegion': 'eu-west-1', 'kms:MultiRegionKeyType': 'PRIMARY' },
    { MultiRegion: true },
    (kms, KeyId) => kms.replicateKey({ KeyId, ReplicaRegion: 'eu-west-1' }),
  ),
  onKey(
    'CreateKey for a replica',
    { ...properties(HMAC.KeySpec, HMAC.KeyUsage, 'REPLICA'), 'aws:RequestedRegion': 'eu-west-1' },
    { ...HMAC, MultiRegion: true },
    (kms, KeyId) => kms.replicateKey({ KeyId, ReplicaRegion: 'eu-west-1' }),
  ),
  bySession(
    'UpdatePrimaryRegion',
    'kms:UpdatePrimaryRegion',
    { 'kms:PrimaryRegion': 'eu-west-1' },
    replicated,
    ({ kms }, KeyId) => kms.updatePrimaryRegion({ KeyId, PrimaryRegion: 'eu-west-1' }),
  ),
  onKey('EnableKeyRotation', { 'kms:RotationPeriodInDays': '100' }, {}, (kms, KeyId) =>
    kms.enableKeyRotation({ KeyId, RotationPeriodInDays: 100 }),
  ),
  onKey('EnableKeyRotation by default', { 'kms:RotationPeriodInDays': '365' }, {}, (kms, KeyId) =>
    kms.enableKeyRotation({ KeyId }),
  ),
  onKey('DisableKey', IDLE, {}, (kms, KeyId) => kms.disableKey({ KeyId })),
  onKey('ScheduleKeyDeletion', { ...IDLE, 'kms:ScheduleKeyDeletionPendingWindowInDays': '30' }, {}, (kms, KeyId) =>
    kms.scheduleKeyDeletion({ KeyId }),
  ),
  onKey(
    'GetParametersForImport',
    { 'kms:WrappingAlgorithm': 'RSAES_OAEP_SHA_256', 'kms:WrappingKeySpec': 'RSA_2048', 'kms:KeyOrigin': 'EXTERNAL' },
    EXTERNAL,
    (kms, KeyId) => importInto(kms, KeyId, randomBytes(32)),
  ),
  onKey(
    'ImportKeyMaterial',
    { 'kms:ExpirationModel': 'KEY_MATERIAL_EXPIRES', 'kms:ValidTo': ['NumericEquals', `${VALID_TO}.0`] },
    EXTERNAL,
    (kms, KeyId) =>
      importInto(kms, KeyId, randomBytes(32), { ExpirationModel: undefined, ValidTo: new Date(VALID_TO * 1000) }),
  ),
  bySession('DescribeCustomKeyStores', 'kms:*', { 'kms:CallerAccount': ACCOUNT }, nothing, ({ kms }) =>
    kms.describeCustomKeyStores({}),
  ),
]

export const KMS_PROBES: ReadonlyArray<Probe> = [...USE, ...GRANTS, ...MANAGEMENT]
