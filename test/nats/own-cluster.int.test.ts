import { readdir, readFile, stat, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import { type NatsServer, natsOperator, startNatsServer } from '@hsmlab/adapter-nats/testing'
import { createCa, issueServerCertificate } from '@hsmlab/adapter-node'
import { makeKey, succeeds } from '../support/cluster.ts'
import { auditIsComplete } from '../support/nats-services.ts'
import { servicesOf } from '../support/processes.ts'
import { type Home, makeHome, up } from '../support/instance.ts'
import { read } from '../support/repository.ts'
import { requireTool } from '../support/tools.ts'

const PASSWORD = 'canary-password'

/** A server that asks for a client certificate, and serves its monitoring page by https. The files are in the home's folder. */
const startSecureServer = async (
  t: ExecutionContext,
  { file }: Home,
  users: string,
): Promise<NatsServer | undefined> => {
  const binary = requireTool(t, 'nats-server')
  if (binary === undefined) return undefined
  const nowMicros = Date.now() * 1000
  const ca = createCa('NATS CA', nowMicros)
  await writeFile(file('ca.crt'), ca.certificate)
  for (const name of ['server', 'client']) {
    const { certificate, privateKey } = issueServerCertificate(ca, ['127.0.0.1'], nowMicros)
    await writeFile(file(`${name}.crt`), certificate)
    await writeFile(file(`${name}.key`), privateKey)
  }
  const tls = `tls { cert_file: "${file('server.crt')}", key_file: "${file('server.key')}", ca_file: "${file('ca.crt')}", verify: true, timeout: 30 }`
  const server = await startNatsServer({ binary, configuration: `${tls}\n${users}`, isMonitorSecure: true })
  t.teardown(server.stop)
  return server
}

/** The files that contain `secret`, and are logs or are readable by other users. */
const filesThatShow = async (folder: string, secret: string): Promise<ReadonlyArray<string>> => {
  const found: string[] = []
  for (const name of await readdir(folder, { recursive: true })) {
    const facts = await stat(join(folder, name)).catch(() => undefined)
    if (facts?.isFile() !== true || ((facts.mode & 0o077) === 0 && !/\.(log|err)$/.test(name))) continue
    if ((await readFile(join(folder, name), 'latin1').catch(() => '')).includes(secret)) found.push(name)
  }
  return found
}

test.serial(
  'hsmlab.yaml starts over TLS as a user with the documented permissions, and the password stays hidden',
  async (t) => {
    const home = await makeHome(t)
    const [permissions] = /^permissions \{.*?^\}/ms.exec(read('docs/operate/nats.md')) ?? []
    const users = `authorization { timeout: 30, users: [{ user: me, password: "${PASSWORD}", ${permissions ?? 'missing'} }] }`
    const server = await startSecureServer(t, home, users)
    if (server === undefined) return
    const address = (password: string): string => server.url.replace('nats://', `tls://me:${password}@`)
    const settings = [
      `nats: ${address(PASSWORD)}`,
      `nats-monitor: ${server.monitor}`,
      'nats-tlsca: ca.crt',
      'nats-tlscert: client.crt',
      'nats-tlskey: client.key',
    ]
    await writeFile(home.file('hsmlab.yaml'), settings.join('\n'))
    const start = ['up', '--detach', '--port', '0', '--console-port', '0']

    const refused = await home.hsmlab(...start, '--nats', address('canary-wrong'))
    t.is(refused.status, 1)
    t.regex(refused.text, /refuses the user me or its password/)
    t.notRegex(refused.text, /canary/)

    t.teardown(async () => void (await home.hsmlab('down')))
    const started = await home.hsmlab(...start)
    t.is(started.status, 0, started.text)
    await makeKey(t, home, 'over TLS')
    await succeeds(t, home, 'chaos', 'lose-feed')
    await succeeds(t, home, 'audit', 'verify')
    const { pid } = JSON.parse(await readFile(join(home.data, 'instance.json'), 'utf8')) as Readonly<{ pid: number }>
    const pids = [pid, ...(await servicesOf(pid)).values()]
    t.true(pids.length > 1)
    const commandLines = await Promise.all(pids.map((each) => readFile(`/proc/${each}/cmdline`, 'utf8')))
    t.notRegex([started.text, JSON.stringify(await home.status()), ...commandLines].join('\n'), /canary/)
    t.deepEqual(await filesThatShow(home.data, PASSWORD), [])
    t.deepEqual(await filesThatShow(home.data, 'Permissions Violation'), [])
  },
)

test.serial(
  'hsmlab starts with a .creds file on servers without a monitoring page, if the user asserts that they sync',
  async (t) => {
    const home = await makeHome(t)
    const { configuration, creds } = natsOperator()
    const server = await startSecureServer(t, home, configuration)
    if (server === undefined) return
    await writeFile(home.file('old.creds'), creds(1_000_000_000))
    await writeFile(home.file('user.creds'), creds())
    const tls = [
      '--nats-tlsca',
      home.file('ca.crt'),
      '--nats-tlscert',
      home.file('client.crt'),
      '--nats-tlskey',
      home.file('client.key'),
    ]
    const args = (name: string) => [
      '--nats',
      server.url,
      ...tls,
      '--nats-assume-synced',
      '--nats-creds',
      home.file(name),
    ]
    t.regex((await home.hsmlab('up', '--port', '0', ...args('old.creds'))).text, /JWT, which expired at 2001/)
    const running = await up(t, home, ...args('user.creds'))
    await makeKey(t, home, 'with a JWT')
    await auditIsComplete(t, { ...home, ...running })
  },
)
