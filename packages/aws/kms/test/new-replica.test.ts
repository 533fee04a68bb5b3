import test from 'ava'
import type { Input } from '@hsmlab/aws-front'
import { memoryKms, OWNER } from './support/memory-kms.ts'

test('in strict mode, a new replica can be managed before it can be used', async (t) => {
  const { ask, pass, close } = await memoryKms(true)
  const { KeyId } = (await ask('CreateKey', { MultiRegion: true }))['KeyMetadata'] as Input
  const { CiphertextBlob } = await ask('Encrypt', { KeyId, Plaintext: Uint8Array.of(1) })
  const askReplica = (operation: string, input: Input = {}): Promise<Input> =>
    ask(operation, { KeyId, ...input }, OWNER, undefined, 'eu-west-1')
  const creating = { message: /^KMSInvalidStateException: .* is creating\. \[AWS rule new-replica; .*\] Wait until/ }
  await ask('ReplicateKey', { KeyId, ReplicaRegion: 'eu-west-1' })
  t.like(await askReplica('DescribeKey'), { KeyMetadata: { KeyState: 'Creating', Enabled: false } })
  await t.throwsAsync(askReplica('Decrypt', { CiphertextBlob }), creating)
  await t.throwsAsync(askReplica('DisableKey'), creating)
  await askReplica('UpdateKeyDescription', { Description: 'early' })
  pass(5_000_000)
  t.like(await askReplica('DescribeKey'), { KeyMetadata: { KeyState: 'Enabled', Description: 'early' } })
  t.deepEqual((await askReplica('Decrypt', { CiphertextBlob }))['Plaintext'], Uint8Array.of(1))
  await close()
})
