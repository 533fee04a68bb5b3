/** The gate runs this after each fault. A status of 200 or 202 does not show that the results are right, or that a rotation has finished. */
import assert from 'node:assert/strict'
import { setTimeout as sleep } from 'node:timers/promises'
import { createClient } from './client.ts'

const client = createClient(process.env['PORT'] ?? '')
await client.checkToken('check')
await client.checkRecord('check', 'a record')

let rotation = await client.post('/keys')
for (let attempt = 1; rotation.status === 202 && attempt < 10; attempt++) {
  await sleep(200)
  rotation = await client.post('/keys')
}
assert.equal(rotation.status, 201, 'The rotation has not finished.')
