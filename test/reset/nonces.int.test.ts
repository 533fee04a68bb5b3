import { createHash, verify } from 'node:crypto'
import { join } from 'node:path'
import test from 'ava'
import { connect } from '@hsmlab/node-client'
import { succeeds } from '../support/cluster.ts'
import { type Home, startInstance, up } from '../support/instance.ts'

/** After 1,000 signatures, worker threads supply the nonces. */
const SIGNATURES = 1600
const RAW = { dsaEncoding: 'ieee-p1363' } as const
const MESSAGE = Buffer.from('order 1')
const DIGEST = createHash('sha256').update(MESSAGE).digest()

test('no nonce of one key repeats after a reset, a restart, or a start from a saved state', async (t) => {
  const seen = new Set<string>()
  const sign = async ({ data }: Home): Promise<void> => {
    const hsm = await connect({ username: 'user1', password: 'password1', socket: join(data, 'pkcs11.sock') })
    if ((await hsm.findKeys('orders')).length === 0) await hsm.generateKeyPair('P-256', { label: 'orders' })
    const privateKey = (await hsm.findKeys('orders', { type: 'private' }))[0] ?? t.fail()
    const key = await hsm.getPublicKey(privateKey)
    for (let count = 0; count < SIGNATURES; count += 16) {
      const signatures = await Promise.all(
        Array.from({ length: 16 }, () => hsm.signDigest(privateKey, 'ECDSA', DIGEST, RAW)),
      )
      t.true(signatures.every((each) => verify('sha256', MESSAGE, { key, ...RAW }, each)))
      for (const each of signatures) seen.add(Buffer.from(each).toString('hex', 0, 32))
    }
    await hsm.close()
  }
  const instance = await startInstance(t, { permanent: true, args: ['--allow-reset'] })
  await sign(instance)
  await succeeds(t, instance, 'checkpoint')
  await succeeds(t, instance, 'save', instance.file('saved'))
  await sign(instance)
  await succeeds(t, instance, 'reset', '--to-checkpoint', '--yes')
  await sign(instance)
  await instance.kill()
  await up(t, instance)
  await sign(instance)
  await sign(await startInstance(t, { args: ['--from', instance.file('saved')] }))
  t.is(seen.size, 5 * SIGNATURES)
})
