import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { delimiter, join, resolve } from 'node:path'
import type { ExecutionContext } from 'ava'
import { NPM, NODE, ownProgram, type Program } from '@hsmlab/ports/programs'
import { exportsOf, type Owner, PIN, type Arguments } from '../support/instance.ts'
import { root } from '../support/repository.ts'
import { type CommandResult, run } from '../support/run.ts'
import { requireTool, toolOf } from '../support/tools.ts'

type PackedTarball = Readonly<{ filename: string; size: number; files: ReadonlyArray<Readonly<{ path: string }>> }>

/** The packed npm package. */
export type Tarball = Readonly<{ path: string; size: number; files: ReadonlyArray<string> }>

/** npm may need CA certificates for its registry, which scripts/test-runner/run-job.mjs hides from other programs. */
export const NODE_EXTRA_CA_CERTS = process.env['HSMLAB_REGISTRY_CA_CERTS'] ?? process.env['NODE_EXTRA_CA_CERTS']

/** The first `npm pack` in a clone builds the libraries for other machines, and the types. */
const NPM_MILLIS_MAX = 900_000

export const npm = async (args: Arguments, cwd: string, variables: NodeJS.ProcessEnv = {}): Promise<CommandResult> => {
  const env = { ...process.env, NODE_EXTRA_CA_CERTS, ...variables }
  const result = await run(NPM, args, { cwd, env, millisMax: NPM_MILLIS_MAX })
  if (result.status !== 0) throw new Error(`npm ${args.join(' ')}: ${result.text}`)
  return result
}

export const makeFolder = async (t: Owner): Promise<string> => {
  const folder = await mkdtemp(join(tmpdir(), 'hsmlab-install-'))
  t.teardown(() => rm(folder, { recursive: true, force: true }))
  return folder
}

/** Runs `npm pack` on the repository. */
export const pack = async (t: Owner): Promise<Tarball> => {
  const folder = await makeFolder(t)
  const { stdout } = await npm(['pack', '--json', '--silent', '--pack-destination', folder], root)
  const [packed] = JSON.parse(stdout.toString()) as ReadonlyArray<PackedTarball>
  if (packed === undefined) throw new Error('npm packed nothing')
  return { path: join(folder, packed.filename), size: packed.size, files: packed.files.map(({ path }) => path) }
}

/** A folder with hsmlab installed, and functions that run commands in it. */
export type Installation = Readonly<{
  folder: string
  /** Runs Node, npm or an installed command. The command may fail. */
  type: (command: string, ...args: Arguments) => Promise<CommandResult>
  /** Like `type`, but the command must succeed. */
  done: (command: string, ...args: Arguments) => Promise<CommandResult>
}>

/** The installed commands come first on the PATH, and the environment does not refer to the repository. */
const placeIn = (t: ExecutionContext, folder: string, commands: string): Installation => {
  const env = { ...process.env, PATH: [commands, process.env['PATH']].join(delimiter) }
  const programOf = (command: string): Program =>
    command === NODE ? NODE : command === 'npm' ? NPM : ownProgram(resolve(commands, command))
  const type: Installation['type'] = (command, ...args) => run(programOf(command), args, { cwd: folder, env })
  const done: Installation['done'] = async (command, ...args) => {
    const result = await type(command, ...args)
    t.is(result.status, 0, `${command} ${args.join(' ')}\n${result.text}`)
    return result
  }
  return { folder, type, done }
}

/** Runs `npm install ARGS` in an empty folder. */
export const installInProject = async (t: ExecutionContext, ...args: Arguments): Promise<Installation> => {
  const folder = await makeFolder(t)
  await writeFile(join(folder, 'package.json'), '{ "type": "module" }')
  await npm(['install', '--prefer-offline', ...args], folder)
  return placeIn(t, folder, join(folder, 'node_modules/.bin'))
}

/** Runs `npm install --global ARGS` with a temporary prefix. */
export const installGlobally = async (t: ExecutionContext, ...args: Arguments): Promise<Installation> => {
  const folder = await makeFolder(t)
  const prefix = join(folder, 'global')
  await mkdir(prefix)
  await npm(['install', '--global', '--prefix', prefix, '--prefer-offline', ...args], folder)
  return placeIn(t, folder, join(prefix, 'bin'))
}

/** Starts the installed hsmlab, and stops it after the test. */
export const start = async (
  t: ExecutionContext,
  { done, type }: Installation,
  ...args: Arguments
): Promise<NodeJS.ProcessEnv> => {
  t.teardown(() => type('hsmlab', 'down'))
  await done('hsmlab', 'up', '--detach', '--port', '0', ...args)
  return exportsOf((await done('hsmlab', 'env')).stdout.toString())
}

/** Generates a key and signs with pkcs11-tool, using the module that `hsmlab env` exports. */
export const signs = async (t: ExecutionContext, place: Installation, env: NodeJS.ProcessEnv): Promise<void> => {
  if (requireTool(t, 'pkcs11-tool') === undefined) return
  const { HSMLAB_PKCS11_MODULE: module } = env
  if (module === undefined) return t.fail('hsmlab env names no module')
  const tool = async (...args: Arguments): Promise<void> => {
    const all = ['--module', module, '--login', '--pin', PIN, ...args]
    const { status, text } = await run(toolOf(t, 'pkcs11-tool'), all, {
      cwd: place.folder,
      env: { ...process.env, ...env },
    })
    t.is(status, 0, text)
  }
  await writeFile(join(place.folder, 'message'), 'message')
  await tool('--keypairgen', '--private', '--key-type', 'EC:prime256v1', '--id', '01')
  const files = ['--input-file', 'message', '--output-file', 'signature']
  await tool('--sign', '--id', '01', '--mechanism', 'ECDSA-SHA256', ...files)
  await tool(
    '--verify',
    '--id',
    '01',
    '--mechanism',
    'ECDSA-SHA256',
    '--input-file',
    'message',
    '--signature-file',
    'signature',
  )
}
