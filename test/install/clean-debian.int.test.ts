import { once } from 'node:events'
import { constants } from 'node:fs'
import { copyFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import test from 'ava'
import { wiredHosts } from '../support/own-network.ts'
import { until } from '../support/until.ts'
import { PIN, startInstance, USER1, type Arguments } from '../support/instance.ts'
import { killGroup, launch, run } from '../support/run.ts'
import { inTrixie, requireTool } from '../support/tools.ts'
import { makeFolder } from './installed.ts'

/** A typical CloudHSM settings file that points to hsmlab's address. */
const settingsFor = (tool: 'cli' | 'pkcs11', address: string): string =>
  JSON.stringify({
    clusters: [
      {
        type: 'hsm1',
        cluster: {
          hsm_ca_file: '/opt/cloudhsm/etc/customerCA.crt',
          servers: [{ hostname: address, port: 2223, enable: true }],
          options: { disable_key_availability_check: false },
        },
      },
    ],
    logging: {
      log_type: 'file',
      log_file: `/opt/cloudhsm/run/cloudhsm-${tool}.log`,
      log_level: 'info',
      log_interval: 'daily',
    },
  })

/** Mounts the installed client at `/opt` for a single command. */
const IN_OPT =
  'mount -t tmpfs none /opt && mkdir /opt/cloudhsm && mount --bind /mnt/cloudhsm /opt/cloudhsm && exec "$@"'

const KEY = `pkcs11:token=hsm1;object=server;type=private?pin-value=${PIN}`
const PROVIDERS = `openssl_conf = openssl_init
[openssl_init]
providers = providers
[providers]
default = default_provider
pkcs11 = pkcs11_provider
[default_provider]
activate = 1
[pkcs11_provider]
pkcs11-module-quirks = no-session-callbacks
activate = 1
`

/** Connects repeatedly to a server on port 4433, and prints a line for each handshake. Each handshake needs a signature by the server. */
const SHAKE_HANDS = `
  const { connect } = require('node:tls')
  const shake = () => {
    const socket = connect({ port: 4433, host: '127.0.0.1', rejectUnauthorized: false })
    socket.once('secureConnect', () => { console.log('signed'); socket.end() })
    socket.once('error', ({ message }) => console.log(message))
    socket.once('close', () => setImmediate(shake))
  }
  shake()`

test('a TLS server on a clean Debian with only the installed client and Node keeps signing when a zone is lost', async (t) => {
  const debian = requireTool(t, 'trixie')
  const busybox = requireTool(t, 'busybox')
  if (debian === undefined || busybox === undefined) return
  const [host, client] = await wiredHosts(t, busybox)
  const instance = await startInstance(t, { permanent: true, enter: host.enter, args: ['--listen', host.address] })
  const folder = await makeFolder(t)
  const prefix = join(folder, 'cloudhsm')
  t.is((await instance.hsmlab('install-client', '--prefix', prefix)).status, 0)
  for (const tool of ['cli', 'pkcs11'] as const) {
    await writeFile(join(prefix, `etc/cloudhsm-${tool}.cfg`), settingsFor(tool, host.address))
  }
  await copyFile(join(instance.data, 'customerCA.crt'), join(prefix, 'etc/customerCA.crt'))
  await writeFile(join(folder, 'providers.cnf'), PROVIDERS)
  await copyFile(process.execPath, join(folder, 'node'), constants.COPYFILE_FICLONE)

  const module = '/opt/cloudhsm/lib/libcloudhsm_pkcs11.so'
  const env = {
    PATH: '/mnt:/usr/sbin:/usr/bin:/sbin:/bin',
    CLOUDHSM_ROLE: USER1.role,
    CLOUDHSM_PIN: USER1.pin,
    PKCS11_PROVIDER_MODULE: module,
    OPENSSL_CONF: '/mnt/providers.cnf',
  }
  const typed = (args: Arguments) => client.enter(...inTrixie(debian, folder, ['sh', '-c', IN_OPT, 'sh', ...args]))
  const type = async (...args: Arguments): Promise<string> => {
    const { status, text } = await run(...typed(args), { env })
    t.is(status, 0, `${args.join(' ')}\n${text}`)
    return text
  }
  const start = (...args: Arguments) => {
    const child = launch(...typed(args), { env })
    t.teardown(() => killGroup(child))
    return child
  }

  const pair = ['--keypairgen', '--private', '--key-type', 'EC:prime256v1', '--label', 'server', '--id', '01']
  await type('pkcs11-tool', '--module', module, '--login', '--pin', PIN, ...pair)
  const certificate = ['-x509', '-subj', '/CN=server', '-key', KEY, '-out', '/mnt/server.crt']
  await type('openssl', 'req', ...certificate)
  const server = start('openssl', 's_server', '-accept', '4433', '-cert', '/mnt/server.crt', '-key', KEY)
  server.stderr.resume()
  await once(server.stdout, 'data')
  server.stdout.resume()

  const handshakes = start('node', '-e', SHAKE_HANDS)
  let printed = ''
  handshakes.stdout.on('data', (chunk: Buffer) => (printed += chunk.toString()))
  const signsOn = async (): Promise<void> => {
    const before = printed.length
    await until(
      async () => printed.slice(before),
      (since) => since.split('\n').length > 50,
    )
    t.regex(
      printed,
      /^(signed\n)+(.*alert internal error.*\n+(signed\n)+)?\w*$/,
      'only the handshake on the lost HSM fails',
    )
  }
  await signsOn()
  t.is((await instance.hsmlab('chaos', 'kill-az', 'us-east-1a')).status, 0)
  await signsOn()
  t.regex(await type('/opt/cloudhsm/bin/cloudhsm-cli', 'key', 'list'), /"total_key_count": 2/)
})
