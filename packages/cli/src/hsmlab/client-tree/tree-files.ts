import { readFile } from 'node:fs/promises'
import { isAbsolute, join, relative, sep } from 'node:path'
import * as E from 'fp-ts/lib/Either.js'
import { findAbove, type NodeRuntime, packageVersion, system } from '@hsmlab/adapter-node/local'
import { HOSTNAME_PLACEHOLDER, HSM_PORT } from '@hsmlab/client'
import { settingsHomeOf, settingsIn, UNCONFIGURED_PATH, whyNoOpenssl } from '@hsmlab/cloudhsm-cli'
import { JCE_VERSION, jceProvider } from '@hsmlab/jce-provider'
import type { Problem } from '@hsmlab/operator-api'
import { opensslEngine, opensslProvider, portableModule, vendorHeader } from '@hsmlab/pkcs11-module'
import type { ClientTool } from '@hsmlab/ports'
import { providerFiles } from './key-storage-provider.ts'
import { type FileCopy, launcherText, PROCESSOR_CHECK_PATH, processorCheckText, runtimeFiles } from './runtime-files.ts'

/** A file that `hsmlab install-client` installs. */
export type TreeFile = Readonly<{
  /** The path in the format of `nameIn`, such as `bin/cloudhsm-cli`. */
  path: string
  content: Uint8Array
  mode: number
  /** Whether the user is expected to edit the file. */
  isSettings: boolean
}>

/** The folder for the JavaScript bundles of the commands. */
export const PROGRAM_FOLDER = 'lib/hsmlab'

/** Every user may write logs to this folder, but may not remove another user's logs (sticky bit, as in /tmp). */
export const LOG_FOLDER = { path: 'run', mode: 0o1777 } as const

/** The path of the PKCS#11 library, relative to the prefix. */
export const MODULE_PATH = `lib/${system.awsClient.module}`

/** Returns a `/`-separated path relative to the prefix, or the absolute path for a file outside the prefix. */
export const nameIn = (prefix: string, path: string): string => {
  const name = relative(prefix, path)
  return isAbsolute(name) || name.split(sep)[0] === '..' ? path : name.replaceAll(sep, '/')
}

/** The loader and the bundle of the client's commands, relative to `packages/cli`. */
const PROGRAM_FILES = ['bin/start.mjs', 'bin/code-cache.mjs', 'dist/bundle/client.bundle.js']

const program = (path: string, content: string | Uint8Array, mode = 0o644): TreeFile => ({
  path,
  content: Buffer.from(content),
  mode,
  isSettings: false,
})

/** The script uses `import()`, which works in a file without an extension in both of Node's module systems. */
const scriptOf = (command: string): ReadonlyArray<TreeFile> => {
  const text = `#!/usr/bin/env node
import('../${PROGRAM_FOLDER}/bin/start.mjs').then(({ start }) => start('${command}'))
`
  return [program(`bin/${command}`, text, 0o755)]
}

const moduleOf = (command: string): TreeFile =>
  program(`${PROGRAM_FOLDER}/bin/${command}.mjs`, `import { start } from './start.mjs'\n\nawait start('${command}')\n`)

/** PowerShell runs batch files regardless of its execution policy. `%~dp0` is the folder of the batch file. */
const batchFileOf = (command: string): ReadonlyArray<TreeFile> => {
  const module = moduleOf(command)
  return [module, program(`bin/${command}.cmd`, `@node.exe "%~dp0..\\${module.path.replaceAll('/', '\\')}" %*\r\n`)]
}

const commandFiles = (command: string, runtime: NodeRuntime | undefined): ReadonlyArray<TreeFile> => {
  if (runtime === undefined) return system.awsClient.hasBatchFiles ? batchFileOf(command) : scriptOf(command)
  const module = moduleOf(command)
  return [module, program(`bin/${command}`, launcherText(runtime, module.path), 0o755)]
}

/**
 * The initial configuration file, as AWS's packages install it. The file contains no paths, because `etc/customerCA.crt` and `run` are the
 * defaults. The tree can therefore be copied into an image.
 */
const unconfigured = (): string => {
  const servers = [{ hostname: HOSTNAME_PLACEHOLDER, port: HSM_PORT, enable: true }]
  const settings = {
    clusters: [{ type: 'hsm1', cluster: { servers, options: { disable_key_availability_check: false } } }],
    logging: { log_type: 'file', log_level: 'info', log_interval: 'daily' },
  }
  return `${JSON.stringify(settings, undefined, 2)}\n`
}

