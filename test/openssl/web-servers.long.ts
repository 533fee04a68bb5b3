import { chmod, copyFile, readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { freePort } from '@hsmlab/adapter-nats/testing'
import test, { type ExecutionContext } from 'ava'
import { ownProgram, type Program } from '@hsmlab/ports/programs'
import { certifySite, makeReference, opensslIn, useKeys } from './keys.ts'
import { apacheSettings, haproxySettings, nginxSettings, providerSettings } from './settings.ts'
import { shakeHands, startServer, VERSIONS, visit } from './web-server.ts'
import { ownAddress } from '../support/network.ts'
import { until } from '../support/until.ts'
import { PIN, type Instance, startInstance } from '../support/instance.ts'
import { type CommandLine, run } from '../support/run.ts'
import { hasTools, requireTool } from '../support/tools.ts'

/** Tests each web server with the engine and with the provider, through reloads, HSM failures and restarts. */

type Library = 'engine' | 'provider'

/** `args` start the server, and `reload` is the signal that makes it read its settings again. */
type Server = Readonly<{ words: CommandLine; rsaPort: number; ecPort: number; reload: NodeJS.Signals }>
type Setup = (home: Instance, program: Program, library: Library) => Promise<Server>

const nginx: Setup = async ({ folder, file }, program, library) => {
  const port = await freePort()
  const lines = `${library === 'engine' ? 'ssl_engine cloudhsm;' : 'env OPENSSL_CONF;'}\nenv CLOUDHSM_PIN;`
  await writeFile(file('nginx.conf'), nginxSettings(folder, port, lines))
  const args: CommandLine = [program, '-p', folder, '-c', file('nginx.conf'), '-e', 'stderr']
  return { words: args, rsaPort: port, ecPort: port, reload: 'SIGHUP' }
}

const apache =
  (mpm: string): Setup =>
  async ({ folder, file }, program, library) => {
    const port = await freePort()
    const line = library === 'engine' ? 'SSLCryptoDevice cloudhsm' : ''
    await writeFile(file('httpd.conf'), apacheSettings(folder, port, line, mpm))
    return {
      words: [program, '-f', file('httpd.conf'), '-DFOREGROUND'],
      rsaPort: port,
      ecPort: port,
      reload: 'SIGUSR1',
    }
  }

const haproxy: Setup = async ({ folder, file }, program) => {
  for (const key of ['rsa', 'ec']) {
    const parts = await Promise.all([`${key}.crt`, `${key}.key`].map((name) => readFile(file(name))))
    await writeFile(file(`${key}.pem`), Buffer.concat(parts))
  }
  const [rsaPort, ecPort] = [await freePort(), await freePort()]
  await writeFile(file('haproxy.cfg'), haproxySettings(folder, rsaPort, ecPort, 'ssl-provider cloudhsm'))
  return { words: [program, '-W', '-f', file('haproxy.cfg'), '-db'], rsaPort, ecPort, reload: 'SIGUSR2' }
}

/** Installs and configures the client, and makes the keys and certificates. Resolves to the variables of a server. */
const prepare = async (t: ExecutionContext, home: Instance, address: string, library: Library) => {
  await chmod(home.folder, 0o711) // Workers are not root.
  const prefix = home.file('opt/cloudhsm')
  t.is((await home.hsmlab('install-client', '--prefix', prefix)).status, 0)
  await copyFile(join(home.data, 'customerCA.crt'), join(prefix, 'etc/customerCA.crt'))
  const tool = library === 'engine' ? 'configure-dyn' : 'configure-openssl-provider'
  t.is((await run(ownProgram(join(prefix, 'bin', tool)), ['-a', address])).status, 0)
  await writeFile(home.file('openssl.cnf'), providerSettings('[openssl_init]\nproviders = provider_sect'))
  const variables =
    library === 'engine'
      ? { OPENSSL_ENGINES: join(prefix, 'engines') }
      : { OPENSSL_MODULES: join(prefix, 'lib'), OPENSSL_CONF: home.file('openssl.cnf') }
  await makeReference(t, home, 'rsa', 'rsa')
  await makeReference(t, home, 'ec', 'ec')
  await useKeys(t, home, opensslIn(t, home, variables), ...(library === 'engine' ? ['-engine', 'cloudhsm'] : []))
  return { ...process.env, ...variables, CLOUDHSM_PIN: PIN }
}

/** The server generates an ephemeral EC key in addition to the key in the HSMs, unless the group is X25519. */
const checkHandshakes = async (t: ExecutionContext, { rsaPort, ecPort }: Server, ca: string): Promise<void> => {
  const signers = [
    [rsaPort, 'rsa_pss_rsae_sha256'],
    [ecPort, 'ecdsa_secp256r1_sha256'],
  ] as const
  for (const version of VERSIONS) {
    for (const [port, signature] of signers) {
      for (const groups of ['X25519:P-256', 'P-256']) {
        const { status, text } = await shakeHands(t, port, ca, `-${version}`, '-sigalgs', signature, '-groups', groups)
        t.is(status, 0, `${version} ${signature} ${groups}: ${text}`)
      }
    }
  }
}

/** Debian's HAProxy is built without engines. */
const CASES = [
  ['nginx', 'nginx', nginx, 'engine'],
  ['nginx', 'nginx', nginx, 'provider'],
  ['Apache with threads', 'apache2', apache('event'), 'engine'],
  ['Apache with threads', 'apache2', apache('event'), 'provider'],
  ['Apache without threads', 'apache2', apache('prefork'), 'engine'],
  ['HAProxy', 'haproxy', haproxy, 'provider'],
] as const

for (const [name, tool, setup, library] of CASES) {
  test(`${name} with the ${library} keeps serving after a reload, an HSM failure and an hsmlab restart`, async (t) => {
    const program = requireTool(t, tool)
    if (program === undefined || !hasTools(t, 'openssl', `libcloudhsm_openssl_${library}.so`)) return
    const address = ownAddress()
    // AWS's provider needs OpenSSL 3.2, and the servers of Debian 12 have 3.0.
    const args = ['--listen', address, ...(library === 'provider' ? ['--allow-rule', 'provider-openssl'] : [])]
    const home = await startInstance(t, { permanent: true, args })
    t.teardown(() => home.hsmlab('down'))
    const env = await prepare(t, home, address, library)
    const ca = await certifySite(home, opensslIn(t, home, {}))
    const server = await setup(home, program, library)
    const { pid } = await startServer(t, server.rsaPort, ca, server.words, { env })
    await checkHandshakes(t, server, ca)

    process.kill(pid, server.reload)
    await until(
      () => shakeHands(t, server.rsaPort, ca),
      ({ status }) => status === 0,
    )
    const visitors = Promise.all([visit(t, server.rsaPort, 'tls1_2'), visit(t, server.ecPort, 'tls1_3')])
    const [cluster] = (await home.status()).clusters
    t.is((await home.hsmlab('chaos', 'kill-hsm', cluster?.hsms[0]?.hsmId ?? '')).status, 0)
    await visitors
    t.is((await home.hsmlab('chaos', 'heal')).status, 0)
    await checkHandshakes(t, server, ca)

    await home.hsmlab('down')
    t.not((await shakeHands(t, server.rsaPort, ca)).status, 0, 'the key is in the HSMs')
    t.is((await home.hsmlab('up', '--detach', '--port', '0', ...args)).status, 0)
    await checkHandshakes(t, server, ca)
  })
}
