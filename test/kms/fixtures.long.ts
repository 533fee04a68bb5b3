import { writeFile } from 'node:fs/promises'
import * as kms from '@aws-sdk/client-kms'
import { startCluster } from '@hsmlab/testing'
import test from 'ava'
import { makeHome, startInstance } from '../support/instance.ts'
import { checkedClient } from './clients.ts'

const ID = '11112222-3333-4444-5555-666677778888'
const MATERIAL = Buffer.alloc(32, 7)

test("two instances with the same fixtures decrypt each other's ciphertexts", async (t) => {
  const home = await makeHome(t)
  const path = home.file('fixtures.json')
  await writeFile(
    path,
    JSON.stringify({ kms: [{ id: ID, alias: 'alias/orders', material: MATERIAL.toString('hex') }] }),
  )
  const one = await startInstance(t, { permanent: true, args: ['--empty', '--fixtures', path] })
  const other = await startCluster({ fixtures: path })
  t.teardown(other.stop)
  const [from, to] = [one.ready.endpoint, other.endpoint].map((endpoint) => checkedClient(t, endpoint, undefined))
  const sealed = await from?.send(new kms.EncryptCommand({ KeyId: 'alias/orders', Plaintext: Buffer.from('hello') }))
  const opened = await to?.send(new kms.DecryptCommand({ CiphertextBlob: sealed?.CiphertextBlob }))
  t.is(Buffer.from(opened?.Plaintext ?? []).toString(), 'hello')
})
