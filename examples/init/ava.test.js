import { verify } from 'node:crypto'
import test from 'ava'
import { startCluster } from 'hsmlab/testing'

const cluster = await startCluster()
test.after.always(() => cluster.stop())

test('signing goes on while a zone is away', async (t) => {
  const hsm = await cluster.login()
  const { publicKey, privateKey } = await hsm.generateKeyPair('P-256', { label: 'orders' })
  await cluster.inject({ fault: 'kill-az', zone: `${cluster.region}a` })
  const message = Buffer.from('message')
  const signature = await hsm.sign(privateKey, 'ECDSA-SHA256', message)
  t.true(verify('sha256', message, publicKey, signature))
})
