import { once } from 'node:events'
import { readdir, readFile, rm, writeFile } from 'node:fs/promises'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { join } from 'node:path'
import test from 'ava'
import { freePort } from '@hsmlab/adapter-nats/testing'
import { packageVersion, withControl } from '@hsmlab/adapter-node/local'
import type { AuditReport, FindingsReport, KeyHistory, ReplayReport } from '@hsmlab/audit'
import { NODE } from '@hsmlab/ports/programs'
import { openBrowser, openPage } from '../console/browser.ts'
import { bucketWith, s3At } from '../s3/sdk.ts'
import { hsmsOf } from '../support/cluster.ts'
import { makeKey } from '../support/make-key.ts'
import { type PermanentInstance, startInstance } from '../support/instance.ts'
import { run } from '../support/run.ts'
import { sharedOwner } from '../support/shared-instance.ts'
import { requireTool, toolOf } from '../support/tools.ts'
import { until } from '../support/until.ts'
import { type Elsewhere, elsewhere, type Variables, variablesFor } from './remote-setup.ts'

const owner = sharedOwner(test)
let instance: PermanentInstance
let variables: Variables
let far: Elsewhere
let url: string
let caFile: string

test.before(async (t) => {
  instance = await startInstance(owner, {
    permanent: true,
    args: ['--console-port', '0', '--no-key-availability-check'],
  })
  await makeKey(t, instance, 'invoices')
  variables = await variablesFor(instance)
  far = await elsewhere(owner, variables)
  url = variables['HSMLAB_URL'] ?? ''
  caFile = join(instance.data, 'consoleCA.crt')
})

test.serial('replay and audit print the same over TLS as in the data folder, also for a powered-off HSM', async (t) => {
  const hsmId = (await hsmsOf(instance))[0]?.hsmId ?? ''
  t.is((await far.hsmlab('chaos', 'kill-hsm', hsmId)).status, 0)
  t.regex((await far.hsmlab('status')).text, new RegExp(`at ${url}\\n.*${hsmId} .*killed`, 's'))
  const { same, logs } = await far.asked<ReplayReport>('replay', '--verify')
  t.deepEqual([same, logs.find(({ log }) => log === hsmId)?.state], [true, 'unchecked'])
  for (const args of [
    ['replay', '--key', 'invoices'],
    ['audit', 'key', 'invoices'],
    ['audit', 'show', '--hsm', hsmId],
  ]) {
    const [here, there] = [await instance.hsmlab(...args), await far.hsmlab(...args)]
    t.deepEqual([there.status, there.stdout.toString()], [0, here.stdout.toString()])
  }
  const { findings } = await far.asked<FindingsReport>('audit', 'findings')
  t.true(findings.some(({ rule }) => rule === 'availability-check-off'))
  t.regex((await far.hsmlab('chaos', 'heal')).text, new RegExp(`Back: ${hsmId}`))
  t.deepEqual(await readdir(far.folder), [])
})

test.serial('the operator signs for another host, which verifies the proofs without the operator', async (t) => {
  type Signed = Readonly<{ checkpoint: string; key: string; hsmId: string }>
  const { logs } = await far.asked<Readonly<{ logs: ReadonlyArray<Signed> }>>('audit', 'checkpoint')
  const { checkpoint = '', key = '', hsmId = '' } = logs[0] ?? {}
  await writeFile(far.file('earlier'), checkpoint)
  await makeKey(t, instance, 'later')
  await writeFile(far.file('growth'), (await far.hsmlab('audit', 'prove', '--since', 'earlier')).stdout)
  await writeFile(far.file('record'), (await far.hsmlab('audit', 'prove', `${hsmId}/1`)).stdout)
  t.is((await far.hsmlab('audit', 'key', 'invoices', '--from', '2h', '--bundle', 'story')).status, 0)
  const checked = await far.hsmlab('audit', 'check', 'earlier', 'growth', 'record', 'story', '--key', key)
  t.is(checked.status, 0, checked.text)
  t.like(await far.asked('audit', 'prove', 'kms/99999'), { error: { code: 'NoRecord' } })
  t.like(await far.asked('audit', 'report', '--out', 'report.html'), { sound: true })
  t.regex(await readFile(far.file('report.html'), 'utf8'), new RegExp(`hsmlab/${hsmId}`))
  t.like(await far.asked<KeyHistory>('audit', 'key', 'later'), { broken: [] })
})

