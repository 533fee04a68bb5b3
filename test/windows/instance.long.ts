import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import test from 'ava'
import { execute, NODE } from '@hsmlab/ports/programs'
import { closeWine } from '@hsmlab/ports/wine'
import { agreement, makeKey, succeeds } from '../support/cluster.ts'
import { auditIsComplete, labelsOf, replayGivesTheLiveState } from '../support/nats-services.ts'
import { overNats, startNats } from '../support/nats.ts'
import { type Ready, USER1 } from '../support/instance.ts'
import { root } from '../support/repository.ts'
import { run } from '../support/run.ts'
import { smallDisk } from '../support/small-disk.ts'
import { requireTool } from '../support/tools.ts'
import { until } from '../support/until.ts'
import { ANY_PORTS } from '../support/windows.ts'
import { homeOnWindows } from './home.ts'

/** hsmlab on Node for Windows, under Wine. */

test.after.always(closeWine)

const WITH_SDK = `const { KMSClient, EncryptCommand, DecryptCommand } = require('@aws-sdk/client-kms')
const { S3Client, CreateBucketCommand, PutObjectCommand, GetObjectCommand } = require('@aws-sdk/client-s3')
const endpoint = new URL(process.env.AWS_ENDPOINT_URL).origin
const [kms, s3] = [new KMSClient({ endpoint }), new S3Client({ endpoint, forcePathStyle: true })]
const main = async () => {
  const { CiphertextBlob } = await kms.send(new EncryptCommand({ KeyId: 'alias/hsmlab', Plaintext: Buffer.from('plain') }))
  const { Plaintext } = await kms.send(new DecryptCommand({ CiphertextBlob }))
  const object = { Bucket: 'windows', Key: 'CON:a\\\\b?' }
  await s3.send(new CreateBucketCommand({ Bucket: 'windows' }))
  await s3.send(new PutObjectCommand({ ...object, Body: 'x'.repeat(1 << 20), ServerSideEncryption: 'aws:kms', SSEKMSKeyId: 'alias/hsmlab' }))
  const { Body } = await s3.send(new GetObjectCommand(object))
  console.log(process.platform, Buffer.from(Plaintext).toString(), (await Body.transformToString()).length)
}
main()`

test('the SDK and cloudhsm-cli work during a zone outage, and audit and replay are intact afterwards', async (t) => {
  const home = await homeOnWindows(t)
  if (home === undefined) return
  const { pkcs11Socket, console: address } = await home.up()
  t.regex(pkcs11Socket, /^\\\\\.\\pipe\\hsmlab-[\da-f]{16}-pkcs11\.sock$/)
  await succeeds(t, home, 'chaos', 'kill-az', 'us-east-1a')
  await makeKey(t, home, 'away')
  const env = await home.windows.json('env')
  t.is(env['P11_KIT_SERVER_ADDRESS'], undefined)
  const { text } = await home.windows.node(['--no-warnings', '-e', WITH_SDK], { cwd: root, env })
  t.is(text, `win32 plain ${1 << 20}\n`)
  await succeeds(t, home, 'chaos', 'heal')
  await agreement(home, 3)
  await auditIsComplete(t, home)
  await replayGivesTheLiveState(t, home)
  t.regex((await home.hsmlab('audit', 'key', 'away')).text, /user1 .* generated/)
  await succeeds(t, home, 'audit', 'key', 'alias/hsmlab', '--bundle', 'story')
  await succeeds(t, home, 'audit', 'check', 'story')
  t.regex((await home.hsmlab('audit', 'findings')).text, /\d+ findings: /)
  t.is((await home.hsmlab('open', '--print')).text.trim(), new URL(`#token=${env['HSMLAB_API_TOKEN']}`, address).href)
  const [, script = 'none'] = /<script[^>]* src="([^"]+)"/.exec(await (await fetch(address ?? '')).text()) ?? []
  t.regex((await fetch(new URL(script, address))).headers.get('content-type') ?? '', /javascript/)
  const headers = { authorization: `Bearer ${env['HSMLAB_API_TOKEN']}` }
  t.regex(await (await fetch(new URL('/v1/status', address), { headers })).text(), /"ACTIVE"/)
  t.regex((await home.hsmlab('down')).text, /^Stopped/)
  t.is((await home.hsmlab('status')).status, 3)
  await succeeds(t, home, 'reset', '--yes')
  t.false(existsSync(join(home.data, 'keys')))
})

test('Ctrl-C stops hsmlab cleanly, and a second start is rejected while it runs', async (t) => {
  const home = await homeOnWindows(t)
  if (home === undefined || requireTool(t, 'x86_64-w64-mingw32-gcc') === undefined) return
  const { wine, nodePath, script, folder } = home.windows
  // The banner suggests pkcs11-tool only if it finds the program and the module.
  await execute(NODE, [join(root, 'packages/pkcs11-module/build.mjs'), '--ready-made', 'win32-x64'])
  writeFileSync(join(folder, 'pkcs11-tool.exe'), '')
  const instance = wine.start(nodePath, [script('hsmlab'), 'up', ...ANY_PORTS], { cwd: folder })
  const { text } = await until(
    async () => instance.printed(),
    ({ stdout }) => stdout.includes('replay --verify'),
  )
  t.regex(text, /^ +hsmlab env( --data '.+')? \| Invoke-Expression /m)
  t.true(text.includes('pkcs11-tool --module "$env:HSMLAB_PKCS11_MODULE"'), text)
  t.regex((await home.hsmlab('up', ...ANY_PORTS)).text, /is held by process \d+\. Stop it with: hsmlab down/)
  instance.kill('SIGINT')
  t.is((await instance.ended).status, 0)
  t.false(existsSync(join(home.data, 'instance.json')))
})

