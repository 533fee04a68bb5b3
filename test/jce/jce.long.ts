import { copyFile, mkdir, readdir, writeFile } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import { freePort } from '@hsmlab/adapter-nats/testing'
import test, { type ExecutionContext } from 'ava'
import { ownProgram } from '@hsmlab/ports/programs'
import { withAwsCli } from '../aws-api/with-aws-cli.ts'
import { shakeHands, startServer, VERSIONS, visit } from '../openssl/web-server.ts'
import { registerProvider } from '../support/java-security.ts'
import { ownAddress } from '../support/network.ts'
import { makeNonFipsCluster } from '../support/non-fips-cluster.ts'
import { type Home, PIN, startInstance } from '../support/instance.ts'
import { root } from '../support/repository.ts'
import { type CommandLine, run } from '../support/run.ts'
import { hasTools, requireTool, type ToolName, toolOf } from '../support/tools.ts'

/** The JCE provider as on another host: installed, configured, and connected over the network. */

const LOGIN = { HSM_USER: 'user1', HSM_PASSWORD: 'password1' }

const succeed = async (
  t: ExecutionContext,
  { folder }: Home,
  [command, ...args]: CommandLine,
  more: NodeJS.ProcessEnv = {},
): Promise<string> => {
  const { status, text } = await run(command, args, { cwd: folder, env: { ...process.env, ...more } })
  t.is(status, 0, `${command} ${args.join(' ')}\n${text}`)
  return text
}

/** Resolves to the class path of the installed provider. */
const install = async (t: ExecutionContext, home: Home, ca: string, ...options: ReadonlyArray<string>) => {
  const prefix = home.file('opt/cloudhsm')
  t.is((await home.hsmlab('install-client', '--prefix', prefix)).status, 0)
  await copyFile(ca, join(prefix, 'etc/customerCA.crt'))
  await succeed(t, home, [ownProgram(join(prefix, 'bin/configure-jce')), ...options])
  return join(prefix, 'java/*')
}

type Tool = (line: string) => Promise<string>

/** keytool or jarsigner with the options of AWS's guide, for the file `site.store`. */
const toolIn =
  (t: ExecutionContext, home: Home, name: ToolName, classPath: string, security: string): Tool =>
  (line) => {
    const store = '-keystore site.store -storepass changeit -storetype CLOUDHSM'.split(' ')
    return succeed(
      t,
      home,
      [toolOf(t, name), ...store, `-J${security}`, '-J-classpath', `-J${classPath}`, ...line.split(' ')],
      LOGIN,
    )
  }

test('every algorithm, key and login of the provider works, and keytool and jarsigner use each kind of key', async (t) => {
  if (!hasTools(t, 'cloudhsm-jce.jar', 'openssl')) return
  const address = ownAddress()
  const home = withAwsCli(t, await startInstance(t, { permanent: true, args: ['--empty', '--listen', address] }))
  if (home === undefined) return
  await makeNonFipsCluster(t, home)
  const options = ['--enable-clear-key-extraction-in-software', '--enable-ecdh-without-kdf']
  const classPath = await install(
    t,
    home,
    home.file('ca.crt'),
    '-a',
    address,
    '--disable-key-availability-check',
    ...options,
  )
  const sources = join(root, 'test/jce/java')
  const files = (await readdir(sources)).map((name) => join(sources, name))
  await succeed(t, home, [toolOf(t, 'javac'), '-d', 'classes', '-cp', classPath, ...files])
  const checks: CommandLine = [
    toolOf(t, 'java'),
    `-Xbootclasspath/a:${home.file('opt/cloudhsm/lib/cloudhsm-jce.jar')}`,
    '-cp',
    'classes',
    'Checks',
    address,
    home.file('ca.crt'),
    PIN,
  ]
  t.regex(await succeed(t, home, checks), /^0 of \d{3} failed\n$/)

  await succeed(t, home, [
    ownProgram(home.file('opt/cloudhsm/bin/configure-jce')),
    '--disable-clear-key-extraction-in-software',
  ])
  const security = await registerProvider(home)
  const keytool = toolIn(t, home, 'keytool', classPath, security)
  await writeFile(home.file('release'), 'Version 1.0\n')
  await keytool('-genseckey -alias Secret -keyalg aes -keysize 256 -keypass changeit')
  for (const alias of ['RSA', 'EC', 'Ed25519']) {
    await keytool(`-genkeypair -alias ${alias} -keyalg ${alias} -dname CN=${alias} -keypass changeit`)
    await keytool(`-certreq -alias ${alias} -file request.csr`)
    await keytool(`-gencert -alias ${alias} -infile request.csr -outfile reply.crt`)
    t.regex(await keytool(`-importcert -alias ${alias} -file reply.crt`), /reply was installed/)
    await succeed(t, home, [toolOf(t, 'jar'), '--create', '--file', 'app.jar', 'release'])
    await toolIn(t, home, 'jarsigner', classPath, security)(`app.jar ${alias}`)
    t.regex(await succeed(t, home, [toolOf(t, 'jarsigner'), '-verify', 'app.jar']), /jar verified/)
  }
  await keytool('-importcert -noprompt -trustcacerts -alias RootCA -file ca.crt')
  t.regex(
    await keytool('-list'),
    /^RSA, .*PrivateKeyEntry[^]*^RootCA, .*trustedCertEntry[^]*^Secret, .*SecretKeyEntry/m,
  )
  await keytool('-delete -alias RootCA')
})

