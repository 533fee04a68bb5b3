import { readFile, writeFile } from 'node:fs/promises'
import test from 'ava'
import { NODE, NPM } from '@hsmlab/ports/programs'
import { historyOf } from '../support/audit/key-history.ts'
import { succeeds } from '../support/cluster.ts'
import { startInstance, upOnWarmHost } from '../support/instance.ts'
import { root } from '../support/repository.ts'
import { launch, run } from '../support/run.ts'
import { auditCounts, guideProject, outputOf, referenceJobs, totalIn } from './guide-setup.ts'

test.serial('npm run example exits with a total that equals the count of the audit', async (t) => {
  const instance = await startInstance(t)
  const { status, text } = await run(NPM, ['run', 'example', '--', '--seconds', '0.3'], {
    cwd: root,
    env: instance.env,
  })
  t.is(status, 0, text)
  auditCounts(t, await historyOf(instance, 'example'), totalIn(t, text))
  t.regex((await instance.hsmlab('audit', 'key', 'example')).text, /sign\.mts/)
})

/** Signs four times at once for each chunk of its input. */
const SIGNER = `import { verify } from 'node:crypto'
import { withKey } from './with-key.mjs'
const publicKey = await withKey('orders', (hsm, key) => hsm.getPublicKey(key))
const clients = new Set()
console.log('ready')
for await (const message of process.stdin) {
  const sign = (hsm, key) => {
    clients.add(hsm)
    return hsm.sign(key, 'ECDSA-SHA256', message).catch((error) => { console.log('lost', error.lost); throw error })
  }
  const signatures = await Promise.all([1, 2, 3, 4].map(() => withKey('orders', sign)))
  console.log(signatures.filter((each) => verify('sha256', message, publicKey, each)).length, 'valid,', clients.size, 'clients')
}`

test.serial("after kill -9 of hsmlab, the guide's helper repeats concurrent calls on one new connection", async (t) => {
  const instance = await startInstance(t, { permanent: true })
  const type = await guideProject(instance)
  t.is((await type('node first.mjs')).text, 'true\n')
  await writeFile(instance.file('signer.mjs'), SIGNER)
  const signer = launch(NODE, [instance.file('signer.mjs')], { env: instance.env })
  const prints = outputOf(t, signer)
  await prints(/ready/)

  await instance.kill()
  signer.stdin.write('order')
  await prints(/lost connection/)
  const [output] = await Promise.all([prints(/clients\n/), upOnWarmHost(t, instance)])
  t.regex(output, /^4 valid, 2 clients$/m)
})

test.serial(
  "the guide's helper connects again once after a lost login, and not after a lost call or key",
  async (t) => {
    const instance = await startInstance(t)
    const type = await guideProject(instance)
    await type('node first.mjs')
    await writeFile(instance.file('signer.mjs'), SIGNER)
    const signer = launch(NODE, [instance.file('signer.mjs')], { env: instance.env })
    const prints = outputOf(t, signer)
    await prints(/ready/)
    for (const [lost, clients, ...fault] of [
      ['call', '1', 'call', 'C_Sign', '--error', 'CKR_DEVICE_ERROR', '--times', '4'],
      ['key', '1', 'lose-handles'],
      ['login', '2', 'lose-login'],
    ]) {
      await succeeds(t, instance, 'chaos', ...fault)
      signer.stdin.write('order')
      t.regex(await prints(/clients\n/), new RegExp(`^lost ${lost}\n[^]*^4 valid, ${clients} clients$`, 'm'))
    }
  },
)

const REQUESTS = `import { withKey } from './with-key.mjs'
for (let count = 0; count < 10; count++) await withKey('orders', () => {}).catch((error) => console.log(error.code))`

test.serial("the guide's helper does not lock the user with a wrong password", async (t) => {
  const instance = await startInstance(t)
  const type = await guideProject(instance)
  const helper = await readFile(instance.file('with-key.mjs'), 'utf8')
  await writeFile(instance.file('with-key.mjs'), helper.replace('password1', 'not-the-one'))
  await writeFile(instance.file('requests.mjs'), REQUESTS)
  t.is((await type('node requests.mjs')).text, 'CKR_PIN_INCORRECT\n'.repeat(10))
  t.is((await type('node first.mjs')).text, 'true\n')
})

const ENVELOPE = `import assert from 'node:assert/strict'
import { randomBytes } from 'node:crypto'
import { hsm, open, seal } from './jobs.mjs'
const payload = randomBytes(100_000)
const envelope = await seal(payload)
assert.deepEqual(await open(envelope), payload)
envelope.ciphertext[0] ^= 1
await assert.rejects(open(envelope))
console.log((await hsm.listKeys()).map(({ label }) => label).join())`

test.serial("the reference's envelope holds 100 kB, detects a change, and leaves no data key", async (t) => {
  const instance = await startInstance(t)
  const type = await guideProject(instance)
  await writeFile(instance.file('jobs.mjs'), referenceJobs())
  await writeFile(instance.file('envelope.mjs'), ENVELOPE)
  t.is((await type('node envelope.mjs')).text, 'master\n')
})
