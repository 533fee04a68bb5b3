import { existsSync, readdirSync } from 'node:fs'
import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import { leaveOut, NODE, ownProgram, type Program } from '@hsmlab/ports/programs'
import { npm } from '../install/installed.ts'
import { ownAddress } from '../support/network.ts'
import { type Home, makeHome, PIN, startInstance } from '../support/instance.ts'
import { root } from '../support/repository.ts'
import { run } from '../support/run.ts'
import { hasTools, toolOf } from '../support/tools.ts'

/** Old clients must keep working, because copies in images and on other hosts are not upgraded with hsmlab. */

const COMMITS = { '0.2.0': '8b5326d', '0.3.0': '2b75d2f', '0.4.0': '12da266', '0.5.0': '2c138a7' }
/** These releases have `install-client`. CI tests the newest one. */
const INSTALLED_COMMITS = {
  '0.6.0': '807b934',
  '0.7.0': '4c16f10',
  '0.8.0': '53ccf22',
  '0.9.0': 'f8006fa',
  '1.0.0': '03237ed',
}
const PACKAGES = ['packages/pkcs11-module', 'packages/jce-provider']
/** A compiler that skips the libraries for OpenSSL, which are most of a release's build. A failed library does not fail that build. */
const MODULE_COMPILER = `#!/bin/sh
case "$*" in *libcloudhsm_openssl*) exit 1 ;; esac
exec cc "$@"
`
const PROVIDER = 'com.amazonaws.cloudhsm.jce.provider.CloudHsmProvider'

/** Splits a command line at spaces and runs it. The command must succeed. */
const typeIn =
  (t: ExecutionContext, { folder }: Home, variables: NodeJS.ProcessEnv = {}) =>
  async (program: Program, line: string): Promise<string> => {
    const env = { PATH: process.env['PATH'], LC_ALL: 'C.UTF-8', ...variables }
    const { status, text } = await run(program, line.split(' '), { cwd: folder, env })
    t.is(status, 0, text)
    return text
  }

const sourcesOf = async (t: ExecutionContext, commit: string): Promise<Home | undefined> => {
  if (!hasTools(t, 'git', 'tar', 'cc', 'javac', 'keytool', 'pkcs11-tool', 'openssl')) return undefined
  const sources = await makeHome(t)
  const args = ['archive', '--output', sources.file('sources.tar'), commit]
  const archived = await run(toolOf(t, 'git'), args, { cwd: root })
  if (archived.status !== 0) return leaveOut(t, `this checkout lacks commit ${commit}: git fetch --unshallow`)
  await typeIn(t, sources)(toolOf(t, 'tar'), '-xf sources.tar')
  await writeFile(sources.file('module-cc'), MODULE_COMPILER, { mode: 0o755 })
  return sources
}

type Libraries = Readonly<{ module: string; jar: string }>

/** Creates keys with the number `index`, and signs through both libraries. Without `HSMLAB_DATA`, they read their installed settings. */
const signWith = async (
  t: ExecutionContext,
  { module, jar }: Libraries,
  home: Home,
  index: number,
  HSMLAB_DATA?: string,
): Promise<void> => {
  const type = typeIn(t, home, { HSMLAB_DATA, HSM_USER: 'user1', HSM_PASSWORD: 'password1' })
  const p11 = (line: string) =>
    type(toolOf(t, 'pkcs11-tool'), `--module ${module} --login --pin ${PIN} --id 0${index} ${line}`)
  await writeFile(home.file('message'), 'of an earlier release')
  await p11('--keypairgen --key-type rsa:2048 --private')
  await p11('--sign --mechanism SHA256-RSA-PKCS -i message -o signature')
  await p11('--read-object --type pubkey -o public.der')
  const verify = 'dgst -sha256 -verify public.der -keyform DER -signature signature message'
  t.regex(await type(toolOf(t, 'openssl'), verify), /Verified OK/)

  const store = `-keystore keys -storetype CLOUDHSM -storepass changeit -providerClass ${PROVIDER} -J-classpath -J${jar}`
  const keytool = (line: string) => type(toolOf(t, 'keytool'), line)
  await keytool(`-genkeypair ${store} -keypass changeit -alias java${index} -keyalg EC -keysize 256 -dname CN=old`)
  await keytool(`-certreq ${store} -alias java${index} -file request`)
  t.regex(await keytool('-printcertreq -file request'), /CN=old/)
}

const signWithClientsOf = async (t: ExecutionContext, commit: string): Promise<void> => {
  const sources = await sourcesOf(t, commit)
  if (sources === undefined) return
  const CC = sources.file('module-cc')
  for (const each of PACKAGES) await typeIn(t, sources, { CC })(NODE, `${each}/build.mjs`)
  const module = sources.file('packages/pkcs11-module/dist/libhsmlab_pkcs11.so')
  const jar = sources.file('packages/jce-provider/dist/cloudhsm-jce.jar')
  t.true(existsSync(module) && existsSync(jar))

  const address = ownAddress()
  const instance = await startInstance(t, { args: ['--strict', '--listen', address] })
  const remote = await makeHome(t)
  for (const tool of ['configure-pkcs11', 'configure-jce'] as const) {
    const ca = join(instance.data, 'customerCA.crt')
    t.is((await remote.configure(tool, '-a', address, '--hsm-ca-cert', ca)).status, 0)
  }

  for (const [index, home] of [instance, remote].entries()) await signWith(t, { module, jar }, home, index, home.data)
}

for (const [release, commit] of Object.entries(COMMITS)) {
  test(`the module and the jar of release ${release} sign over the socket and over the network`, (t) =>
    signWithClientsOf(t, commit))
}

const useInstalledClientOf = async (t: ExecutionContext, commit: string): Promise<void> => {
  const sources = await sourcesOf(t, commit)
  if (sources === undefined) return
  await npm(['ci', '--prefer-offline'], sources.folder, { CC: sources.file('module-cc') })
  const remote = await makeHome(t)
  const prefix = remote.file('cloudhsm')
  await typeIn(t, sources)(NODE, `packages/cli/bin/hsmlab.mjs install-client --prefix ${prefix}`)
  const [jar = ''] = readdirSync(join(prefix, 'java')).filter((name) => name.startsWith('cloudhsm-jce'))
  const libraries = { module: join(prefix, 'lib/libcloudhsm_pkcs11.so'), jar: join(prefix, 'java', jar) }
  const command = (name: string): Program => ownProgram(join(prefix, 'bin', name))

  const address = ownAddress()
  const instance = await startInstance(t, { args: ['--strict', '--listen', address] })
  const works = async (home: Home, index: number, HSMLAB_DATA?: string): Promise<void> => {
    await signWith(t, libraries, home, index, HSMLAB_DATA)
    const type = typeIn(t, home, { HSMLAB_DATA, CLOUDHSM_ROLE: 'crypto-user', CLOUDHSM_PIN: PIN })
    t.regex(await type(command('cloudhsm-cli'), 'key list'), new RegExp(`"label": "java${index}`))
  }
  await works(instance, 0, instance.data)
  const ca = join(instance.data, 'customerCA.crt')
  for (const tool of ['pkcs11', 'jce', 'cli'])
    await typeIn(t, remote)(command(`configure-${tool}`), `-a ${address} --hsm-ca-cert ${ca}`)
  await works(remote, 1)
}

for (const [release, commit] of Object.entries(INSTALLED_COMMITS)) {
  test(`the installed client of release ${release} signs and lists keys over the socket and over the network`, (t) =>
    useInstalledClientOf(t, commit))
}
