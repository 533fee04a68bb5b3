import { verify } from 'node:crypto'
import { setTimeout as sleep } from 'node:timers/promises'
import test from 'ava'
import { startCluster } from 'hsmlab/testing'

const cluster = await startCluster()
test.after.always(() => cluster.stop())

// Replace this function with your own code. As on AWS, a call fails when its HSM is lost, and must be repeated.
const ATTEMPTS = 5
async function sign(hsm, key, message) {
  for (let attempt = 1; ; attempt++) {
    try {
      return await hsm.sign(key, 'ECDSA-SHA256', message)
    } catch (error) {
      if (error.code !== 'CKR_DEVICE_ERROR' || attempt === ATTEMPTS) throw error
      await sleep(25 * 2 ** attempt)
    }
  }
}

test('signing goes on while a zone is away', async (t) => {
  const hsm = await cluster.login()
  const { publicKey, privateKey } = await hsm.generateKeyPair('P-256', { label: 'orders' })
  await cluster.inject({ fault: 'kill-az', zone: `${cluster.region}a` })
  const message = Buffer.from('message')
  const signature = await sign(hsm, privateKey, message)
  t.true(verify('sha256', message, publicKey, signature))
})