const settingsOf = (prefix: string, tools: ReadonlyArray<ClientTool>): ReadonlyArray<TreeFile> => {
  const home = settingsHomeOf(prefix)
  const at = (path: string): TreeFile => program(nameIn(prefix, path), unconfigured())
  return [
    ...tools.map((tool) => ({ ...at(settingsIn(home, tool)), isSettings: true })),
    at(join(home, UNCONFIGURED_PATH)),
  ]
}

const NO_MODULE =
  'there is no PKCS#11 module that loads on this machine. Install a release of hsmlab, or a C compiler and hsmlab again: docs/start/installation.md'

/**
 * The engine and the provider `cloudhsm`. OpenSSL finds them through links in its own folders, or by the name cloudhsm.so in
 * the folders that OPENSSL_ENGINES and OPENSSL_MODULES name.
 */
const opensslLibraries = (): ReadonlyArray<FileCopy> => {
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

/**
 * The jar is installed under three names: a pom.xml uses the version of AWS's client, a script may use hsmlab's, and the boot class path
 * needs a fixed name. The jar is missing if hsmlab was built without a JDK.
 */
const javaProvider = (): ReadonlyArray<FileCopy> => {
  const jar = jceProvider()
  const versioned = [JCE_VERSION, packageVersion()].map((version) => `java/cloudhsm-jce-${version}.jar`)
  return jar === undefined ? [] : [...versioned, 'lib/cloudhsm-jce.jar'].map((to) => [to, jar] as const)
}

/** The parts that this hsmlab was built without, each with its fix. */
export const missingParts = (): ReadonlyArray<string> => [
  ...(jceProvider() === undefined ? ['the JCE provider. Use a release, or build hsmlab with a JDK 17 or newer'] : []),
  ...(whyNoOpenssl() === undefined && [opensslEngine(), opensslProvider()].includes(undefined)
    ? ['the OpenSSL engine and provider. Use a release, or build hsmlab with a C compiler']
    : []),
]

/** Lists all files to install. Left: a file is missing from the hsmlab package. */
export const treeFiles = async (
  prefix: string,
  runtime: NodeRuntime | undefined,
): Promise<E.Either<Problem, ReadonlyArray<TreeFile>>> => {
  const module = portableModule()
  if (module === undefined) return E.left({ code: 'ModuleMissing', message: `Nothing was installed: ${NO_MODULE}` })
  const root = join(findAbove(import.meta.url, 'packages/cli/bin'), '../../..')
  const ofProvider = providerFiles(prefix)
  const copies: ReadonlyArray<FileCopy> = [
    [MODULE_PATH, module],
    ...opensslLibraries(),
    ...javaProvider(),
    ...ofProvider,
    ...(runtime === undefined ? [] : runtimeFiles(runtime)),
    ['include/pkcs11/cloudhsm_pkcs11_vendor_defs.h', vendorHeader()],
    ...PROGRAM_FILES.map((name) => [`${PROGRAM_FOLDER}/${name}`, join(root, 'packages/cli', name)] as const),
    ['doc/hsmlab/LICENSE', join(root, 'LICENSE')],
    ['doc/hsmlab/NOTICE', join(root, 'NOTICE')],
  ]
  const manifest = { name: 'hsmlab-client', version: packageVersion(), private: true, type: 'module' }
  const ofOpenssl = whyNoOpenssl() === undefined ? (['dyn', 'openssl-provider'] as const) : []
  const ofWindows = ofProvider.length > 0 ? (['ksp'] as const) : []
  const tools: ReadonlyArray<ClientTool> = ['cli', 'pkcs11', 'jce', ...ofOpenssl, ...ofWindows]
  const commands = ['cloudhsm-cli', ...tools.map((tool) => `configure-${tool}`)]
  return E.right([
    ...settingsOf(prefix, tools),
    program(`${PROGRAM_FOLDER}/package.json`, `${JSON.stringify(manifest, undefined, 2)}\n`),
    ...(await Promise.all(copies.map(async ([to, from, mode]) => program(to, await readFile(from), mode)))),
    ...(runtime === undefined ? [] : [program(PROCESSOR_CHECK_PATH, processorCheckText())]),
    // Commands are written last, so that an installed command always has its dependencies.
    ...commands.flatMap((command) => commandFiles(command, runtime)),
  ])
}