test('after a kill, hsmlab restarts with all keys, even if another process has its process id', async (t) => {
  const home = await homeOnWindows(t)
  if (home === undefined) return
  await home.up()
  await makeKey(t, home, 'kept')
  await home.kill()
  t.regex((await home.hsmlab('status')).text, /hsmlab is not running/)
  const other = home.windows.wine.start(home.windows.nodePath, [
    '-e',
    'console.log(process.pid); setInterval(() => {}, 1000)',
  ])
  t.teardown(() => other.kill('SIGKILL'))
  const { stdout: pid } = await until(
    async () => other.printed(),
    ({ stdout }) => stdout.endsWith('\n'),
  )
  const pidFile = join(home.data, 'pid')
  writeFileSync(pidFile, readFileSync(pidFile, 'utf8').replace(/^\d+\n/, pid))
  await home.up()
  t.deepEqual(await labelsOf(home), ['kept'])
  await replayGivesTheLiveState(t, home)
})

/**
 * Opens each pipe read-only, which Windows allows any user to do. After an authorized caller is served, prints the number of bytes
 * received.
 */
const READ_ONLY = `const pipes = process.argv.slice(2).map((path) => fs.openSync(path, 'r'))
let bytes = 0
for (const fd of pipes) new net.Socket({ fd, readable: true, writable: false }).on('data', (chunk) => (bytes += chunk.length))
child_process.execFile(process.execPath, [process.argv[1], 'status'], (error) => {
  console.log(error, bytes)
  process.exit()
})`

test('a client with read-only access to a pipe receives no data', async (t) => {
  const home = await homeOnWindows(t)
  if (home === undefined) return
  const { controlSocket, clientSocket, pkcs11Socket } = await home.up()
  const { node, script } = home.windows
  const { text } = await node(['-e', READ_ONLY, script('hsmlab'), controlSocket, clientSocket, pkcs11Socket])
  t.is(text, 'null 0\n')
})

test('a full disk is reported, and hsmlab starts with all keys once space is freed', async (t) => {
  const home = await homeOnWindows(t)
  const disk = home && (await smallDisk(t, home.data, 32))
  if (home === undefined || disk === undefined) return
  await home.windows.wine.restart()
  await home.up()
  await makeKey(t, home, 'before')
  await disk.fill()
  const refused = await home.cloudhsmCli(
    USER1,
    'key',
    'generate-symmetric',
    'aes',
    '--label',
    'full',
    '--key-length-bytes',
    '32',
  )
  t.is(refused.status, 1, refused.text)
  await home.kill()
  t.regex((await home.hsmlab('up', '--detach', ...ANY_PORTS)).text, /the disk is full/)
  await disk.clear()
  await home.up()
  await makeKey(t, home, 'after')
  t.deepEqual((await labelsOf(home)).toSorted(), ['after', 'before'])
  await succeeds(t, home, 'down')
})

test('in multi-process mode over NATS, a zone is paused and killed, and all processes stop cleanly', async (t) => {
  const server = await startNats(t)
  const home = server && (await homeOnWindows(t))
  if (server === undefined || home === undefined) return
  await home.up(...overNats(server))
  for (const fault of ['pause-az', 'kill-az']) {
    await succeeds(t, home, 'chaos', fault, 'us-east-1b')
    await makeKey(t, home, fault)
    await succeeds(t, home, 'chaos', 'heal')
    await agreement(home, 3)
  }
  await replayGivesTheLiveState(t, home)
  await succeeds(t, home, 'down')
  t.notRegex((await home.windows.wine.run('tasklist', [])).text, /node\.exe/)
})

test('Linux-only features report that they need Linux and suggest an alternative', async (t) => {
  const aws = requireTool(t, 'aws')
  const home = aws && (await homeOnWindows(t))
  if (aws === undefined || home === undefined) return
  const way =
    /needs Linux, and this is Windows\. Run hsmlab in WSL 2, or in Docker: docs\/operate\/systems\.md#what-needs-linux/
  t.regex((await home.hsmlab('bench')).text, way)
  t.regex((await home.hsmlab('up', '--share', 'shared')).text, /no socket files to share.*--listen/)
  const { endpoint }: Ready = await home.up()
  const env = {
    PATH: process.env['PATH'],
    AWS_ACCESS_KEY_ID: '000000000000',
    AWS_SECRET_ACCESS_KEY: 'any',
    AWS_DEFAULT_REGION: 'us-east-1',
  }
  const login = '--master-username owner --master-user-password Pass-word-1'
  for (const line of [
    `rds create-db-instance --db-instance-identifier shop --engine postgres --db-instance-class db.t4g.micro --allocated-storage 20 ${login}`,
    `redshift create-cluster --cluster-identifier shop --node-type ra3.xlplus --cluster-type single-node ${login}`,
  ]) {
    t.regex((await run(aws, ['--endpoint-url', endpoint, ...line.split(' ')], { env })).text, way)
  }
})
