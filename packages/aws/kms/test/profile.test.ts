import test from 'ava'
import type { Input } from '@hsmlab/aws-front'
import { LENIENT, type Leniency } from '@hsmlab/ports'
import { memoryKms, OWNER } from './support/memory-kms.ts'

const Plaintext = Uint8Array.of(1)

/** A lenient KMS, and what it has reported to a profile since the last look. */
const observedKms = async () => {
  const [leniencies, quotas]: [Leniency[], string[]] = [[], []]
  const kms = await memoryKms(false, undefined, undefined, {
    strictness: { ...LENIENT, isChecked: () => true, refuses: (name) => leniencies.push(name) < 0 },
    quotaMeter: { isOn: () => true, count: ({ name, perSecond }) => void quotas.push(`${name} ${perSecond}`) },
  })
  const create = async (input: Input = {}) => ((await kms.ask('CreateKey', input))['KeyMetadata'] as Input)['KeyId']
  return { ...kms, create, leniencies: () => [...new Set(leniencies.splice(0))], quotas: () => quotas.splice(0) }
}

test('calls that only a lenient KMS accepts succeed and are reported, and other calls are not', async (t) => {
  const { ask, create, leniencies, pass, close } = await observedKms()
  const KeyId = await create({ MultiRegion: true })
  await ask('ReplicateKey', { KeyId, ReplicaRegion: 'eu-west-1' })
  await ask('DescribeKey', { KeyId }, OWNER, undefined, 'eu-west-1')
  t.deepEqual(leniencies(), [])
  await ask('Encrypt', { KeyId, Plaintext }, OWNER, undefined, 'eu-west-1')
  await ask('Encrypt', { KeyId, Plaintext, GrantTokens: ['no token'] })
  t.deepEqual(leniencies(), ['new-replica', 'grant-token'])
  pass(5_000_000)
  await ask('Encrypt', { KeyId, Plaintext }, OWNER, undefined, 'eu-west-1')
  for (let count = 0; count < 4; count += 1) await create()
  t.deepEqual(leniencies(), [])
  await create()
  t.deepEqual(leniencies(), ['kms-request-rate'])
  await close()
})

test('a new grant is reported only if a call needs it and lacks its token', async (t) => {
  const { ask, newKey, leniencies, close } = await observedKms()
  const [KeyId, grantee] = [await newKey(), '444455556666']
  const { GrantToken } = await ask('CreateGrant', {
    KeyId,
    GranteePrincipal: `arn:aws:iam::${grantee}:root`,
    Operations: ['Encrypt'],
  })
  await ask('Encrypt', { KeyId, Plaintext })
  await ask('Encrypt', { KeyId, Plaintext, GrantTokens: [GrantToken] }, grantee)
  t.deepEqual(leniencies(), [])
  await ask('Encrypt', { KeyId, Plaintext }, grantee)
  t.deepEqual(leniencies(), ['new-grant'])
  await close()
})

test('a cryptographic call counts for the quota of its key type', async (t) => {
  const { ask, create, quotas, close } = await observedKms()
  const [symmetric, ecc] = [await create(), await create({ KeySpec: 'ECC_NIST_P256', KeyUsage: 'SIGN_VERIFY' })]
  t.deepEqual(quotas(), ['CreateKey 5', 'CreateKey 5'])
  const { CiphertextBlob } = await ask('Encrypt', { KeyId: symmetric, Plaintext })
  await ask('Decrypt', { CiphertextBlob })
  await ask('Sign', { KeyId: ecc, Message: Plaintext, SigningAlgorithm: 'ECDSA_SHA_256' })
  await ask('GenerateDataKeyPair', { KeyId: symmetric, KeyPairSpec: 'ECC_NIST_P256' })
  t.deepEqual(quotas(), [
    'Cryptographic operations (symmetric) 100000',
    'Cryptographic operations (symmetric) 100000',
    'Cryptographic operations (ECC) 1000',
    'GenerateDataKeyPair (ECC_NIST_P256) 100',
  ])
  await close()
})

test('a call on a multi-Region key also counts in the other Region', async (t) => {
  const { ask, create, quotas, close } = await observedKms()
  const KeyId = await create({ MultiRegion: true })
  quotas()
  await ask('ReplicateKey', { KeyId, ReplicaRegion: 'eu-west-1' })
  t.deepEqual(quotas(), ['ReplicateKey 5', 'CreateKey 5', 'CreateKey 5'])
  await ask('UpdatePrimaryRegion', { KeyId, PrimaryRegion: 'eu-west-1' })
  t.deepEqual(quotas(), ['UpdatePrimaryRegion 5', 'UpdatePrimaryRegion 5'])
  await close()
})
