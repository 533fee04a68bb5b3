import { copyFile, mkdir, readFile, symlink, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { freePort } from '@hsmlab/adapter-nats/testing'
import test, { type ExecutionContext } from 'ava'
import { until } from '../support/until.ts'
import { PIN, type Instance } from '../support/instance.ts'
import { type CommandLine, killGroup, launch, run } from '../support/run.ts'
import { shareInstance } from '../support/shared-instance.ts'
import { inTrixie, requireTool, toolOf } from '../support/tools.ts'
import { certifySite, makeReference, type OpenSsl, opensslIn, useKeys } from './keys.ts'
import { haproxySettings, nginxSettings, providerSettings } from './settings.ts'
import { checkSignatures, shakeHands, startServer, VERSIONS, visit } from './web-server.ts'

// Debian 12's OpenSSL is too old for AWS's provider.
const instance = shareInstance(test, { args: ['--allow-rule', 'provider-openssl'] })

type Ready = Readonly<{ home: Instance; env: NodeJS.ProcessEnv }>
let ready: Promise<Ready> | undefined

/** A folder with `cloudhsm.so`, and files for an RSA and an EC key. */
const prepare = async (t: ExecutionContext, provider: string): Promise<Ready> => {
  const home = await instance()
  await mkdir(home.file('modules'))
  await symlink(provider, home.file('modules/cloudhsm.so'))
  const path = home.file('cloudhsm.cnf')
  await writeFile(path, providerSettings('[openssl_init]\nproviders = provider_sect'))
  await makeReference(t, home, 'rsa', 'rsa')
  await makeReference(t, home, 'ec', 'ec')
  const env = { OPENSSL_CONF: path, OPENSSL_MODULES: home.file('modules'), CLOUDHSM_PIN: PIN }
  return { home, env: { ...env, HSMLAB_DATA: home.data } }
}

const providerHere = (t: ExecutionContext): Promise<Ready> | undefined => {
  const provider = requireTool(t, 'libcloudhsm_openssl_provider.so')
  if (provider === undefined || requireTool(t, 'openssl') === undefined) return undefined
  return (ready ??= prepare(t, provider))
}

test.serial('OpenSSL 3.0 signs with keys in the HSMs through the provider of the AWS guide', async (t) => {
  const found = await providerHere(t)
  if (found === undefined) return
  const { home, env } = found
  const openssl = opensslIn(t, home, env)
  t.regex((await openssl('list', '-providers')).text, /cloudhsm\n +name: AWS CloudHSM OpenSSL Provider\n[^]*default\n/)
  await useKeys(t, home, openssl)
  for (const salt of ['digest', 'max', '20']) {
    const pss = ['-sha384', '-sigopt', 'rsa_padding_mode:pss']
    const length = ['-sigopt', `rsa_pss_saltlen:${salt}`]
    await openssl('dgst', ...pss, ...length, '-sign', 'rsa.key', '-out', 'signature', 'letter')
    await openssl('dgst', ...pss, '-verify', 'rsa.pub', '-signature', 'signature', 'letter')
  }
  // With this provider order, OpenSSL's default provider still generates keys, such as those for a TLS handshake.
  const first = ['-provider', 'cloudhsm', '-provider', 'default', '-algorithm', 'EC', '-pkeyopt', 'group:P-256']
  await opensslIn(t, home, { ...env, OPENSSL_CONF: '/dev/null' })('genpkey', ...first, '-out', 'ordinary.key')
  const wrong = { ...process.env, ...env, CLOUDHSM_PIN: 'user1:wrong-word' }
  const refused = await run(toolOf(t, 'openssl'), ['dgst', '-sign', 'rsa.key', 'letter'], {
    cwd: home.folder,
    env: wrong,
  })
  t.regex(refused.text, /CloudHSM cannot sign.*The user or password in CLOUDHSM_PIN is wrong/)
  const leaked = await run(toolOf(t, 'openssl'), ['pkey', '-in', 'rsa.key'], {
    cwd: home.folder,
    env: { ...process.env, ...env },
  })
  t.not(leaked.status, 0)
  t.notRegex(leaked.text, /PRIVATE KEY/)
})

test.serial("provider errors appear in OpenSSL's error queue with a hint", async (t) => {
  const found = await providerHere(t)
  if (found === undefined) return
  const { home, env } = found
  const pss = ['-sigopt', 'rsa_padding_mode:pss', '-sigopt', 'rsa_mgf1_md:sha3-256']
  const refusals = [
    [['pkeyutl', '-decrypt', '-inkey', 'rsa.key', '-in', 'letter'], /only signs. Decrypt with the engine/],
    [['pkeyutl', '-encrypt', '-inkey', 'rsa.key', '-in', 'letter'], /only signs. Encrypt with the public key/],
    [['pkeyutl', '-derive', '-inkey', 'ec.key', '-peerkey', 'ec.pub'], /only signs. Agree on secrets with/],
    [['genpkey', '-algorithm', 'RSA', '-propquery', 'provider=cloudhsm'], /makes no keys. Make one with: cloudhsm-cli/],
    [['dgst', '-sha3-256', '-sign', 'rsa.key', 'letter'], /signs SHA-1 and SHA-2 digests only/],
    [['dgst', '-sha256', '-sign', 'rsa.key', ...pss, 'letter'], /PSS needs SHA-1 or SHA-2/],
  ] as const
  for (const [words, reason] of refusals) {
    const { status, text } = await run(toolOf(t, 'openssl'), words, {
      cwd: home.folder,
      env: { ...process.env, ...env },
    })
    t.not(status, 0)
    t.regex(text, reason)
  }
})

test.serial('nginx serves TLS through the provider while an HSM dies', async (t) => {
  const found = await providerHere(t)
  const nginx = requireTool(t, 'nginx')
  if (found === undefined || nginx === undefined) return
  const { home, env } = found
  const ca = await certifySite(home, opensslIn(t, home, env))
  const port = await freePort()
  const lines = 'env CLOUDHSM_PIN;\nenv OPENSSL_CONF;\nenv HSMLAB_DATA;'
  await writeFile(home.file('nginx.conf'), nginxSettings(home.folder, port, lines, 'root root'))
  const args: CommandLine = [nginx, '-p', home.folder, '-c', home.file('nginx.conf'), '-e', 'stderr']
  await startServer(t, port, ca, args, { env: { ...process.env, ...env } })
  await checkSignatures(t, port, ca)
  const visitors = Promise.all([visit(t, port, 'tls1_2'), visit(t, port, 'tls1_3')])
  const [cluster] = (await home.status()).clusters
  t.is((await home.hsmlab('chaos', 'kill-hsm', cluster?.hsms[1]?.hsmId ?? '')).status, 0)
  await visitors
  t.is((await home.hsmlab('chaos', 'heal')).status, 0)
})

test.serial('HAProxy serves TLS with several threads through the provider', async (t) => {
  const found = await providerHere(t)
  const haproxy = requireTool(t, 'haproxy')
  if (found === undefined || haproxy === undefined) return
  const { home, env } = found
  for (const key of ['rsa', 'ec']) {
    const parts = await Promise.all([`${key}.crt`, `${key}.key`].map((name) => readFile(home.file(name))))
    await writeFile(home.file(`${key}.pem`), Buffer.concat(parts))
  }
  const ca = await certifySite(home, opensslIn(t, home, env))
  const [rsaPort, ecPort] = [await freePort(), await freePort()]
  await writeFile(home.file('haproxy.cfg'), haproxySettings(home.folder, rsaPort, ecPort, 'ssl-provider cloudhsm'))
  // `ssl-provider` alone switches the provider on.
  const { OPENSSL_CONF: _, ...variables } = { ...process.env, ...env }
  const args: CommandLine = [haproxy, '-f', home.file('haproxy.cfg'), '-db']
  await startServer(t, rsaPort, ca, args, { env: variables })
  for (const version of VERSIONS) {
    t.regex((await shakeHands(t, rsaPort, ca, `-${version}`)).text, /Signature type: RSA-PSS/)
    t.regex((await shakeHands(t, ecPort, ca, `-${version}`)).text, /Signature type: ECDSA/)
  }
  await visit(t, ecPort, 'tls1_3')
})

test.serial('OpenSSL 3.5 signs certificates and TLS connections with ML-DSA keys of the HSMs', async (t) => {
  const found = await providerHere(t)
  const root = requireTool(t, 'trixie')
  const provider = requireTool(t, 'libcloudhsm_openssl_provider.so')
  if (found === undefined || root === undefined || provider === undefined) return
  const { home } = found
  await mkdir(home.file('modules35'))
  await copyFile(provider, home.file('modules35/cloudhsm.so'))
  await writeFile(home.file('cloudhsm35.cnf'), providerSettings(''))
  await makeReference(t, home, 'ml-dsa', 'ml', 'cloudhsm-reference-pem')
  const env = {
    PATH: '/usr/sbin:/usr/bin:/sbin:/bin',
    OPENSSL_CONF: '/mnt/cloudhsm35.cnf',
    OPENSSL_MODULES: '/mnt/modules35',
    HSMLAB_PKCS11_SOCKET: join('/mnt/data', 'pkcs11.sock'),
    CLOUDHSM_PIN: PIN,
  }
  const inRoot = (...args: ReadonlyArray<string>) =>
    inTrixie(root, home.folder, ['sh', '-c', 'cd /mnt && exec openssl "$@"', 'sh', ...args])
  const openssl: OpenSsl = async (...words) => {
    const [command, args] = inRoot(...words)
    const result = await run(command, args, { env })
    t.is(result.status, 0, `openssl ${words.join(' ')}\n${result.text}`)
    return result
  }
  await useKeys(t, home, openssl)
  await openssl('req', '-new', '-x509', '-key', 'ml.key', '-subj', '/CN=localhost', '-out', 'ml.crt')
  await openssl('verify', '-check_ss_sig', '-CAfile', 'ml.crt', 'ml.crt')
  const context = inRoot('pkeyutl', '-sign', '-inkey', 'ml.key', '-in', 'letter', '-pkeyopt', 'context-string:mine')
  t.regex((await run(...context, { env })).text, /CloudHSM signs without a context string/)
  const port = await freePort()
  const [command, args] = inRoot(
    's_server',
    '-accept',
    `127.0.0.1:${port}`,
    '-cert',
    'ml.crt',
    '-key',
    'ml.key',
    '-www',
  )
  const server = launch(command, args, { env })
  t.teardown(() => killGroup(server))
  const visitor = inRoot(
    's_client',
    '-connect',
    `127.0.0.1:${port}`,
    '-brief',
    '-CAfile',
    'ml.crt',
    '-verify_return_error',
  )
  const { text } = await until(
    () => run(...visitor, { env }),
    ({ status }) => status === 0 || server.exitCode !== null,
  )
  t.regex(text, /Signature type: mldsa65/)
})
