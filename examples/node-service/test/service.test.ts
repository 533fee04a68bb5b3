import assert from 'node:assert/strict'
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { createInterface } from 'node:readline'
import { test, type TestContext } from 'node:test'
import { decodeProtectedHeader } from 'jose'
import { createClient } from './client.ts'
import { heal, inject, PIN } from './setup.ts'

/** Starts the service, and waits until it listens. */
async function startService(t: TestContext, onLine: (line: string) => void = () => {}) {
  const server = spawn('sh', ['test/serve.sh'], { env: { ...process.env, PORT: '0' } })
  t.after(() => server.kill('SIGKILL'))
  server.stderr.pipe(process.stderr)
  const lines: string[] = []
  const port = await new Promise<number>((resolve, reject) => {
    server.on('close', () => reject(new Error(lines.join('\n'))))
    createInterface(server.stdout).on('line', (line) => {
      lines.push(line)
      onLine(line)
      if (line.includes('"listening"')) resolve((JSON.parse(line) as { address: { port: number } }).address.port)
    })
  })
  return { server, lines, client: createClient(port) }
}

void test('jose verifies a token, also after a rotation', async (t) => {
  const { client } = await startService(t)
  const key = await client.checkToken('ann')
  assert.ok((await client.post('/keys')).ok)
  assert.equal(await client.checkToken('ann'), key)
})

void test('jose decrypts a record, and each data key has its own IV', async (t) => {
  const { client } = await startService(t)
  const records = await Promise.all(['', 'grüße', 'x'.repeat(1 << 20)].map((text) => client.checkRecord('1', text)))
  assert.equal(new Set(records.map((jwe) => decodeProtectedHeader(jwe)['iv'])).size, 3)
})

void test('a changed or moved ciphertext is refused', async (t) => {
  const { client } = await startService(t)
  const jwe = await client.checkRecord('1', 'card number')
  const parts = jwe.split('.')
  const changed = parts.map((part, index) => parts.with(index, (part[0] === 'A' ? 'B' : 'A') + part.slice(1)).join('.'))
  for (const body of [...changed, '', 'text']) assert.equal((await client.post('/records/1/decrypt', body)).status, 400)
  assert.equal((await client.post('/records/2/decrypt', jwe)).status, 400)
})

void test('a request without the bearer token, or with a large body, is refused', async (t) => {
  const { client } = await startService(t)
  for (const path of ['/tokens/ann', '/keys', '/records/1/encrypt', '/records/1/decrypt']) {
    assert.equal((await fetch(client.origin + path, { method: 'POST' })).status, 401)
  }
  assert.equal((await client.post('/records/1/encrypt', new Uint8Array((1 << 20) + 1))).status, 413)
})

void test('the log names the request of each key use, and has no secrets', async (t) => {
  const { server, lines, client } = await startService(t)
  await client.checkRecord('1', 'card number')
  const requestId = (await client.post('/tokens/bob')).headers.get('x-request-id')
  server.kill()
  assert.deepEqual(await once(server, 'close'), [0, null])
  assert.match(lines.find((line) => line.includes(`"${requestId}"`)) ?? '', /"key-use".*tokens\/bob.*"sign".*"ok"/)
  for (const secret of [PIN, 'only-for-tests', 'card number']) assert.ok(!lines.join().includes(secret))
})

void test('the start waits out an outage', async (t) => {
  await inject(t, 'call C_Login --error CKR_DEVICE_ERROR')
  const { client } = await startService(t, (line) => line.includes('"start-delayed"') && void heal())
  await client.checkToken('ann')
})

void test('the first requests succeed with one HSM left', async (t) => {
  const { client } = await startService(t)
  await inject(t, 'kill-az us-east-1a')
  await inject(t, 'kill-az us-east-1b')
  await client.checkRecord('1', 'a record')
  await client.checkToken('ann')
})
