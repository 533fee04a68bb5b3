import assert from 'node:assert/strict'
import { afterEach, test as nodeTest } from 'node:test'
import { CreateKeyCommand, GenerateRandomCommand, KMSClient, ListKeysCommand } from '@aws-sdk/client-kms'
import { beginTest, endTest, hsmlab, startFromCheckpoint } from './hsmlab.js'

const kms = new KMSClient({ endpoint: process.env.AWS_ENDPOINT_URL })

await startFromCheckpoint()
afterEach(endTest)

// A hook of node:test cannot keep a test from running, so a wrapper skips it.
const test = (name, run) => nodeTest(name, async (t) => ((await beginTest(name)) ? run(t) : t.skip()))

const keys = async () => (await kms.send(new ListKeysCommand())).Keys.length
const before = await keys()

for (const run of ['first', 'second']) {
  test(`the key of another test is gone in the ${run} run`, async () => {
    await kms.send(new CreateKeyCommand())
    assert.equal(await keys(), before + 1)
  })
}

test('the SDK repeats a throttled call', async () => {
  await hsmlab('POST', 'faults', { fault: 'aws', action: 'kms:*', error: 'ThrottlingException', times: 1 })
  await hsmlab('POST', 'recording/start')
  await kms.send(new GenerateRandomCommand({ NumberOfBytes: 16 }))
  const { calls } = await hsmlab('GET', 'recording')
  assert.deepEqual(
    calls.map(({ result }) => result),
    ['ThrottlingException', 'OK'],
  )
})

test('a lost answer makes the SDK create the key twice', async () => {
  const fault = { fault: 'aws', action: 'kms:CreateKey', error: 'KMSInternalException', nth: 1, after: true }
  await hsmlab('POST', 'faults', fault)
  await kms.send(new CreateKeyCommand())
  assert.equal(await keys(), before + 2)
})
