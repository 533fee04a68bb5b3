import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import type { ExecutionContext } from 'ava'
import { type Home, PIN, type Running, type Arguments } from './instance.ts'
import { type CommandResult, run } from './run.ts'
import { hasTools, inTrixie, type ModuleName, requireTool, type ToolName, toolOf } from './tools.ts'

type Tool = (...toolArgs: Arguments) => Promise<CommandResult>

/** Real PKCS#11 programs that are connected to an instance. Unless noted otherwise, a failed call fails the test. */
export type Programs = Readonly<{
  /** Runs `pkcs11-tool --module …`. The command may fail. */
  tool: Tool
  /** Like `tool`, but the command must succeed. */
  succeeds: Tool
  /** Like `succeeds`, but logged in. */
  asUser: Tool
  openssl: (...toolArgs: Arguments) => Promise<string>
  /** Runs another tool that the test has required, with the instance's environment. The command may fail. */
  command: (name: ToolName, ...toolArgs: Arguments) => Promise<CommandResult>
  /** The path of the PKCS#11 module, as the programs see it. */
  module: string
  /** Path of a file in the test's folder, as the programs see it. */
  seen: (name: string) => string
  /** Exports the public key of a pair as PEM for plain OpenSSL, and returns the file name. */
  exportKey: (id: string) => Promise<string>
}>

/** A running instance, local or in containers. */
export type Reachable = Home & Pick<Running, 'env'>

/** The instance's environment for a program that sees the test's folder at `folder`. */
const environment = ({ env, data }: Reachable, folder: string): NodeJS.ProcessEnv => ({
  ...env,
  P11_KIT_SERVER_ADDRESS: `unix:path=${join(folder, 'data', 'pkcs11.sock')}`,
  HSMLAB_DATA: data,
})

const checked =
  (t: ExecutionContext, tool: Tool): Tool =>
  async (...toolArgs) => {
    const result = await tool(...toolArgs)
    t.is(result.status, 0, `${toolArgs.join(' ')}\n${result.text}`)
    return result
  }

/** SubjectPublicKeyInfo up to the point (RFC 5480), by the DER of the curve's OID. */
const SPKI_PREFIXES: Readonly<Record<string, string>> = {
  '06082a8648ce3d030107': '3059301306072a8648ce3d020106082a8648ce3d030107034200',
  '06052b81040022': '3076301006072a8648ce3d020106052b81040022036200',
}

/** pkcs11-tool 0.23 cannot export public keys above P-256, so this builds the key from the tool's listing. */
const spkiOf = (listing: string): Buffer | undefined => {
  const prefix = SPKI_PREFIXES[/EC_PARAMS: +([0-9a-f]+)/.exec(listing)?.[1] ?? '']
  // A DER OCTET STRING of less than 128 bytes.
  const point = /EC_POINT: +04[0-9a-f]{2}(04[0-9a-f]+)/.exec(listing)?.[1]
  return prefix === undefined || point === undefined ? undefined : Buffer.from(prefix + point, 'hex')
}

const programs = (
  t: ExecutionContext,
  { file }: Home,
  seen: Programs['seen'],
  module: string,
  command: Programs['command'],
): Programs => {
  const tool: Tool = (...toolArgs) => command('pkcs11-tool', '--module', module, ...toolArgs)
  const succeeds = checked(t, tool)
  const asUser: Tool = (...toolArgs) => succeeds('--login', '--pin', PIN, ...toolArgs)
  const opensslSucceeds = checked(t, (...toolArgs) => command('openssl', ...toolArgs))
  return {
    tool,
    command,
    module,
    succeeds,
    asUser,
    seen,
    openssl: async (...toolArgs) => (await opensslSucceeds(...toolArgs)).text,
    exportKey: async (id) => {
      const { text } = await succeeds('--list-objects', '--type', 'pubkey')
      const der = `${id}.der`
      const listing = text
        .split(/^(?=Public Key Object)/m)
        .find((object) => new RegExp(`ID: +${id}$`, 'm').test(object))
      const spki = spkiOf(listing ?? '')
      if (spki !== undefined) await writeFile(file(der), spki)
      else await succeeds('--read-object', '--type', 'pubkey', '--id', id, '--output-file', seen(der))
      const pem = `${id}.pem`
      await opensslSucceeds('pkey', '-pubin', '-inform', 'DER', '-in', seen(der), '-out', seen(pem))
      return seen(pem)
    },
  }
}

/** The system's programs, with p11-kit's module by default. Debian 12 has p11-kit 0.24, which filters many mechanisms. */
export const systemPrograms = (
  t: ExecutionContext,
  instance: Reachable,
  name: ModuleName = 'p11-kit-client.so',
): Programs | undefined => {
  const module = requireTool(t, name)
  if (module === undefined || !hasTools(t, 'pkcs11-tool', 'openssl')) return undefined
  const options = { cwd: instance.folder, env: environment(instance, instance.folder) }
  return programs(t, instance, instance.file, module, (name, ...toolArgs) => run(toolOf(t, name), toolArgs, options))
}

const TRIXIE_MODULE = '/usr/lib/x86_64-linux-gnu/pkcs11/p11-kit-client.so'
const TRIXIE_PATH = '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin'

/** The programs of a Debian 13 root, whose p11-kit 0.25 allows the mechanisms that 0.24 filters. */
export const debian13Programs = (t: ExecutionContext, instance: Reachable): Programs | undefined => {
  const root = requireTool(t, 'trixie')
  if (root === undefined) return undefined
  const env = { ...environment(instance, '/mnt'), PATH: TRIXIE_PATH }
  return programs(
    t,
    instance,
    (name) => `/mnt/${name}`,
    TRIXIE_MODULE,
    (name, ...toolArgs) => {
      const [command, args] = inTrixie(root, instance.folder, [name, ...toolArgs])
      return run(command, args, { env })
    },
  )
}

/** Quotes text as a single shell argument. */
const quoted = (text: string): string => `'${text.replaceAll("'", String.raw`'\\''`)}'`

/** Shell setup that makes the page `name` use Debian 13's versions of these commands. */
export const debian13Commands = (
  t: ExecutionContext,
  instance: Reachable,
  page: string,
  names: ReadonlyArray<string>,
): string | undefined => {
  const root = requireTool(t, 'trixie')
  if (root === undefined) return undefined
  const inFolder = ['sh', '-c', `cd /mnt/data/page-${page} && exec "$@"`, 'sh']
  const [command, args] = inTrixie(root, instance.folder, inFolder)
  const enter = [command, ...args].map(quoted).join(' ')
  const variables = `PATH='${TRIXIE_PATH}' HSMLAB_PKCS11_SOCKET=/mnt/data/pkcs11.sock`
  return names.map((name) => `${name}() { ${variables} ${enter} ${name} "$@"; }`).join('\n')
}

/** Options that read one file of the folder and write another. */
export const files = ({ seen }: Programs, input: string, output: string): Arguments => [
  '--input-file',
  seen(input),
  '--output-file',
  seen(output),
]
