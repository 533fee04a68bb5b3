import { createPublicKey, verify } from 'node:crypto'
import test from 'ava'
import { startCluster } from 'hsmlab/testing'
import { openSigner } from './pkcs11js.js'

const cluster = await startCluster()
test.after.always(() => cluster.stop())

test('signing survives a failed call', async (t) => {
  const signer = await openSigner(cluster.pkcs11Module, 'user1:password1')
  t.teardown(() => signer.close())
  // CloudHSM's library returns this error when an HSM fails during a call.
  await cluster.inject({ fault: 'call', function: 'C_Sign', error: 'CKR_DEVICE_ERROR', times: 1 })
  const signature = await signer.sign('an order')
  const key = createPublicKey({ key: signer.publicJwk, format: 'jwk' })
  t.true(verify('sha256', Buffer.from('an order'), { key, dsaEncoding: 'ieee-p1363' }, signature))
})
