import { once } from 'node:events'
import { existsSync, watch } from 'node:fs'
import { mkdir, readdir, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import { NODE } from '@hsmlab/ports/programs'
import { type Arguments, bin, type Home, makeHome, startInstance, up } from '../support/instance.ts'
import { overNats, startOverNats } from '../support/nats.ts'
import { followText, sectionOf } from '../support/page.ts'
import { read } from '../support/repository.ts'
import { killGroup, launch } from '../support/run.ts'
import { smallDisk } from '../support/small-disk.ts'
import { findTool, hasTools } from '../support/tools.ts'

process.env['HSMLAB_NATS_SERVER'] = findTool('nats-server') ?? ''

/** The names in a data folder, except those that a failed start may leave. */
const leftIn = async (folder: string): Promise<ReadonlyArray<string>> =>
  (await readdir(folder)).filter((name) => !['.gitignore', '.hsmlab-folder', 'hsmlab.log', 'log'].includes(name))

const savedState = async (t: ExecutionContext, instance: Home): Promise<string> => {
  t.is((await instance.hsmlab('save', 'state')).status, 0)
  return instance.file('state')
}

test.serial('the guide restores a deleted key, and then the whole instance', async (t) => {
  const instance = await startInstance(t, { permanent: true })
  for (const folder of [instance.data, 'page-backups/copy']) t.teardown(() => instance.hsmlab('down', '--data', folder))
  const sections = [
    sectionOf(read('docs/operate/README.md'), 'Restore a deleted key'),
    sectionOf(read('docs/operate/backups.md'), 'Replace the cluster'),
    sectionOf(read('docs/operate/backups.md'), "Use AWS's own calls"),
    sectionOf(read('docs/operate/README.md'), 'Save and restore an instance'),
  ]
  t.false(sections.includes(''))
  await followText(t, { ...instance, data: instance.folder }, 'backups', sections.join('\n'), {
    tools: ['aws', 'openssl', 'pkcs11-tool'],
    preparation: 'echo "port: 0" >hsmlab.yaml',
    checks: `$ pkcs11-tool --module "$HSMLAB_PKCS11_MODULE" -l -p user1:password1 --sign --id 01 -m ECDSA-SHA256 -f openssl -i message -o again.sig
$ openssl dgst -sha256 -verify release.pem -signature again.sig message
Verified OK`,
  })
})

test.serial('each failed restore beside a running instance can be repeated, and hints act on the copy', async (t) => {
  const original = await startOverNats(t)
  if (original === undefined) return
  const copy = original.file('my copy')
  t.teardown(() => original.hsmlab('down', '--data', copy))
  const from = ['up', '--from', await savedState(t, original)]
  const anyPort = ['--port', '0']
  t.regex((await original.hsmlab(...from, ...anyPort)).text, /beside it, use --data NEW_FOLDER --port 0\.\n$/)
  await mkdir(copy)
  await writeFile(join(copy, 'notes.txt'), '')
  const port = ['--port', new URL(original.ready.endpoint).port]
  for (const [args, cause] of [
    [port, /in use/],
    [['--detach', '--console-port', new URL(original.ready.console).port], /console is in use/],
    [['--mode', 'NON_FIPS'], /cannot change its mode/],
    [['--detach', '--nats', 'local', ...port], /in use/],
    [['--detach', ...overNats(original.server)], /Another instance uses this NATS account/],
  ] as const) {
    const ports = args.some((arg) => arg === '--port') ? [] : anyPort
    const { status, text } = await original.hsmlab(...from, '--data', copy, ...args, ...ports)
    t.is(status, 1, text)
    t.regex(text, cause)
    t.deepEqual(await leftIn(copy), ['notes.txt'], text)
  }
  await followText(
    t,
    { ...original, data: original.folder },
    'hints',
    `\`\`\`console
$ hsmlab up --detach --from ../state --port 0 --data '../my copy'
  hsmlab status --data '…/my copy' …
$ hsmlab chaos kill-az us-east-1a --data '../my copy'
… hsmlab chaos heal us-east-1a --data '…/my copy'
$ until hint=$(hsmlab status --data '../my copy' | grep -m1 '^ *hsmlab chaos heal'); do sleep 1; done; eval "$hint"
$ hsmlab chaos list --data '../my copy'
There are no active faults.
$ hsmlab audit verify
\`\`\``,
    {},
  )
})

/** Starts `hsmlab up`, calls `act` as soon as `name` appears in the folder, and waits for the exit. */
const upUntil = async (
  t: ExecutionContext,
  folder: string,
  args: Arguments,
  name: string,
  act: (pid: number) => unknown,
) => {
  await mkdir(folder)
  const child = launch(NODE, [bin('hsmlab'), 'up', '--port', '0', '--data', folder, ...args])
  t.teardown(() => killGroup(child))
  const watcher = watch(folder, () => {
    if (child.pid === undefined || !existsSync(join(folder, name))) return
    watcher.close()
    act(child.pid)
  })
  let errors = ''
  child.stderr.on('data', (chunk: Buffer) => (errors += chunk.toString()))
  await once(child, 'close').finally(() => watcher.close())
  return errors
}

test.serial('Ctrl-C and a full disk undo a restore, and a killed restore can be continued', async (t) => {
  if (!hasTools(t, 'nats-server')) return
  const from = ['--from', await savedState(t, await startInstance(t))]
  for (const [name, ...args] of [
    ['restore.draft'],
    ['keys'],
    ['keys', '--detach'],
    ['services', '--nats', 'local'],
  ] as const) {
    const { data, hsmlab } = await makeHome(t)
    t.teardown(() => hsmlab('down'))
    t.regex(await upUntil(t, data, [...from, ...args], name, (pid) => process.kill(-pid, 'SIGINT')), /interrupted/)
    t.deepEqual(await leftIn(data), [], [name, ...args].join(' '))
  }
  for (const name of ['restore.draft', 'keys']) {
    const home = await makeHome(t)
    await upUntil(t, home.data, from, name, (pid) => process.kill(pid, 'SIGKILL'))
    const next = await up(t, home, ...(existsSync(join(home.data, 'restore.draft/complete')) ? [] : from))
    t.is((await home.hsmlab('audit', 'verify')).status, 0)
    t.false(existsSync(join(home.data, 'restore.draft')))
    await next.stop()
  }
  const disk = await smallDisk(t, (await makeHome(t)).file('small'), 16)
  if (disk === undefined) return
  const data = join(disk.path, 'data')
  t.regex(await upUntil(t, data, from, 'keys', disk.fill), /ENOSPC|is full|No space/)
  t.deepEqual(await leftIn(data), [])
})
