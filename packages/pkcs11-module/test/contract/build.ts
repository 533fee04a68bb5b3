import type { ExecutionContext } from 'ava'
import type { ClusterMode } from '@hsmlab/crypto'
import { execute } from '@hsmlab/ports/programs'
import { type House, LINUX, openHouse, type System, type Way } from '../support/house.ts'
import { compile, compileModule, requireModule } from '../support/native.ts'
import { type Command, type ScriptedProgram, startScripted } from '../support/script.ts'

/** A build of the module, with what runs programs on its system. Paths of modules are those of Linux. */
export type Rig = System &
  Readonly<{
    module: string
    /** The same build that waits for a second, not for a minute. */
    withShortTimeout: () => Promise<string>
    /** Compiles `native/<name>.c` with these options. */
    command: (name: string, ...options: ReadonlyArray<string>) => Promise<Command>
  }>

export type Build = Readonly<{
  /** `undefined` after leaving the test out. */
  require: (t: ExecutionContext) => Promise<Rig | undefined>
  system: 'posix' | 'windows'
}>

/** Makes the programs use a header of PKCS#11 that is not the module's. Debian has it in libnss3-dev. */
export const NSS_HEADER = ['-DWITH_NSS_HEADER', '-I/usr/include/nspr', '-idirafter', '/usr/include']

/** `definitions`: of a module that is not the one of `npm run build`. */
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

/** With the branches that macOS takes. */
export const POSIX_ONLY_BUILD = onLinux(['-DPOSIX_ONLY'], NSS_HEADER)

export const PIN = 'user1:password1'

export type Variables = Readonly<Record<string, string>>

export const houseFor = (t: ExecutionContext, rig: Rig, way: Way, mode: ClusterMode = 'FIPS'): Promise<House> =>
  openHouse(t, mode, way, rig)

/** Starts native/p11-script.c. `cwd` is a path of Linux. */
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

/** The lines of a program that takes the module, a PIN and `more`. Rejects if it fails. */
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
