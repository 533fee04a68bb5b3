import { ok } from 'node:assert'
import * as runner from 'node:test'
import { KMS } from '@aws-sdk/client-kms'
import { isolateTests, startCluster } from 'hsmlab/testing'

const started = startCluster()
isolateTests(started, runner)
runner.after(async () => (await started).stop())

// Replace this client and function with your own code. The symmetric key alias/hsmlab is in the simulated HSMs.
const kms = new KMS({})
const ATTEMPTS = 3
async function encryptOrder() {
  for (let attempt = 1; ; attempt++) {
    try {
      return await kms.encrypt({ KeyId: 'alias/hsmlab', Plaintext: new TextEncoder().encode('an order') })
    } catch (error) {
      if (attempt === ATTEMPTS) throw error
      await new Promise((resolve) => setTimeout(resolve, 100 * attempt))
    }
  }
}

runner.test('encryption survives a failed call', async () => {
  const cluster = await started
  // KMS returns this error when an HSM fails, and the SDK does not retry it.
  await cluster.inject({ fault: 'aws', action: 'kms:Encrypt', error: 'KMSInvalidStateException', times: 1 })
  ok((await encryptOrder()).CiphertextBlob)
})
