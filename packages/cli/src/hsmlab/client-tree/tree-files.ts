import { readFile } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import * as E from 'fp-ts/lib/Either.js'
import { findAbove } from '@hsmlab/adapter-node/local'
import { HOSTNAME_PLACEHOLDER, HSM_PORT } from '@hsmlab/client'
import type { ClientTool } from '@hsmlab/ports'
import { JCE_VERSION, jceProvider } from '@hsmlab/jce-provider'
import { opensslEngine, opensslProvider, portableModule, vendorHeader } from '@hsmlab/pkcs11-module'
import { UNCONFIGURED_PATH } from '../../shared/client-home.ts'
import { packageVersion } from '../../shared/version.ts'
import type { Problem } from '../outcome.ts'

/** A file of the tree that `hsmlab install-client` makes. */
export type TreeFile = Readonly<{
  /** From the prefix, such as `bin/cloudhsm-cli`. */
  path: string
  content: Uint8Array
  mode: number
  /** The user is expected to change it. */
  isSettings: boolean
}>

/** Where the JavaScript of the commands is. */
export const PROGRAM_FOLDER = 'lib/hsmlab'

/** Every user may write logs there, and nobody can remove those of others (sticky bit, as in /tmp). */
export const LOG_FOLDER = { path: 'run', mode: 0o1777 } as const

const TOOLS: ReadonlyArray<ClientTool> = ['cli', 'pkcs11', 'jce', 'dyn', 'openssl-provider']
const COMMANDS = ['cloudhsm-cli', ...TOOLS.map((tool) => `configure-${tool}`)]

const BUNDLE = 'packages/cli/dist/bundle'

const program = (path: string, content: string | Uint8Array, mode = 0o644): TreeFile => ({
  path,
  content: Buffer.from(content),
  mode,
  isSettings: false,
})

/** `import()` works in files without an ending whatever module system Node takes them for. */
const launcherOf = (command: string): TreeFile => {
  const text = `#!/usr/bin/env node
import('../${PROGRAM_FOLDER}/bin/start.mjs').then(({ start }) => start('${command}'))
`
  return program(`bin/${command}`, text, 0o755)
}

/**
 * The file as AWS's packages install it. It names no paths: `etc/customerCA.crt` and `run` beside it are the defaults, so
 * the tree may be copied into an image.
 */
const unconfigured = (): string => {
  const servers = [{ hostname: HOSTNAME_PLACEHOLDER, port: HSM_PORT, enable: true }]
  const settings = {
    clusters: [{ type: 'hsm1', cluster: { servers, options: { disable_key_availability_check: false } } }],
    logging: { log_type: 'file', log_level: 'info', log_interval: 'daily' },
  }
  return `${JSON.stringify(settings, undefined, 2)}\n`
}

const settingsOf = (tool: ClientTool): TreeFile => ({
  ...program(`etc/cloudhsm-${tool}.cfg`, unconfigured()),
  isSettings: true,
})

const NO_MODULE =
  'there is no PKCS#11 module that loads on this machine. Install a C compiler (Debian: apt-get install gcc libc6-dev) and hsmlab again.'

/**
 * The engine and the provider `cloudhsm`. OpenSSL finds them through links in its own folders, or by the name cloudhsm.so in
 * the folders that OPENSSL_ENGINES and OPENSSL_MODULES name.
 */
const opensslLibraries = (): ReadonlyArray<readonly [to: string, from: string]> => {
  const [engine, provider] = [opensslEngine(), opensslProvider()]
  return [
    ...(engine === undefined
      ? []
      : ['lib/libcloudhsm_openssl_engine.so', 'engines/cloudhsm.so'].map((to) => [to, engine] as const)),
    ...(provider === undefined
      ? []
      : ['lib/libcloudhsm_openssl_provider.so', 'lib/cloudhsm.so'].map((to) => [to, provider] as const)),
  ]
}

/** A pom.xml names the jar by the version of AWS's client, a script may by hsmlab's. There is none where no JDK has built it. */
const javaProvider = (): ReadonlyArray<readonly [to: string, from: string]> => {
  const jar = jceProvider()
  return jar === undefined
    ? []
    : [JCE_VERSION, packageVersion()].map((version) => [`java/cloudhsm-jce-${version}.jar`, jar] as const)
}

/** All files of the tree. Left: the package lacks a part. */
export const treeFiles = async (): Promise<E.Either<Problem, ReadonlyArray<TreeFile>>> => {
  const module = portableModule()
  if (module === undefined) return E.left({ code: 'ModuleMissing', message: `Nothing was installed: ${NO_MODULE}` })
  const list = findAbove(import.meta.url, `${BUNDLE}/client-files.json`)
  const names = JSON.parse(await readFile(list, 'utf8')) as ReadonlyArray<string>
  const root = list.slice(0, -`/${BUNDLE}/client-files.json`.length)
  const copies: ReadonlyArray<readonly [to: string, from: string]> = [
    ['lib/libcloudhsm_pkcs11.so', module],
    ...opensslLibraries(),
    ...javaProvider(),
    ['include/pkcs11/cloudhsm_pkcs11_vendor_defs.h', vendorHeader()],
    [`${PROGRAM_FOLDER}/bin/start.mjs`, join(root, 'packages/cli/bin/start.mjs')],
    ...names.map((name) => [`${PROGRAM_FOLDER}/dist/bundle/${name}`, join(dirname(list), name)] as const),
    ['doc/hsmlab/LICENSE', join(root, 'LICENSE')],
    ['doc/hsmlab/NOTICE', join(root, 'NOTICE')],
  ]
  const manifest = { name: 'hsmlab-client', version: packageVersion(), private: true, type: 'module' }
  return E.right([
    ...TOOLS.map(settingsOf),
    program(UNCONFIGURED_PATH, unconfigured()),
    program(`${PROGRAM_FOLDER}/package.json`, `${JSON.stringify(manifest, undefined, 2)}\n`),
    ...(await Promise.all(copies.map(async ([to, from]) => program(to, await readFile(from))))),
    // Last: a command that is there works.
    ...COMMANDS.map(launcherOf),
  ])
}
