import { createRequire } from 'node:module'
import test from 'ava'
import { followSection } from '../support/page.ts'
import { startInstance } from '../support/instance.ts'
import { requireTool } from '../support/tools.ts'

const PAGE = 'docs/aws/kms.md'

test('the AWS CLI encrypts without any setup, as the manual shows', async (t) => {
  const aws = requireTool(t, 'aws')
  if (aws === undefined) return
  const instance = await startInstance(t)
  const preparation = `aws() { '${aws}' "$@"; }`
  t.true(await followSection(t, instance, PAGE, 'Quick start', { preparation }))
})

type EncryptResult = Readonly<{ result: Buffer }>
type DecryptResult = Readonly<{
  plaintext: Buffer
  messageHeader: Readonly<{ encryptionContext: Record<string, string> }>
}>
type EncryptionSdk = Readonly<{
  buildClient: (policy: string) => Readonly<{
    encrypt: (keyring: unknown, plaintext: string, options: object) => Promise<EncryptResult>
    decrypt: (keyring: unknown, ciphertext: Buffer) => Promise<DecryptResult>
  }>
  CommitmentPolicy: Readonly<Record<string, string>>
  KmsKeyringNode: new (options: object) => unknown
  getClient: (client: unknown, options: object) => unknown
  KMS: unknown
}>

test('the AWS Encryption SDK encrypts data under a key in the HSMs', async (t) => {
  const path = requireTool(t, 'aws-encryption-sdk')
  if (path === undefined) return
  const sdk = createRequire(import.meta.url)(path) as EncryptionSdk
  const { ready } = await startInstance(t)
  const credentials = { accessKeyId: '000000000000', secretAccessKey: 'x' }
  const clientProvider = sdk.getClient(sdk.KMS, { endpoint: ready.endpoint, credentials })
  const generatorKeyId = 'arn:aws:kms:us-east-1:000000000000:alias/hsmlab'
  const policy = sdk.CommitmentPolicy['REQUIRE_ENCRYPT_REQUIRE_DECRYPT'] ?? ''
  const { encrypt, decrypt } = sdk.buildClient(policy)
  const encryptionContext = { purpose: 'test' }
  const keyring = new sdk.KmsKeyringNode({ clientProvider, generatorKeyId })
  const { result } = await encrypt(keyring, 'a document', { encryptionContext })
  const opening = new sdk.KmsKeyringNode({ clientProvider, discovery: true })
  const { plaintext, messageHeader } = await decrypt(opening, result)
  t.is(plaintext.toString(), 'a document')
  t.is(messageHeader.encryptionContext['purpose'], 'test')
})
