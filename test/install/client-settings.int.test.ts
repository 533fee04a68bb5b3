import { existsSync } from 'node:fs'
import { copyFile, mkdir, readFile, rm, symlink, utimes, writeFile } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import { HOSTNAME_PLACEHOLDER } from '@hsmlab/client'
import type { ClientTool } from '@hsmlab/ports'
import { ownProgram } from '@hsmlab/ports/programs'
import { makeReference } from '../openssl/keys.ts'
import { ownAddress } from '../support/network.ts'
import { PIN, type Instance, USER1 } from '../support/instance.ts'
import { sendRaw, signedFor } from '../support/raw-aws.ts'
import { root } from '../support/repository.ts'
import { type CommandLine, run } from '../support/run.ts'
import { shareInstance } from '../support/shared-instance.ts'
import { hasTools, type ToolName, toolOf } from '../support/tools.ts'
import { until } from '../support/until.ts'
import { type Case, CASES, type Settings, type Transport, type Where } from './client-settings-cases.ts'

const address = ownAddress()
/** The cases write settings without an address or a CA, and Debian 12's OpenSSL is too old for AWS's provider. */
const RULES_OFF = 'client-address,cluster-ca,provider-openssl'
const instance = shareInstance(test, { args: ['--listen', address, '--allow-rule', RULES_OFF] })

/** `signs`: a command that signs with the only key, run in the instance's home folder. */
type Client = Readonly<{
  tool: ClientTool
  needs: ReadonlyArray<ToolName>
  signs: (t: ExecutionContext, file: Instance['file']) => CommandLine | Promise<CommandLine>
}>

const openssl =
  (options: string): Client['signs'] =>
  (t, file) => [toolOf(t, 'openssl'), 'dgst', ...options.split(' '), '-sha256', '-hex', '-sign', file('ec.key')]

const java: Client['signs'] = async (t, file) => {
  const classPath = ['-cp', `${file('classes')}:${file('installed/java/*')}`]
  if (!existsSync(file('classes'))) {
    await run(toolOf(t, 'javac'), [...classPath, '-d', file('classes'), join(root, 'test/install/SignOnce.java')])
  }
  return [toolOf(t, 'java'), '-XX:TieredStopAtLevel=1', '-XX:+UseSerialGC', ...classPath, 'SignOnce']
}

const CLIENTS: ReadonlyArray<Client> = [
  {
    tool: 'pkcs11',
    needs: ['pkcs11-tool'],
    signs: (t, file) => [
      toolOf(t, 'pkcs11-tool'),
      '--module',
      file('installed/lib/libcloudhsm_pkcs11.so'),
      ...`--login --pin ${PIN} --sign --mechanism ECDSA-SHA256 --output-file signature`.split(' '),
    ],
  },
  { tool: 'dyn', needs: ['openssl', 'libcloudhsm_openssl_engine.so'], signs: openssl('-engine cloudhsm') },
  {
    tool: 'openssl-provider',
    needs: ['openssl', 'libcloudhsm_openssl_provider.so'],
    signs: openssl('-provider cloudhsm -provider default'),
  },
  { tool: 'jce', needs: ['cloudhsm-jce.jar'], signs: java },
  {
    tool: 'cli',
    needs: [],
    signs: (_, file) => [
      ownProgram(file('installed/bin/cloudhsm-cli')),
      ...'crypto sign ecdsa --hash-function sha256 --data AAAA --key-filter attr.class=private-key'.split(' '),
    ],
  },
]

/** Installs the client, and creates a key in a cluster that has one HSM left. */
const prepare = async (t: ExecutionContext): Promise<Instance> => {
  const home = await instance()
  t.is((await home.hsmlab('install-client', '--prefix', home.file('installed'))).status, 0)
  await makeReference(t, home, 'ec', 'ec')
  const [cluster] = (await home.status()).clusters
  const headers = {
    ...signedFor('cloudhsm'),
    'content-type': 'application/x-amz-json-1.1',
    'x-amz-target': 'BaldrApiService.DeleteHsm',
  }
  for (const { hsmId } of cluster?.hsms.slice(1) ?? []) {
    const body = JSON.stringify({ ClusterId: cluster?.clusterId, HsmId: hsmId })
    t.like(await sendRaw(home.ready.endpoint, { method: 'POST', path: '/', headers, body }), { status: 200 })
  }
  await until(home.status, ({ clusters }) => clusters[0]?.hsms.length === 1)
  return home
}
let prepared: Promise<Instance> | undefined

