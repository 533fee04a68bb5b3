import { writeFile } from 'node:fs/promises'
import test from 'ava'
import { NODE, SH } from '@hsmlab/ports/programs'
import { signsThrough } from '../client/guide-setup.ts'
import { succeeds } from '../support/cluster.ts'
import { bin, makeHome, PIN, startInstance } from '../support/instance.ts'
import { root } from '../support/repository.ts'
import { launch, run } from '../support/run.ts'
import { requireTool } from '../support/tools.ts'

/** Signs without a retry while a zone dies. `OPTIONS`: the test kit starts the instance, with these options. */
const SIGNER = `import { connect } from 'hsmlab/client'
import { startCluster } from 'hsmlab/testing'
const cluster = process.env.OPTIONS && (await startCluster(JSON.parse(process.env.OPTIONS)))
const hsm = await (cluster ? cluster.login() : connect({ username: 'user1', password: 'password1' }))
const { privateKey } = await hsm.generateKeyPair('P-256', { label: 'orders' })
const sign = () => hsm.sign(privateKey, 'ECDSA-SHA256', 'order')
let isKilled = false
const fault = { fault: 'kill-az', zone: 'us-east-1a' }
const { HSMLAB_API_URL: url, HSMLAB_API_TOKEN: token } = process.env
const headers = { authorization: 'Bearer ' + token, 'content-type': 'application/json' }
const kill = cluster ? cluster.inject(fault) : fetch(url + '/v1/faults', { method: 'POST', headers, body: JSON.stringify(fault) })
kill.then(() => (isKilled = true))
try {
  while (!isKilled) await sign()
  for (let count = 0; count < 20; count++) await sign()
  console.log('survived')
} catch (error) {
  console.log(error.message)
}
await kill
await hsm.close()
await cluster?.stop()`

const SIGN = ['--input-type=module', '--eval', SIGNER]
const REFUSED = /^CKR_DEVICE_ERROR: .*\[AWS rule failover; /m

const outputOf = async (args: ReadonlyArray<string>, variables: NodeJS.ProcessEnv = {}) =>
  (await run(NODE, args, { cwd: root, env: { ...process.env, HSMLAB: bin('hsmlab'), ...variables } })).text

const underRun = (...options: ReadonlyArray<string>) => [bin('hsmlab'), 'run', '--no-config', ...options, '--']

test.serial('a signer without a retry fails under up, run and a test kit', async (t) => {
  t.regex(await outputOf(SIGN, (await startInstance(t)).env), REFUSED)
  t.regex(await outputOf([...underRun(), NODE, ...SIGN]), REFUSED)
  t.regex(await outputOf(SIGN, { OPTIONS: '{}' }), REFUSED)
})

test.serial('a signer without a retry survives if its rule is off, and hsmlab run says so', async (t) => {
  const all = /^survived\nhsmlab: All 45 default rules are off \(--no-strict\)/
  t.regex(await outputOf([...underRun(), NODE, ...SIGN], { HSMLAB_STRICT: 'false' }), all)
  t.regex(await outputOf([...underRun('--allow-rule', 'failover'), NODE, ...SIGN]), /^survived\n.*is off \(failover\)/)
  t.regex(await outputOf(SIGN, { OPTIONS: '{"strict":false}', HSMLAB_STRICT: 'true' }), /^survived$/m)
})

test.serial('the example retries its calls across a lost zone, and reports that', async (t) => {
  const instance = await startInstance(t)
  const example = launch(NODE, ['examples/client/sign.mts'], { cwd: root, env: instance.env })
  let output = ''
  example.stdout.on('data', (chunk: Buffer) => (output += chunk.toString()))
  const exit = new Promise((resolve) => example.once('exit', resolve))
  await signsThrough(t, example, () => succeeds(t, instance, 'chaos', 'kill-az', 'us-east-1a'))
  t.regex(output, /^Total: .* [1-9]\d* retried, 0 failed/m)
  t.is(await exit, 0)
})

test.serial('the start screen and status name the default rules that a settings file turns off', async (t) => {
  const { file, hsmlab, status } = await makeHome(t)
  t.teardown(() => hsmlab('down'))
  for (const [setting, sentence] of [
    ['strict: false', /^All 45 default rules are off/m],
    ['allow-rule: [new-grant, key-pair]', /^A default rule is off \(key-pair\)/m],
  ] as const) {
    await writeFile(file('hsmlab.yaml'), setting)
    t.regex((await hsmlab('up', '--detach', '--empty', '--port', '0', '--no-console')).text, sentence)
    t.regex((await hsmlab('status')).text, sentence)
    t.true((await status()).rulesOff?.includes('key-pair'))
    await hsmlab('down')
  }
})

test.serial('pkcs11-tool prints the rule and the fix of each refusal', async (t) => {
  const tool = requireTool(t, 'pkcs11-tool')
  if (tool === undefined) return
  const { env, file } = await startInstance(t)
  const p11 = async (line: string) =>
    (await run(SH, ['-c', `"${tool}" --module "$HSMLAB_PKCS11_MODULE" -l -p ${PIN} ${line}`], { env })).text
  const pair = '--keypairgen --key-type rsa:2048 --id 01 --usage-decrypt'
  t.regex(await p11(pair), /option --private.*\[AWS rule non-private-key; /)
  await p11(`${pair} --private`)
  await writeFile(file('ciphertext'), Buffer.alloc(256, 1))
  const decrypt = `--decrypt --mechanism RSA-PKCS --id 01 --input-file "${file('ciphertext')}"`
  t.regex(
    await p11(decrypt),
    /Use CKM_RSA_PKCS_OAEP.*\[AWS rule pkcs1-decryption; |\[AWS rule pkcs1-decryption; .*OAEP/,
  )
})

test.serial('under hsmlab run, a configure tool gives an installed client the CA of that run', async (t) => {
  const { file, hsmlab } = await makeHome(t)
  await hsmlab('install-client', '--prefix', file('client'))
  const start = `id=$("${NODE}" "$HSMLAB" status --json | grep -Eo -m 1 'cluster-[a-z2-7]{11}' | head -n 1)
    "${file('client/bin/configure-cli')}" --cluster-id "$id" && "${file('client/bin/cloudhsm-cli')}" user list`
  for (const _run of [1, 2]) t.regex(await outputOf([...underRun(), SH, '-c', start]), /"user1"/)
})
