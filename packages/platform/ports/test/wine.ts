import { once } from 'node:events'
import { closeSync, existsSync, mkdtempSync, openSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { onPath, type Program, type Reporter, requireProgram, spawn, spawnSync, TOOLS_FOLDER } from './programs.ts'

/** Tests run Windows programs under Wine, configured as Windows 10. */

export type WineOptions = Readonly<{
  /** A Linux path. */
  cwd?: string
  /** Additional environment variables. Wine builds the program's PATH from WINEPATH. */
  env?: NodeJS.ProcessEnv
  input?: string
}>

/** `text` is all that it printed, standard output first. Lines end with `\n`. */
export type WineResult = Readonly<{ status: number | null; stdout: string; stderr: string; text: string }>

export type WineProcess = Readonly<{
  /** The program's output so far. */
  printed: () => WineResult
  ended: Promise<WineResult>
  /** SIGINT arrives as Ctrl-C, and SIGKILL terminates the program immediately. */
  kill: (signal: 'SIGINT' | 'SIGKILL') => void
}>

export type Wine = Readonly<{
  /** Use it with `env` to start a program on pipes. Node for Windows cannot use Linux pipes, so `start` uses files instead. */
  loader: Program
  env: Readonly<NodeJS.ProcessEnv>
  /** The Linux path of `C:\`. */
  driveC: string
  /** Converts a Linux path to a Windows path. */
  path: (linuxPath: string) => string
  start: (program: string, args: ReadonlyArray<string>, options?: WineOptions) => WineProcess
  run: (program: string, args: ReadonlyArray<string>, options?: WineOptions) => Promise<WineResult>
  /** Stops all programs, and starts Wine's services again. Wine sees only the mounts that existed at its start. */
  restart: () => Promise<void>
  /** Stops all programs in this Wine and removes its files. This also happens when the process exits. */
  close: () => void
}>

/** Generous, for machines under load. A program that exceeds it is killed. */
const RUN_MILLIS_MAX = 300_000

/** Wine 10 fails to list the IPv6 routes, which Java asks for when it seeds its random numbers. */
const JAVA_TOOL_OPTIONS = '-Djava.net.preferIPv4Stack=true'
const JAVA_NOTICE = `Picked up JAVA_TOOL_OPTIONS: ${JAVA_TOOL_OPTIONS}\n`

/** A program may exit after its Wine was closed, when the output files are already removed. */
const textOf = (path: string): string => (existsSync(path) ? readFileSync(path, 'utf8').replaceAll('\r\n', '\n') : '')

const makeWine = (loader: Program, server: Program): Wine => {
  const folder = mkdtempSync(join(tmpdir(), 'hsmlab-wine-'))
  const prefix = join(folder, 'prefix')
  const driveC = join(prefix, 'drive_c')
  const env = {
    PATH: process.env['PATH'],
    LC_ALL: 'C.UTF-8',
    WINEPREFIX: prefix,
    WINEDEBUG: '-all',
    JAVA_TOOL_OPTIONS,
    // Wine would offer to download .NET and a browser, write menus, and open a debugger after a crash. Its desktop would
    // keep the output of the first Java program open.
    WINEDLLOVERRIDES: 'mscoree,mshtml,winemenubuilder.exe,winedbg.exe,explorer.exe=',
  }
  const tellServer = (...options: ReadonlyArray<string>): void => {
    for (const option of options) spawnSync(server, [option], { env, stdio: 'ignore' })
  }
  const close = (): void => {
    process.off('exit', close)
    tellServer('--kill', '--wait')
    rmSync(folder, { recursive: true, force: true })
  }
  process.once('exit', close)

  let count = 0
  const start: Wine['start'] = (program, args, options = {}) => {
    const [input = '', output = '', errors = ''] = [0, 1, 2].map((each) => join(folder, `${count}.${each}`))
    count += 1
    writeFileSync(input, options.input ?? '')
    const stdio = [openSync(input, 'r'), openSync(output, 'a'), openSync(errors, 'a')]
    const child = spawn(loader, [program, ...args], { cwd: options.cwd, env: { ...env, ...options.env }, stdio })
    stdio.forEach((file) => closeSync(file))
    const printed = (): WineResult => {
      const [stdout, stderr] = [textOf(output), textOf(errors).replace(JAVA_NOTICE, '')]
      return { status: child.exitCode, stdout, stderr, text: stdout + stderr }
    }
    return { printed, ended: once(child, 'exit').then(printed), kill: (signal) => void child.kill(signal) }
  }

  return {
    loader,
    env,
    driveC,
    close,
    start,
    restart: async () => {
      // Without --persistent, Wine's own services exit soon after the last program, and take a second to start again.
      tellServer('--kill', '--wait', '--persistent')
      await start('wineboot', []).ended
    },
    path: (path) =>
      (path.startsWith(driveC) ? `C:${path.slice(driveC.length) || '/'}` : `Z:${path}`).replaceAll('/', '\\'),
    run: async (program, args, options) => {
      const { ended, kill } = start(program, args, options)
      const late = setTimeout(() => kill('SIGKILL'), RUN_MILLIS_MAX)
      return ended.finally(() => clearTimeout(late))
    },
  }
}

const boot = async (loader: Program, server: Program): Promise<Wine> => {
  const wine = makeWine(loader, server)
  const set = await wine.run('winecfg', ['-v', 'win10'])
  if (set.status !== 0) throw new Error(`Wine does not start: ${set.text}`)
  await wine.restart()
  return wine
}

const inTools = (name: string): string | undefined => onPath(join(TOOLS_FOLDER, 'bin', name))

let shared: Promise<Wine> | undefined

/**
 * The Wine of this test file, which takes ten seconds to create. Returns `undefined` if the test is skipped. Close it with `closeWine` in
 * `test.after.always`.
 */
export const requireWine = async (t: Reporter): Promise<Wine | undefined> => {
  const loader = requireProgram(t, 'wine', inTools)
  const server = loader && requireProgram(t, 'wineserver', inTools)
  return loader && server && (shared ??= boot(loader, server))
}

export const closeWine = async (): Promise<void> => (await shared)?.close()
