import type { ExecutionContext } from 'ava'
import type { ClusterMode } from '@hsmlab/crypto'
import { execute } from '@hsmlab/ports/programs'
import { type TokenServer, LINUX, openTokenServer, type System, type TransportKind } from '../support/house.ts'
import { compile, compileModule, requireModule } from '../support/native.ts'
import { type Command, type ScriptedProgram, startScripted } from '../support/script.ts'

/** A build of the module, and the means to run programs on its platform. Module paths are Linux paths. */
export type Rig = System &
  Readonly<{
    module: string
    /** The same build with a timeout of one second instead of one minute. */
    withShortTimeout: () => Promise<string>
    /** Compiles `native/<name>.c` with these options. */
    command: (name: string, ...options: ReadonlyArray<string>) => Promise<Command>
  }>

export type Build = Readonly<{
  /** Resolves to `undefined` if the test is skipped. */
  require: (t: ExecutionContext) => Promise<Rig | undefined>
  system: 'posix' | 'windows'
}>

/** Compiles the programs with a PKCS#11 header other than the module's. Debian ships it in libnss3-dev. */
export const NSS_HEADER = ['-DWITH_NSS_HEADER', '-I/usr/include/nspr', '-idirafter', '/usr/include']

/** `definitions` are the compiler definitions for a module other than the one from `npm run build`. */
const onLinux = (definitions: ReadonlyArray<string>, header: ReadonlyArray<string>): Build => ({
  system: 'posix',
  require: async (t) => {
    const built = requireModule(t)
    if (built === undefined) return undefined
    return {
      ...LINUX,
      module: definitions.length === 0 ? built : await compileModule(...definitions),
      withShortTimeout: () => compileModule(...definitions, '-DANSWER_SECONDS_MAX=1'),
      command: async (name, ...options) => ({
        program: await compile(name, ...header, ...options),
        words: [],
        env: process.env,
      }),
    }
  },
})

export const THIS_BUILD = onLinux([], [])

/** A build that uses the macOS code paths. */
export const POSIX_ONLY_BUILD = onLinux(['-DPOSIX_ONLY'], NSS_HEADER)

export const PIN = 'user1:password1'

export type Variables = Readonly<Record<string, string>>

export const houseFor = (
  t: ExecutionContext,
  rig: Rig,
  transportKind: TransportKind,
  mode: ClusterMode = 'FIPS',
): Promise<TokenServer> => openTokenServer(t, mode, transportKind, rig)

/** Starts native/p11-script.c. `cwd` is a Linux path. */
export const startIn = async (
  t: ExecutionContext,
  rig: Rig,
  env: Variables,
  { module = rig.module, cwd = process.cwd() } = {},
): Promise<ScriptedProgram> => {
  const command = await rig.command('p11-script')
  const words = [...command.words, rig.path(module)]
  return startScripted(t, { ...command, words, cwd, env: { ...command.env, ...env } })
}

/** Runs a program with the module, a PIN and `more` as arguments, and returns its output lines. Rejects if it fails. */
export const linesOf = async (
  rig: Rig,
  { program, words, env: own }: Command,
  env: Variables,
  ...more: ReadonlyArray<string>
): Promise<ReadonlyArray<string>> => {
  const { stdout } = await execute(program, [...words, rig.path(rig.module), PIN, ...more], { env: { ...own, ...env } })
  return stdout.trim().split('\n')
}

/** The body of a test that needs the build. */
export const withRig =
  (build: Build, run: (t: ExecutionContext, rig: Rig) => Promise<void>) =>
  async (t: ExecutionContext): Promise<void> => {
    const rig = await build.require(t)
    if (rig !== undefined) await run(t, rig)
  }
