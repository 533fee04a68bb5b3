import { once } from 'node:events'
import { copyFile, mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import type { ExecutionContext } from 'ava'
import { execute, NODE, type Program, spawn } from '@hsmlab/ports/programs'
import { requireWine, type Wine } from '@hsmlab/ports/wine'
import { ownAddress } from '../../support/network.ts'
import { type Arguments, PIN, type Instance, startInstance } from '../../support/instance.ts'
import { root } from '../../support/repository.ts'
import { run } from '../../support/run.ts'
import { hasTools, optionalTool, toolOf } from '../../support/tools.ts'

const SOURCES = join(root, 'test/windows/ksp')
const MODULE = join(root, 'packages/pkcs11-module')

/** Sends one command to StartupHook.cs, and resolves to its response. An error is its status, such as `0x80090016`. */
export type Dotnet = (...command: Arguments) => Promise<string>

/** Wine with the stand-in for ncrypt.dll, and a working folder for one test. */
export type Machine = Readonly<{
  wine: Wine
  cwd: string
  /** The Linux path at which Windows looks for the provider. */
  library: string
  /** Compiles a C program of this folder, and returns its path. */
  compile: (name: string, ...options: Arguments) => Promise<string>
  /** Starts .NET. It exits after the test, or at `dotnet('exit')`. */
  startDotnet: (env: NodeJS.ProcessEnv) => Dotnet
  /** Runs OpenSSL for Linux. Rejects if it fails. */
  openssl: (...args: Arguments) => Promise<string>
}>

const WARNINGS = ['-std=c11', '-Wall', '-Wextra', '-Werror']

const prepare = async ({ driveC }: Wine, compiler: Program, pwsh: Program, runtime: string): Promise<unknown> => {
  const standIn = join(driveC, 'windows/system32/ncrypt.dll')
  await rm(standIn)
  const hook = [join(SOURCES, 'StartupHook.cs'), runtime, join(driveC, 'StartupHook.dll')]
  const keyStrength = ['key-strength.c', 'key-strength.def'].map((name) => join(SOURCES, name))
  return Promise.all([
    execute(NODE, [join(MODULE, 'build.mjs'), '--ready-made', 'win32-x64']),
    execute(compiler, [...WARNINGS, '-shared', '-o', standIn, join(SOURCES, 'ncrypt.c')]),
    execute(compiler, [...WARNINGS, '-shared', '-o', join(driveC, 'key-strength.dll'), ...keyStrength, '-lbcrypt']),
    execute(pwsh, ['-NoProfile', '-File', join(SOURCES, 'compile.ps1'), ...hook]),
  ])
}

const dotnetIn = (t: ExecutionContext, wine: Wine, runtime: string, cwd: string, own: NodeJS.ProcessEnv): Dotnet => {
  const env = {
    ...wine.env,
    // .NET's own libraries do not load while mscoree is disabled.
    WINEDLLOVERRIDES: `${wine.env['WINEDLLOVERRIDES']};ncrypt=n;mscoree=b`,
    DOTNET_STARTUP_HOOKS: 'C:\\StartupHook.dll',
    DOTNET_SYSTEM_GLOBALIZATION_INVARIANT: '1',
    ...own,
  }
  const child = spawn(wine.loader, [join(runtime, 'pwsh.exe')], { cwd, env })
  const exited = once(child, 'exit')
  let errors = ''
  child.stderr.on('data', (chunk: Buffer) => (errors += chunk.toString()))
  const responses = createInterface({ input: child.stdout })[Symbol.asyncIterator]()
  const exit = async (): Promise<string> => {
    child.stdin.end()
    return String((await exited)[0])
  }
  t.teardown(async () => void (await exit()))
  return async (...command) => {
    if (command[0] === 'exit') return exit()
    child.stdin.write(`${command.join('\t')}\n`)
    const response = await responses.next()
    if (response.done === true) throw new Error(`.NET has exited: ${errors}`)
    return response.value
  }
}

let prepared: Promise<unknown> | undefined

/** Returns `undefined` if the test was skipped. The tests of a file share System32, so they must be serial. */
export const requireMachine = async (t: ExecutionContext): Promise<Machine | undefined> => {
  const runtime = optionalTool(t, 'PowerShell for Windows')
  const pwsh = runtime && optionalTool(t, 'pwsh')
  const wine = pwsh && hasTools(t, 'x86_64-w64-mingw32-gcc', 'openssl') ? await requireWine(t) : undefined
  if (runtime === undefined || pwsh === undefined || wine === undefined) return undefined
  const compiler = toolOf(t, 'x86_64-w64-mingw32-gcc')
  await (prepared ??= prepare(wine, compiler, pwsh, runtime))
  const cwd = await mkdtemp(join(wine.driveC, 'ksp '))
  await writeFile(join(cwd, 'message'), 'A message to sign')
  return {
    wine,
    cwd,
    library: join(wine.driveC, 'windows/system32/cloudhsm_ksp.dll'),
    startDotnet: (env) => dotnetIn(t, wine, runtime, cwd, env),
    compile: async (name, ...options) => {
      const program = join(cwd, `${name}.exe`)
      await execute(compiler, [...WARNINGS, '-o', program, join(SOURCES, `${name}.c`), ...options])
      return program
    },
    openssl: async (...args) => {
      const { status, text } = await run(toolOf(t, 'openssl'), args, { cwd })
      if (status !== 0) throw new Error(`openssl ${args.join(' ')}: ${text}`)
      return text
    },
  }
}

/** `env` has the settings and the login for the provider. `log` is the path of its log. */
export type ConnectedMachine = Machine & Readonly<{ instance: Instance; env: NodeJS.ProcessEnv; log: string }>

/** A machine with the provider in System32, which reaches an instance on Linux over TCP. */
export const requireConnected = async (
  t: ExecutionContext,
  ...options: Arguments
): Promise<ConnectedMachine | undefined> => {
  const machine = await requireMachine(t)
  if (machine === undefined) return undefined
  const { wine, cwd, library } = machine
  await copyFile(join(MODULE, 'dist/ready-made/win32-x64/cloudhsm_ksp.dll'), library)
  t.teardown(() => rm(library))
  const hostname = ownAddress()
  const instance = await startInstance(t, { permanent: true, args: ['--listen', hostname, ...options] })
  const settings = join(cwd, 'etc/cloudhsm-ksp.cfg')
  await mkdir(join(cwd, 'etc'))
  await copyFile(join(instance.data, 'customerCA.crt'), join(cwd, 'etc/customerCA.crt'))
  await writeFile(settings, JSON.stringify({ clusters: [{ cluster: { servers: [{ hostname }] } }] }))
  const env = { CLOUDHSM_CONFIG_FILENAME: wine.path(settings), CLOUDHSM_PIN: PIN }
  return { ...machine, instance, env, log: join(cwd, 'run/cloudhsm-ksp.log') }
}

/** .NET signs a message with an open key, and OpenSSL verifies the signature with the key that the provider exports. */
export const signs = async (
  t: ExecutionContext,
  { openssl }: Machine,
  dotnet: Dotnet,
  [name, hash = 'SHA256', padding = 'pkcs1']: readonly [name: string, hash?: string, padding?: string],
): Promise<void> => {
  t.is(await dotnet('public', name, 'public.pem'), 'done')
  t.is(await dotnet('sign', name, hash, padding, 'message', 'signature'), 'done', `${name} ${hash} ${padding}`)
  const options = padding === 'pss' ? ['-sigopt', 'rsa_padding_mode:pss', '-sigopt', 'rsa_pss_saltlen:digest'] : []
  const files = ['-verify', 'public.pem', '-signature', 'signature', 'message']
  t.is(await openssl('dgst', `-${hash}`, ...options, ...files), 'Verified OK\n')
}
