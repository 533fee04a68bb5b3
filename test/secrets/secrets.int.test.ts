import { randomBytes } from 'node:crypto'
import test from 'ava'
import { makeHome, up } from '../support/instance.ts'
import { canary, looksEverywhere } from '../support/secrets/look-everywhere.ts'
import { findSecrets, plantedHaystacks } from '../support/secrets/needles.ts'

test('the search finds a planted secret in every encoding and at every offset', (t) => {
  for (const bytes of [randomBytes(16), randomBytes(32), Buffer.from(canary())]) {
    const secret = { name: 'planted', bytes }
    for (const haystack of plantedHaystacks(secret)) t.true(findSecrets([secret], [haystack]).length > 0, haystack.name)
    t.deepEqual(findSecrets([secret], [{ name: 'noise', bytes: randomBytes(100_000) }]), [])
    for (let shift = 0; shift < 3; shift += 1) {
      const text = Buffer.concat([randomBytes(30 + shift), bytes, randomBytes(7)])
      for (const encoding of ['base64', 'base64url', 'hex'] as const) {
        const encoded = { name: encoding, bytes: Buffer.from(text.toString(encoding)) }
        t.is(findSecrets([secret], [encoded]).length, 1, `${encoding} at ${shift}`)
      }
    }
    for (const text of [JSON.stringify({ bytes }), JSON.stringify({ bytes: Uint8Array.from(bytes) })]) {
      t.is(findSecrets([secret], [{ name: 'JSON', bytes: Buffer.from(text) }]).length, 1)
    }
  }
})

test.serial('an embedded instance leaks no password or key into files or responses', async (t) => {
  const home = await makeHome(t)
  const instance = { ...home, ...(await up(t, home)) }
  await looksEverywhere(t, instance, undefined, () => [])
})
