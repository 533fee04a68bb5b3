/** Which error a request gets, above all one with two mistakes. The expected errors are those of the KMS tests of Floci (floci-io/floci). */

import type { CreateKeyCommandInput } from '@aws-sdk/client-kms'
import test from 'ava'
import {
  disabled,
  DRY_RUN,
  incompatible,
  INCORRECT_KEY,
  inState,
  type Lab,
  openLab,
  P256,
  Plaintext,
  violation,
} from './aws-suite/check.ts'

const RSA = { KeySpec: 'RSA_2048', KeyUsage: 'ENCRYPT_DECRYPT' } as const
const HMAC = { KeySpec: 'HMAC_256', KeyUsage: 'GENERATE_VERIFY_MAC' } as const

const disabledKey = async ({ kms, key }: Lab, input: CreateKeyCommandInput = {}): Promise<string> => {
  const KeyId = await key(input)
  await kms.disableKey({ KeyId })
  return KeyId
}

test('an RSA ciphertext without its algorithm is an invalid ciphertext', async (t) => {
  const { kms, key, refuses } = await openLab(t)
  const [KeyId, DestinationKeyId] = [await key(RSA), await key()]
  const { CiphertextBlob } = await kms.encrypt({ KeyId, Plaintext, EncryptionAlgorithm: 'RSAES_OAEP_SHA_256' })
  const name = 'InvalidCiphertextException'
  await t.throwsAsync(kms.decrypt({ KeyId, CiphertextBlob }), { name })
  await t.throwsAsync(kms.reEncrypt({ SourceKeyId: KeyId, DestinationKeyId, CiphertextBlob }), { name })
  await refuses(kms.encrypt({ KeyId, Plaintext }), incompatible('SYMMETRIC_DEFAULT', 'RSA_2048'))
})

test('a ciphertext of another key is reported before the usage and the state of the named key', async (t) => {
  const lab = await openLab(t)
  const { kms, key, seal, refuses } = lab
  const DestinationKeyId = await key()
  const { CiphertextBlob } = await seal(DestinationKeyId)
  for (const KeyId of [await key({ Origin: 'EXTERNAL' }), await disabledKey(lab), await key(P256)]) {
    await refuses(kms.decrypt({ KeyId, CiphertextBlob }), INCORRECT_KEY)
    await refuses(kms.reEncrypt({ SourceKeyId: KeyId, DestinationKeyId, CiphertextBlob }), INCORRECT_KEY)
  }
})

test('the size of a data key is checked before the usage and the state of the key', async (t) => {
  const lab = await openLab(t)
  const { kms, key, refuses } = lab
  const expected = 'ValidationException: Please specify either number of bytes or key spec.'
  for (const KeyId of [await disabledKey(lab), await key(P256)]) {
    await refuses(kms.generateDataKey({ KeyId }), expected)
    await refuses(kms.generateDataKeyWithoutPlaintext({ KeyId, KeySpec: 'AES_256', NumberOfBytes: 32 }), expected)
  }
})

test('an asymmetric key generates no data keys, and its state is checked first', async (t) => {
  const { kms, key, refuses } = await openLab(t)
  const KeyId = await key(RSA)
  const refusal = (what: string) => `InvalidKeyUsageException: You cannot generate a ${what} with an asymmetric CMK`
  await refuses(kms.generateDataKey({ KeyId, KeySpec: 'AES_256' }), refusal('data key'))
  await refuses(kms.generateDataKeyPair({ KeyId, KeyPairSpec: 'ECC_NIST_P256' }), refusal('data key pair'))
  await kms.disableKey({ KeyId })
  await refuses(kms.generateDataKey({ KeyId, KeySpec: 'AES_256' }), disabled(KeyId))
})

test('the usage of a key is checked before its state', async (t) => {
  const lab = await openLab(t)
  const KeyId = await disabledKey(lab, HMAC)
  const refusal = (operation: string) =>
    `InvalidKeyUsageException: ${KeyId} key usage is GENERATE_VERIFY_MAC which is not valid for ${operation}.`
  await lab.refuses(lab.kms.sign({ KeyId, Message: Plaintext, SigningAlgorithm: 'ECDSA_SHA_256' }), refusal('Sign'))
  await lab.refuses(lab.kms.encrypt({ KeyId, Plaintext }), refusal('Encrypt'))
})

test('GetPublicKey checks the state of a key before its spec', async (t) => {
  const { kms, key, refuses } = await openLab(t)
  const [empty, KeyId] = [await key({ Origin: 'EXTERNAL' }), await key(HMAC)]
  await kms.scheduleKeyDeletion({ KeyId })
  await refuses(kms.getPublicKey({ KeyId: empty }), inState(empty, 'pending import'))
  await refuses(kms.getPublicKey({ KeyId }), inState(KeyId, 'pending deletion'))
})

test('a key id must be ASCII in every member', async (t) => {
  const { kms, refuses } = await openLab(t)
  const refusal = (member: string) =>
    violation(`'clé' at '${member}'`, String.raw`satisfy regular expression pattern: ^\p{ASCII}+$`)
  await refuses(kms.describeKey({ KeyId: 'clé' }), refusal('keyId'))
  await refuses(kms.createAlias({ AliasName: 'alias/a', TargetKeyId: 'clé' }), refusal('targetKeyId'))
  await refuses(kms.reEncrypt({ CiphertextBlob: Plaintext, DestinationKeyId: 'clé' }), refusal('destinationKeyId'))
})

test('a dry run of RevokeGrant does not look for the grant', async (t) => {
  const { kms, key, refuses } = await openLab(t)
  const grant = { KeyId: await key(), GrantId: 'a'.repeat(64) }
  await refuses(kms.revokeGrant({ ...grant, DryRun: true }), DRY_RUN)
  await t.throwsAsync(kms.revokeGrant(grant), { name: 'NotFoundException' })
})

test('SYMMETRIC_DEFAULT passes as a signing algorithm, and then fits no key', async (t) => {
  const { kms, key, refuses } = await openLab(t)
  const request = { KeyId: await key(P256), Message: Plaintext, SigningAlgorithm: 'SYMMETRIC_DEFAULT' as never }
  const expected = incompatible('SYMMETRIC_DEFAULT', 'ECC_NIST_P256')
  await refuses(kms.sign(request), expected)
  await refuses(kms.verify({ ...request, Signature: Plaintext }), expected)
  const other = kms.sign({ ...request, SigningAlgorithm: 'RSAES_OAEP_SHA_256' as never })
  await t.throwsAsync(other, { name: 'ValidationException' })
})

test('a refusal advises another value for a required member, and leaving out an optional one', async (t) => {
  const { kms, key } = await openLab(t)
  await t.throwsAsync(kms.generateDataKeyPair({ KeyId: await key(), KeyPairSpec: 'SM2' }), {
    message: /Call GenerateDataKeyPair with a value other than SM2 in KeyPairSpec\.$/,
  })
  await t.throwsAsync(key({ KeySpec: 'SM2' }), { message: /Call CreateKey without KeySpec=SM2\.$/ })
})
