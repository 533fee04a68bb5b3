import assert from 'node:assert/strict'
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { createInterface } from 'node:readline'
import { after, test } from 'node:test'
import { decodeProtectedHeader } from 'jose'
import { createClient } from './client.ts'
import { PIN } from './setup.ts'

const server = spawn('sh', ['test/serve.sh'], { env: { ...process.env, PORT: '0' }, stdio: ['ignore', 'pipe', 2] })
after(() => server.kill())
const lines: string[] = []
const port = await new Promise<number>((resolve, reject) => {
  server.on('exit', () => reject(new Error(lines.join('\n'))))
  createInterface(server.stdout as NodeJS.ReadableStream).on('line', (line) => {
    lines.push(line)
    if (line.includes('"listening"')) resolve((JSON.parse(line) as { address: { port: number } }).address.port)
  })
})
const client = createClient(port)

void test('jose verifies a token, also after a rotation', async () => {
  const key = await client.checkToken('ann')
  assert.ok((await client.post('/keys')).ok)
  assert.equal(await client.checkToken('ann'), key)
})

void test('jose decrypts a record, and each data key has its own IV', async () => {
  const records = await Promise.all(['', 'grüße', 'x'.repeat(1 << 20)].map((text) => client.checkRecord('1', text)))
  assert.equal(new Set(records.map((jwe) => decodeProtectedHeader(jwe)['iv'])).size, 3)
})

void test('a changed or moved ciphertext is refused', async () => {
  const jwe = await client.checkRecord('1', 'card number')
  const parts = jwe.split('.')
  const changed = parts.map((part, index) => parts.with(index, (part[0] === 'A' ? 'B' : 'A') + part.slice(1)).join('.'))
  for (const body of [...changed, '', 'text']) assert.equal((await client.post('/records/1/decrypt', body)).status, 400)
  assert.equal((await client.post('/records/2/decrypt', jwe)).status, 400)
})

void test('a request without the bearer token, or with a large body, is refused', async () => {
  for (const path of ['/tokens/ann', '/keys', '/records/1/encrypt', '/records/1/decrypt']) {
    assert.equal((await fetch(client.origin + path, { method: 'POST' })).status, 401)
  }
  assert.equal((await client.post('/records/1/encrypt', new Uint8Array((1 << 20) + 1))).status, 413)
})

void test('the log names the request of each key use, and has no secrets', async () => {
  const requestId = (await client.post('/tokens/bob')).headers.get('x-request-id')
  server.kill()
  assert.deepEqual(await once(server, 'close'), [0, null])
  assert.match(lines.find((line) => line.includes(`"${requestId}"`)) ?? '', /"key-use".*tokens\/bob.*"sign".*"ok"/)
  for (const secret of [PIN, 'only-for-tests', 'card number']) assert.ok(!lines.join().includes(secret))
})