test.serial('audit verify on another host finds a missing file of an object', async (t) => {
  const s3 = s3At(instance.ready.endpoint)
  const bucket = await bucketWith(s3)
  await s3.putObject({ Bucket: bucket, Key: 'large', Body: Buffer.alloc(300_000) })
  t.like(await far.asked<AuditReport>('audit', 'verify'), { sound: true, objects: { files: 1 } })
  await rm(join(instance.data, 's3/objects'), { recursive: true })
  t.like(await far.asked<AuditReport>('audit', 'verify'), {
    sound: false,
    objects: { flaws: [{ bucket, key: 'large', is: 'missing' }] },
  })
})

test.serial('env and open print addresses for the requesting host, and no paths', async (t) => {
  const named = far.with({ HSMLAB_URL: url.replace('127.0.0.1', 'localhost') })
  const printed = await named.asked<Variables>('env')
  t.is(printed['AWS_ENDPOINT_URL'], instance.ready.endpoint.replace('127.0.0.1', 'localhost'))
  t.is(printed['HSMLAB_API_URL'], printed['HSMLAB_URL']?.replace('https:', 'http:'), 'curl needs no CA on the loopback')
  t.false(JSON.stringify(printed).includes(instance.folder))
  const opened = (await named.hsmlab('open', '--print')).text
  t.is(opened, `${printed['HSMLAB_URL']}/#token=${variables['HSMLAB_API_TOKEN']}\n`)
  t.is((await far.with({ HSMLAB_URL: opened, HSMLAB_API_TOKEN: '', HSMLAB_CA: caFile }).hsmlab('clock')).status, 0)
})

test.serial(
  '--data overrides HSMLAB_URL, which overrides HSMLAB_DATA; a command that needs a folder refuses',
  async (t) => {
    const both = far.with({ HSMLAB_DATA: instance.data })
    for (const args of [['down'], ['reset', '--yes', '--stop'], ['save', 'state'], ['repair'], ['logs']]) {
      t.like(await both.asked(...args), { error: { code: 'FolderNeeded' } }, args.join(' '))
    }
    t.is((await both.hsmlab('status', '--data', 'none')).status, 3)
    t.like(await both.asked('env', '--data', instance.data), { HSMLAB_URL: '', HSMLAB_DATA: instance.data })
    const script = 'console.log(process.env.HSMLAB_URL, process.env.HSMLAB_API_TOKEN === process.argv[1])'
    const result = await far.hsmlab('run', '--empty', '--', NODE, '-e', script, variables['HSMLAB_API_TOKEN'] ?? '')
    t.is(result.stdout.toString(), 'undefined false\n', result.text)
  },
)

