import { ok } from 'node:assert'
import { verify } from 'node:crypto'
import * as runner from 'node:test'
import { connect } from 'hsmlab/client'
import { isolateTests, startCluster } from 'hsmlab/testing'

const started = startCluster()
isolateTests(started, runner)
runner.after(async () => (await started).stop())

// Replace this function with your own code. hsmlab/client is only for tests: code for AWS loads the library at cluster.pkcs11Module.
const ATTEMPTS = 3
async function signOrder(order = '') {
  const hsm = await connect({ socket: (await started).pkcs11Socket, username: 'user1', password: 'password1' })
  const { publicKey, privateKey } = await hsm.generateKeyPair('P-256', { label: 'orders' })
  for (let attempt = 1; ; attempt++) {
    try {
      return { publicKey, signature: await hsm.sign(privateKey, 'ECDSA-SHA256', order) }
    } catch (error) {
      if (attempt === ATTEMPTS) throw error
      await new Promise((resolve) => setTimeout(resolve, 100 * attempt))
    }
  }
}

runner.test('signing survives a failed call', async () => {
  const cluster = await started
  // CloudHSM's library returns this error when an HSM fails during a call.
  await cluster.inject({ fault: 'call', function: 'C_Sign', error: 'CKR_DEVICE_ERROR', times: 1 })
  const { publicKey, signature } = await signOrder('an order')
  ok(verify('sha256', Buffer.from('an order'), publicKey, signature))
})