/** The address is ignored over the socket. `logging` comes first, so that its line numbers are fixed. */
const textOf = ({ data }: Instance, transport: Transport, tool: ClientTool, settings: Settings): string | Buffer => {
  const { signs = false, hasNoServer, logging, saved = String } = settings
  const servers = hasNoServer ? [] : [{ hostname: transport === 'network' ? address : HOSTNAME_PLACEHOLDER }]
  const options = { disable_key_availability_check: signs }
  const cluster = { hsm_ca_file: join(data, 'customerCA.crt'), servers, options }
  return saved(JSON.stringify({ logging, clusters: [{ cluster }] }, undefined, 2).replace('TOOL', tool))
}

/** The network cases use a data folder that has settings but no running instance, as on another host. */
const pathOf = (home: Instance, transport: Transport, tool: ClientTool, path: string): string =>
  home.file((transport === 'network' ? path.replace(/^data/, 'remote') : path).replace('TOOL', tool))

/** Writes the files of a case, and removes those of the previous case. Resolves to the client's environment. */
const layOut = async (
  home: Instance,
  transport: Transport,
  tool: ClientTool,
  one: Case,
): Promise<NodeJS.ProcessEnv> => {
  const at = (path: string): string => pathOf(home, transport, tool, path)
  const fileIn = (where: string): string => at(`${where}/etc/cloudhsm-TOOL.cfg`)
  for (const old of ['named', 'remote', 'data/etc', 'data/run', 'installed/run', 'work']) {
    await rm(home.file(old), { recursive: true, force: true })
  }
  for (const folder of ['installed/run', 'work']) await mkdir(home.file(folder))
  await copyFile(home.file('installed/lib/hsmlab/unconfigured.cfg'), fileIn('installed'))
  for (const where of ['installed', 'data', 'named'] satisfies Where[]) {
    const settings = one.files[where]
    if (settings === undefined || settings === 'missing') continue
    await mkdir(dirname(fileIn(where)), { recursive: true })
    await writeFile(fileIn(where), textOf(home, transport, tool, settings))
  }
  if (one.hasOldLog) {
    await writeFile(at('installed/run/cloudhsm-TOOL.log'), 'old\n')
    await utimes(at('installed/run/cloudhsm-TOOL.log'), new Date(), new Date('2026-01-31T12:00:00Z'))
  }
  if (transport === 'socket' && one.isDataNearby) await symlink(home.data, home.file('work/.hsmlab'))
  const isDataNamed = transport === 'socket' ? !one.isDataNearby : 'data' in one.files
  return {
    PATH: process.env['PATH'],
    OPENSSL_ENGINES: at('installed/engines'),
    OPENSSL_MODULES: at('installed/lib'),
    CLOUDHSM_ROLE: USER1.role,
    CLOUDHSM_PIN: PIN,
    HSM_USER: 'user1',
    HSM_PASSWORD: 'password1',
    ...(isDataNamed && { HSMLAB_DATA: at('data') }),
    ...('named' in one.files && { CLOUDHSM_CONFIG_FILENAME: fileIn('named') }),
  }
}

const check = async (t: ExecutionContext, home: Instance, transport: Transport, { tool, signs }: Client, one: Case) => {
  const env = await layOut(home, transport, tool, one)
  const [command, ...args] = await signs(t, home.file)
  const { status, stderr, text } = await run(command, args, { cwd: home.file('work'), env, input: 'a letter' })
  const outcome = one.outcome[transport]
  const description = `${one.title}\n${text}`
  t.is(status === 0, outcome === 'signs', description)
  if (outcome !== 'signs') t.regex(text, outcome, one.title)
  if (one.errorOutput !== undefined) t.regex(stderr, one.errorOutput, one.title)
  for (const [path, expected] of Object.entries(one.logs ?? {})) {
    const log = await readFile(pathOf(home, transport, tool, path), 'utf8').catch(() => 'absent')
    if (expected === 'absent') t.is(log, expected, description)
    else t.regex(log, expected, description)
  }
}

for (const client of CLIENTS) {
  for (const transport of ['socket', 'network'] as const) {
    test.serial(
      `the client of configure-${client.tool} finds its settings and writes its logs as documented, over the ${transport}`,
      async (t) => {
        if (!hasTools(t, 'libhsmlab_pkcs11.so', ...client.needs)) return
        const home = await (prepared ??= prepare(t))
        for (const one of CASES) await check(t, home, transport, client, one)
      },
    )
  }
}