test.serial('each invalid variable is refused with its cause, and without printing the token', async (t) => {
  const other = createServer((_, response) => response.writeHead(200, { 'hsmlab-version': '9.1.0' }).end())
  await once(other.listen(0, '127.0.0.1'), 'listening')
  t.teardown(() => other.close())
  const mistakes: ReadonlyArray<readonly [Variables, number, RegExp]> = [
    [{ HSMLAB_API_TOKEN: '' }, 1, /needs its token in HSMLAB_API_TOKEN/],
    [{ HSMLAB_API_TOKEN: 'b'.repeat(32) }, 1, /has another token/],
    [{ HSMLAB_CA: '' }, 1, /not from a CA that is trusted here/],
    [{ HSMLAB_CA: join(instance.data, 'customerCA.crt') }, 1, /not from a CA that is trusted here/],
    [{ HSMLAB_CA: `sha256:${'0'.repeat(64)}` }, 1, /not from the CA that HSMLAB_CA pins/],
    [{ HSMLAB_CA: 'missing.crt' }, 1, /HSMLAB_CA: Cannot read missing\.crt/],
    [{ HSMLAB_URL: 'localhost:4581' }, 1, /HSMLAB_URL must be/],
    [{ HSMLAB_URL: instance.ready.endpoint }, 1, /is not hsmlab's console/],
    [{ HSMLAB_URL: `https://127.0.0.1:${(other.address() as AddressInfo).port}` }, 1, /does not speak TLS/],
    [{ HSMLAB_URL: `http://127.0.0.1:${(other.address() as AddressInfo).port}` }, 1, /has version 9\.1\.0/],
    [{ HSMLAB_URL: `http://127.0.0.1:${await freePort()}`, HSMLAB_DATA: instance.data }, 3, /nobody listens there/],
  ]
  for (const [wrong, exit, why] of mistakes) {
    const { status, text } = await far.with(wrong).hsmlab('replay')
    t.regex(text, why)
    t.is(status, exit, text)
    t.false(text.includes(variables['HSMLAB_API_TOKEN'] ?? ''))
  }
})

test.serial('curl trusts the port with the CA that it serves', async (t) => {
  const curl = (...args: ReadonlyArray<string>) => run(toolOf(t, 'curl'), ['--silent', '--noproxy', '*', ...args])
  if (requireTool(t, 'curl') === undefined) return
  t.is((await curl('--cacert', caFile, `${url}/ca.crt`)).text, await readFile(caFile, 'utf8'))
  const token = variables['HSMLAB_API_TOKEN'] ?? ''
  t.regex((await curl('--cacert', caFile, '--oauth2-bearer', token, `${url}/v1/clock`)).text, /"nowMicros"/)
})

test.serial('the lock of a restore lasts as long as its remote connection', async (t) => {
  const remote = { url, token: variables['HSMLAB_API_TOKEN'], ca: caFile, version: packageVersion() }
  const lock = () => withControl(remote, (control) => control.call('lockRestore', {}))
  const meanwhile = await withControl(remote, async (control) => {
    t.like(await control.call('lockRestore', {}), { _tag: 'Right' })
    return lock()
  })
  t.like(meanwhile, { left: { code: 'RestoreRunning' } })
  await until(lock, ({ _tag }) => _tag === 'Right')
})

test.serial('the console works over https under a non-loopback host name', async (t) => {
  const chromium = requireTool(t, 'chromium')
  if (chromium === undefined) return
  const flags = ['--host-resolver-rules=MAP lab.test 127.0.0.1', '--no-proxy-server', '--ignore-certificate-errors']
  const address = `${url.replace('127.0.0.1', 'lab.test')}/#token=${variables['HSMLAB_API_TOKEN']}`
  const { page, errors } = await openPage(await openBrowser(t, chromium, ...flags), address)
  await page.getByRole('navigation', { name: 'Views' }).getByRole('link', { name: 'Keys', exact: true }).click()
  await page.getByText('invoices').first().waitFor()
  t.deepEqual(errors, [])
})

test.serial('commands that follow changes print each change, and fail when the instance is killed', async (t) => {
  const [watch, tail] = [far.follow('status', '--watch'), far.follow('audit', 'tail', '--lines', '1')]
  await Promise.all([watch.shows(/All HSMs hold the same keys/), tail.shows(/Opcode/)])
  await far.hsmlab('chaos', 'kill-az', 'us-east-1b')
  await watch.shows(/zone killed/)
  await instance.kill()
  for (const [status, errors] of await Promise.all([watch.ended, tail.ended])) {
    t.regex(errors, /The connection to hsmlab at \S+ is lost/)
    t.is(status, 1)
  }
})
