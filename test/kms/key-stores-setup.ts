import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import * as kms from '@aws-sdk/client-kms'
import type { ExecutionContext } from 'ava'
import { readServiceModel, type ServiceModel } from '../aws-api/service-model.ts'
import { type Home, makeHome, type Running, up } from '../support/instance.ts'
import { requireTool } from '../support/tools.ts'
import { checkedClient } from './clients.ts'

export type Lab = Readonly<{
  home: Home
  running: Running
  client: kms.KMSClient
  clusterId: string
  trustAnchor: string
}>

export const start = async (t: ExecutionContext, ...args: ReadonlyArray<string>): Promise<Lab> => {
  const python = requireTool(t, 'botocore')
  const model: ServiceModel | undefined = python === undefined ? undefined : readServiceModel(python, 'kms')
  const home = await makeHome(t)
  const running = await up(t, home, ...args)
  return {
    home,
    running,
    client: checkedClient(t, running.ready.endpoint, model),
    clusterId: running.ready.clusters[0]?.clusterId ?? '',
    trustAnchor: await readFile(join(home.data, 'customerCA.crt'), 'utf8'),
  }
}

/** Encrypts with `alias/hsmlab`, and creates and uses another key in its key store. No call is retried. */
export const usesKeyStore = async (t: ExecutionContext, endpoint: string): Promise<void> => {
  const client = checkedClient(t, endpoint, undefined)
  const Plaintext = Uint8Array.of(1, 2, 3)
  await client.send(new kms.EncryptCommand({ KeyId: 'alias/hsmlab', Plaintext }))
  const { CustomKeyStores } = await client.send(new kms.DescribeCustomKeyStoresCommand({}))
  const CustomKeyStoreId = CustomKeyStores?.[0]?.CustomKeyStoreId
  const { KeyMetadata } = await client.send(new kms.CreateKeyCommand({ Origin: 'AWS_CLOUDHSM', CustomKeyStoreId }))
  const { CiphertextBlob } = await client.send(new kms.EncryptCommand({ KeyId: KeyMetadata?.KeyId, Plaintext }))
  t.deepEqual((await client.send(new kms.DecryptCommand({ CiphertextBlob }))).Plaintext, Plaintext)
}
