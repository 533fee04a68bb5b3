import { chmod, copyFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { freePort } from '@hsmlab/adapter-nats/testing'
import test, { type ExecutionContext } from 'ava'
import { ownProgram } from '@hsmlab/ports/programs'
import { ownAddress } from '../support/network.ts'
import { followPage } from '../support/page.ts'
import { until } from '../support/until.ts'
import { PIN, type Instance, startInstance } from '../support/instance.ts'
import { type CommandLine, run } from '../support/run.ts'
import { shareInstance } from '../support/shared-instance.ts'
import { hasTools, requireTool, toolOf } from '../support/tools.ts'
import { certifySite, makeReference, opensslIn, useKeys } from './keys.ts'
import { apacheSettings, nginxSettings } from './settings.ts'
import { checkSignatures, shakeHands, startServer, visit } from './web-server.ts'

/** Clients connect to hsmlab over the network, as CloudHSM clients do. */
const address = ownAddress()
const instance = shareInstance(test, { args: ['--listen', address] })

type Ready = Readonly<{ home: Instance; env: NodeJS.ProcessEnv }>
let ready: Promise<Ready> | undefined

/** The client installed as AWS's packages install it, and files for an RSA and an EC key. */
const prepare = async (t: ExecutionContext): Promise<Ready> => {
  const home = await instance()
  await chmod(home.folder, 0o711) // The workers of nginx are not root.
  const prefix = home.file('opt/cloudhsm')
  t.is((await home.hsmlab('install-client', '--prefix', prefix)).status, 0)
  await copyFile(join(home.data, 'customerCA.crt'), join(prefix, 'etc/customerCA.crt'))
  const configured = await run(ownProgram(join(prefix, 'bin/configure-dyn')), ['-a', address])
  t.is(configured.status, 0, configured.text)
  await makeReference(t, home, 'rsa', 'rsa')
  await makeReference(t, home, 'ec', 'ec')
  return { home, env: { OPENSSL_ENGINES: join(prefix, 'engines'), CLOUDHSM_PIN: PIN } }
}

const engineHere = (t: ExecutionContext): Promise<Ready> | undefined => {
  return hasTools(t, 'libcloudhsm_openssl_engine.so', 'openssl') ? (ready ??= prepare(t)) : undefined
}

test.serial('openssl req, x509, dgst and cms work with keys in the HSMs, as with the engine of AWS', async (t) => {
  const found = await engineHere(t)
  if (found === undefined) return
  const { home, env } = found
  const openssl = opensslIn(t, home, env)
  t.regex(
    (await openssl('engine', '-t', '-c', 'cloudhsm')).text,
    /\(cloudhsm\) CloudHSM OpenSSL Engine[^]*\[ available \]/,
  )
  await useKeys(t, home, openssl, '-engine', 'cloudhsm')
  await openssl('cms', '-encrypt', '-aes256', '-in', 'letter', '-out', 'letter.enc', '-recip', 'rsa.crt')
  const opened = ['-inkey', 'rsa.key', '-recip', 'rsa.crt', '-in', 'letter.enc']
  t.regex((await openssl('cms', '-decrypt', '-engine', 'cloudhsm', ...opened)).text, /noon/)
})

test.serial('openssl req -newkey generates its key in the HSMs', async (t) => {
  const found = await engineHere(t)
  if (found === undefined) return
  const { home, env } = found
  const openssl = opensslIn(t, home, env)
  const created = ['-newkey', 'rsa:2048', '-noenc', '-keyout', 'new.key', '-subj', '/CN=new', '-out', 'new.crt']
  await openssl('req', '-new', '-x509', '-engine', 'cloudhsm', ...created)
  await openssl('verify', '-check_ss_sig', '-CAfile', 'new.crt', 'new.crt')
  const alone = await run(toolOf(t, 'openssl'), ['dgst', '-sha256', '-sign', 'new.key', 'new.crt'], {
    cwd: home.folder,
  })
  t.regex(alone.text, /Error signing data/, 'the file has no private key')
})

test.serial('the engine reports why it cannot sign, and tries a wrong password only once', async (t) => {
  const found = await engineHere(t)
  if (found === undefined) return
  const { home, env } = found
  const sign = ['dgst', '-engine', 'cloudhsm', '-sha256', '-sign', 'rsa.key', 'letter']
  const failing = async (more: NodeJS.ProcessEnv): Promise<string> => {
    const { status, text } = await run(toolOf(t, 'openssl'), sign, {
      cwd: home.folder,
      env: { ...process.env, ...env, ...more },
    })
    t.not(status, 0)
    return text
  }
  t.regex(
    await failing({ CLOUDHSM_PIN: '' }),
    /CloudHSM::cannot sign.*CLOUDHSM_PIN is not set. Set it to USER:PASSWORD/,
  )
  t.regex(await failing({ CLOUDHSM_PIN: 'user1:wrong-word' }), /The user or password in CLOUDHSM_PIN is wrong/)
  t.regex(await failing({ CLOUDHSM_PIN: 'password1' }), /CLOUDHSM_PIN has no user/)
  t.regex(await failing({ CLOUDHSM_PIN: `${PIN}\r` }), /CLOUDHSM_PIN ends with a carriage return/)
  t.regex(await failing({ HSMLAB_DATA: home.file('nowhere') }), /No HSM answers: no hsmlab answers/)
  const small = await run(toolOf(t, 'openssl'), ['genrsa', '-engine', 'cloudhsm', '1024'], {
    env: { ...process.env, ...env },
  })
  t.regex(small.text, /CloudHSM::cannot generate a key.*no RSA key of 1024 bits.*2048/)
})

test.serial('nginx works with the settings of the AWS guide, and serves clients after an HSM failure', async (t) => {
  const found = await engineHere(t)
  const nginx = requireTool(t, 'nginx')
  if (found === undefined || nginx === undefined) return
  const { home, env } = found
  const openssl = opensslIn(t, home, env)
  const ca = await certifySite(home, openssl)
  const port = await freePort()
  const settings = 'ssl_engine cloudhsm;\nenv CLOUDHSM_PIN;'
  await writeFile(home.file('nginx.conf'), nginxSettings(home.folder, port, settings))
  const args: CommandLine = [nginx, '-p', home.folder, '-c', home.file('nginx.conf'), '-e', 'stderr']
  const server = await startServer(t, port, ca, args, { env: { ...process.env, ...env } })
  await checkSignatures(t, port, ca)
  // RSA key exchange: the HSMs decrypt.
  const exchanged = await shakeHands(t, port, ca, '-tls1_2', '-cipher', 'AES128-SHA')
  t.regex(exchanged.text, /Ciphersuite: AES128-SHA/)
  t.regex((await shakeHands(t, port, ca, '-servername', 'plain.example')).text, /CN = plain.example/)

  const visitors = Promise.all([visit(t, port, 'tls1_2'), visit(t, port, 'tls1_3')])
  const [cluster] = (await home.status()).clusters
  t.is((await home.hsmlab('chaos', 'kill-hsm', cluster?.hsms[0]?.hsmId ?? '')).status, 0)
  process.kill(server.pid, 'SIGHUP')
  await visitors
  await until(
    () => shakeHands(t, port, ca),
    ({ status }) => status === 0,
  )
  await checkSignatures(t, port, ca)
  t.is((await home.hsmlab('chaos', 'heal')).status, 0)
})

test.serial('Apache works with the settings of the AWS guide', async (t) => {
  const found = await engineHere(t)
  const apache = requireTool(t, 'apache2')
  if (found === undefined || apache === undefined) return
  const { home, env } = found
  const port = await freePort()
  await writeFile(home.file('httpd.conf'), apacheSettings(home.folder, port, 'SSLCryptoDevice cloudhsm'))
  const args: CommandLine = [apache, '-f', home.file('httpd.conf'), '-DFOREGROUND']
  await startServer(t, port, home.file('site.crt'), args, { env: { ...process.env, ...env } })
  await checkSignatures(t, port, home.file('site.crt'))
})

test.serial('following the page on CloudHSM configurations produces a key file and a certificate', async (t) => {
  const tools = ['libcloudhsm_openssl_engine.so', 'openssl'] as const
  await followPage(t, await startInstance(t, { args: ['--strict'] }), 'cloudhsm-configuration', { tools })
})
