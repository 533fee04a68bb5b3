import { existsSync } from 'node:fs'
import { cp, readFile, symlink, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import test from 'ava'
import { ownProgram, SH } from '@hsmlab/ports/programs'
import { bin, makeHome, PIN, startInstance } from '../support/instance.ts'
import { root } from '../support/repository.ts'
import { run } from '../support/run.ts'
import { hasTools, optionalTool, toolOf } from '../support/tools.ts'

/** An installed client, as the Dockerfile or the entrypoint of an image configures it. */

const PKCS11_TOOL = `pkcs11-tool --module client/lib/libcloudhsm_pkcs11.so --login --pin ${PIN}`
const CLIENTS = {
  pkcs11: `${PKCS11_TOOL} --list-objects`,
  cli: 'client/bin/cloudhsm-cli user list',
  jce: 'HSM_USER=user1 HSM_PASSWORD=password1 java -XX:TieredStopAtLevel=1 -cp ".:client/java/*" SignOnce',
}

test.serial('each client of a configured installation needs its own address and the CA', async (t) => {
  if (!hasTools(t, 'pkcs11-tool', 'javac', 'cloudhsm-jce.jar')) return
  const { hsmlab, file, folder, env } = await startInstance(t, { permanent: true })
  await hsmlab('install-client', '--prefix', file('client'))
  const outcomeOf = async (line: string): Promise<string> => {
    const { status, text } = await run(SH, ['-c', line], { env, cwd: folder })
    return status === 0 ? 'works' : (/AWS rule ([a-z-]+)/.exec(text)?.[1] ?? text)
  }
  const clusterId = /cluster-\w{11}/.exec((await hsmlab('status')).text)?.[0]
  const configure = (tool: string): string => `client/bin/configure-${tool} --cluster-id ${clusterId}`
  const generate = `${PKCS11_TOOL} --keypairgen --key-type EC:prime256v1 --usage-sign --private --label ec`
  for (const [step, expected] of [
    [`${generate} && javac -cp 'client/java/*' -d . ${join(root, 'test/install/SignOnce.java')}`, 'works works works'],
    ['client/bin/configure-pkcs11 --disable-key-availability-check', 'client-address client-address client-address'],
    [configure('cli'), 'client-address cluster-ca client-address'],
    [`cp "$HSMLAB_DATA/customerCA.crt" client/etc && ${configure('jce')}`, 'client-address works works'],
    [configure('pkcs11'), 'works works works'],
  ] as const) {
    t.is(await outcomeOf(step), 'works')
    t.is((await Promise.all(Object.values(CLIENTS).map(outcomeOf))).join(' '), expected, step)
  }
})

test.serial('an allowed rule gives a warning in the profile, and the other rules still refuse', async (t) => {
  if (!hasTools(t, 'pkcs11-tool')) return
  const { hsmlab, file, folder } = await makeHome(t)
  await hsmlab('install-client', '--prefix', file('client'))
  const script = `cd "$0"; cp "$HSMLAB_DATA/customerCA.crt" client/etc; client/bin/configure-cli --log-level warn
    ${CLIENTS.pkcs11} --show-info && echo admitted; ${PKCS11_TOOL} --keygen --key-type AES:32; ${bin('hsmlab')} status`
  const { text } = await hsmlab(
    'run',
    '--strict',
    '--allow-rule',
    'client-address',
    '--profile',
    '--',
    'sh',
    '-c',
    script,
    folder,
  )
  for (const expected of [
    /^admitted$/m,
    /Manufacturer +CloudHSM\nLibrary +hsmlab/,
    /AWS rule non-/,
    /strict except client-address/,
    /had no HSM address/,
  ])
    t.regex(text, expected)
  t.regex((await hsmlab('up', '--allow-rule', 'client-adress')).text, /Did you mean client-address\?/)
})

test.serial(
  'the commands of --with-node need only a shell, and warn of another processor; an update keeps Node',
  async (t) => {
    if (optionalTool(t, 'root') === undefined || !hasTools(t, 'busybox', 'unshare', 'oldest node')) return
    const { file, folder } = await makeHome(t)
    const install = (...args: ReadonlyArray<string>) =>
      run(toolOf(t, 'oldest node'), [bin('hsmlab'), 'install-client', '--prefix', file('root/a client'), ...args], {
        cwd: folder,
      })
    t.like(await install('--with-node'), { status: 0 })
    t.regex((await install()).text, /^Nothing to change: .*, with Node/)
    t.regex(await readFile(file('root/a client/doc/node/LICENSE'), 'utf8'), /Node\.js/)
    await cp(toolOf(t, 'busybox'), file('root/bin/sh'))
    await symlink('sh', file('root/bin/readlink'))
    await symlink('/a client/bin/configure-jce', file('root/bin/configure'))
    const env = { PATH: '/bin', NODE_OPTIONS: '--require ./of-the-application.js' }
    const { text } = await run(toolOf(t, 'unshare'), ['--net', '--root', file('root'), 'configure', '-a', 'hsm'], {
      env,
    })
    t.is(text.trim(), 'Wrote /a client/etc/cloudhsm-jce.cfg')
    await writeFile(file('uname'), '#!/bin/sh\necho s390x\n', { mode: 0o755 })
    const version = (PATH?: string) =>
      run(ownProgram(file('root/a client/bin/configure-pkcs11')), ['--version'], { env: { PATH } })
    t.like(await version(process.env['PATH']), { status: 0, stderr: '' })
    const emulated = await version(folder)
    t.regex(emulated.stderr, /processor is s390x, but .* built for (x86_64.*linux\/amd64|aarch64.*linux\/arm64)/)
    t.is(emulated.status, 0)
    await install('--remove')
    t.false(existsSync(file('root/a client/lib')))
  },
)

test.serial('--with-node installs nothing if Node has no licence', async (t) => {
  const { file } = await makeHome(t)
  await cp(process.execPath, file('bin/node'))
  const args = [bin('hsmlab'), 'install-client', '--prefix', file('client'), '--with-node']
  const { status, text } = await run(ownProgram(file('bin/node')), args)
  t.regex(text, /Nothing was installed\. .*nodejs\.org|Only a Node for Linux/)
  t.deepEqual([status, existsSync(file('client'))], [1, false])
})