/** A connector with the attributes of the page "Configure the Tomcat web server" of the AWS guide. */
const connector = (home: Home, port: number, alias: string): string => `
    <Connector address="127.0.0.1" port="${port}" maxThreads="200" scheme="https" secure="true" SSLEnabled="true"
      keystoreType="CLOUDHSM" keystoreFile="${home.file('site.store')}" keystorePass="changeit" keyPass="changeit"
      keyAlias="${alias}" clientAuth="false" sslProtocol="TLS" />`

const tomcatSettings = (connectors: string): string => `<Server port="-1">
  <Service name="Catalina">${connectors}
    <Engine name="Catalina" defaultHost="localhost"><Host name="localhost" /></Engine>
  </Service>
</Server>
`

test('Tomcat serves TLS with keys in the HSMs during an HSM failure and after an hsmlab restart', async (t) => {
  const tomcat = requireTool(t, 'tomcat')
  if (tomcat === undefined || !hasTools(t, 'cloudhsm-jce.jar', 'openssl')) return
  const address = ownAddress()
  const home = await startInstance(t, { permanent: true, args: ['--listen', address] })
  t.teardown(() => home.hsmlab('down'))
  const classPath = await install(t, home, join(home.data, 'customerCA.crt'), '-a', address)
  const security = await registerProvider(home)
  const keytool = toolIn(t, home, 'keytool', classPath, security)
  const ports = { RSA: await freePort(), EC: await freePort() }
  let certificates = ''
  for (const alias of Object.keys(ports)) {
    await keytool(`-genkeypair -alias ${alias} -keyalg ${alias} -dname CN=${alias} -keypass changeit`)
    certificates += await keytool(`-exportcert -rfc -alias ${alias}`)
  }
  const ca = home.file('site.crt')
  await writeFile(ca, certificates)
  await mkdir(home.file('conf'))
  const connectors = Object.entries(ports).map(([alias, port]) => connector(home, port, alias))
  await writeFile(home.file('conf/server.xml'), tomcatSettings(connectors.join('')))
  const libraries = (await readdir(dirname(tomcat)))
    .filter((name) => /^tomcat9-[a-z-]+\.jar$/.test(name))
    .map((name) => join(dirname(tomcat), name))
  const java: CommandLine = [
    toolOf(t, 'java'),
    security,
    `-Dcatalina.home=${home.folder}`,
    '-cp',
    [...libraries, classPath].join(':'),
  ]
  const args: CommandLine = [...java, 'org.apache.catalina.startup.Bootstrap', 'start']
  await startServer(t, ports.EC, ca, args, { cwd: home.folder, env: { ...process.env, ...LOGIN } })
  const checkAll = async (): Promise<void> => {
    for (const version of VERSIONS) {
      t.regex((await shakeHands(t, ports.RSA, ca, `-${version}`)).text, /Signature type: RSA[^]*Verification: OK/)
      t.regex((await shakeHands(t, ports.EC, ca, `-${version}`)).text, /Signature type: ECDSA[^]*Verification: OK/)
    }
  }
  await checkAll()

  const visitors = Promise.all([visit(t, ports.RSA, 'tls1_2'), visit(t, ports.EC, 'tls1_3')])
  const [cluster] = (await home.status()).clusters
  t.is((await home.hsmlab('chaos', 'kill-hsm', cluster?.hsms[0]?.hsmId ?? '')).status, 0)
  await visitors
  t.is((await home.hsmlab('chaos', 'heal')).status, 0)

  await home.hsmlab('down')
  t.is((await home.hsmlab('up', '--detach', '--port', '0', '--listen', address)).status, 0)
  await checkAll()
})
