import { ok } from 'node:assert'
import { createPublicKey, verify } from 'node:crypto'
import * as runner from 'node:test'
import { isolateTests, startCluster } from 'hsmlab/testing'
import { openSigner } from './pkcs11js.js'

const started = startCluster()
isolateTests(started, runner)
runner.after(async () => (await started).stop())

runner.test('signing survives a failed call', async () => {
  const cluster = await started
  const signer = await openSigner(cluster.pkcs11Module, 'user1:password1')
  try {
    // CloudHSM's library returns this error when an HSM fails during a call.
    await cluster.inject({ fault: 'call', function: 'C_Sign', error: 'CKR_DEVICE_ERROR', times: 1 })
    const signature = await signer.sign('an order')
    const key = createPublicKey({ key: signer.publicJwk, format: 'jwk' })
    ok(verify('sha256', Buffer.from('an order'), { key, dsaEncoding: 'ieee-p1363' }, signature))
  } finally {
    signer.close()
  }
})
