import { randomBytes } from 'node:crypto'
import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import {
  CreateCustomKeyStoreCommand,
  CreateKeyCommand,
  DecryptCommand,
  EncryptCommand,
  GenerateDataKeyCommand,
  GenerateRandomCommand,
  type KMSClient,
} from '@aws-sdk/client-kms'
import type { ExecutionContext } from 'ava'
import { checkedClient, importInto } from '../../kms/clients.ts'
import type { Instance } from '../instance.ts'
import type { Secret } from './needles.ts'

const sealAndOpen = async (client: KMSClient, KeyId: string, Plaintext: Uint8Array): Promise<void> => {
  const { CiphertextBlob } = await client.send(new EncryptCommand({ KeyId, Plaintext }))
  await client.send(new DecryptCommand({ CiphertextBlob }))
}

/** Uses KMS, and returns the secrets involved: plaintexts, data keys, random bytes, imported material, and a password of `kmsuser`. */
export const useKms = async (t: ExecutionContext, instance: Instance): Promise<ReadonlyArray<Secret>> => {
  const client = checkedClient(t, instance.ready.endpoint, undefined)
  const [letter, order, material] = [randomBytes(32), randomBytes(32), randomBytes(32)]
  const { KeyMetadata } = await client.send(new CreateKeyCommand({ Origin: 'EXTERNAL' }))
  const KeyId = KeyMetadata?.KeyId ?? ''
  await importInto(client, KeyId, material)
  await sealAndOpen(client, KeyId, letter)
  await sealAndOpen(client, 'alias/hsmlab', order)
  const dataKey = await client.send(new GenerateDataKeyCommand({ KeyId, KeySpec: 'AES_256' }))
  const random = await client.send(new GenerateRandomCommand({ NumberOfBytes: 32 }))

  const password = `K${randomBytes(12).toString('hex')}`
  const store = {
    CustomKeyStoreName: 'second',
    CloudHsmClusterId: instance.ready.clusters[0]?.clusterId ?? '',
    TrustAnchorCertificate: await readFile(join(instance.data, 'customerCA.crt'), 'utf8'),
    KeyStorePassword: password,
  }
  const refused = await t.throwsAsync(client.send(new CreateCustomKeyStoreCommand(store)))
  t.is(refused?.name, 'CloudHsmClusterInUseException')
  client.destroy()
  return [
    { name: 'a letter that KMS encrypted', bytes: letter },
    { name: 'an order that KMS encrypted in the HSMs', bytes: order },
    { name: 'imported key material', bytes: material },
    { name: 'a data key', bytes: Buffer.from(dataKey.Plaintext ?? []) },
    { name: 'random bytes of KMS', bytes: Buffer.from(random.Plaintext ?? []) },
    { name: 'a password of kmsuser', bytes: Buffer.from(password) },
  ]
}
