import type { ChildProcess } from 'node:child_process'
import { once } from 'node:events'
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as after } from 'node:timers/promises'
import { NODE } from '@hsmlab/ports/programs'
import type { ProductStatus } from '@hsmlab/protocol/local'
import { canRunInProcess, type CommandRunner, commandRunner, type OwnProgram } from './command-runner.ts'
import { root } from './repository.ts'
import type { Enter } from './own-network.ts'
import { killGroup, launch, type Ran, run } from './run.ts'

const READY_MILLIS_MAX = 180_000
const STOP_MILLIS_MAX = 10_000
const IS_MEASURING_COVERAGE = process.env['NODE_V8_COVERAGE'] !== undefined

/** Path of one of the commands that the repository ships. */
export const bin = (name: OwnProgram): string => join(root, 'packages/cli/bin', `${name}.mjs`)

/** The output of `hsmlab up --json`. */
export type Ready = Readonly<{
  pid: number
  endpoint: string
  controlSocket: string
  clientSocket: string
  pkcs11Socket: string
  /** The URL of the console. */
  console: string
  readyMillis: number
  clusters: ReadonlyArray<Readonly<{ clusterId: string; state: string }>>
}>

export type Arguments = ReadonlyArray<string>

/** The user that `cloudhsm-cli` logs in as in single-command mode. `there`: the user on the destination cluster of a replication. */
export type As = Readonly<{ role: 'admin' | 'crypto-user'; pin: string; there?: Omit<As, 'there'> }>
export const ADMIN: As = { role: 'admin', pin: 'admin:password1' }
export const USER1: As = { role: 'crypto-user', pin: 'user1:password1' }
export const PIN = USER1.pin

type Tool = (...args: Arguments) => Promise<Ran>

/** A test, or all tests of a file. Its teardown stops the processes that were started for it. */
export type Owner = Readonly<{ teardown: (end: () => unknown) => void }>

const credentials = (as: As | undefined): NodeJS.ProcessEnv => ({
  ...(as === undefined ? {} : { CLOUDHSM_ROLE: as.role, CLOUDHSM_PIN: as.pin }),
  ...(as?.there === undefined
    ? {}
    : { DESTINATION_CLOUDHSM_ROLE: as.there.role, DESTINATION_CLOUDHSM_PIN: as.there.pin }),
})

/** A temporary folder with a data folder in it, and functions that run hsmlab's commands on that data folder. */
export type Home = Readonly<{
  folder: string
  data: string
  file: (name: string) => string
  hsmlab: Tool
  /** Runs `hsmlab … --json`, and parses the output. */
  asked: <A>(...args: Arguments) => Promise<A>
  status: () => Promise<ProductStatus>
  cloudhsmCli: (as: As | undefined, ...args: Arguments) => Promise<Ran>
  configure: (tool: `configure-${'cli' | 'pkcs11' | 'jce'}`, ...args: Arguments) => Promise<Ran>
}>

/** An instance that runs in its own process. */
export type Running = Readonly<{
  ready: Ready
  /** The variables that `hsmlab env` exports. */
  env: NodeJS.ProcessEnv
  process: ChildProcess
  /** The output of the process so far. */
  said: () => Readonly<{ output: string; errors: string }>
  exited: Promise<number | null>
  /** Sends SIGKILL to the process and all its children. */
  kill: () => Promise<void>
  stop: () => Promise<void>
}>

export const makeHome = async (t: Owner): Promise<Home> => {
  const folder = await mkdtemp(join(tmpdir(), 'hsmlab-story-'))
  let runner: CommandRunner | undefined
  t.teardown(async () => {
    await runner?.close()
    await rm(folder, { recursive: true, force: true })
  })
  const data = join(folder, 'data')
  const env = { ...process.env, HSMLAB_DATA: data }
  const node = (name: OwnProgram, args: Arguments, more: NodeJS.ProcessEnv = {}): Promise<Ran> =>
    canRunInProcess(name, args)
      ? (runner ??= commandRunner({ cwd: folder, env })).run(name, args, more)
      : run(NODE, [bin(name), ...args], { cwd: folder, env: { ...env, ...more } })
  const asked = async <A>(...args: Arguments): Promise<A> => {
    const { stdout, text } = await node('hsmlab', [...args, '--json'])
    try {
      return JSON.parse(stdout.toString()) as A
    } catch {
      throw new Error(`hsmlab ${args.join(' ')} --json: ${text}`)
    }
  }
  return {
    folder,
    data,
    file: (name) => join(folder, name),
    hsmlab: (...args) => node('hsmlab', args),
    asked,
    status: () => asked<ProductStatus>('status'),
    cloudhsmCli: (as, ...args) => node('cloudhsm-cli', args, credentials(as)),
    configure: (tool, ...args) => node(tool, args),
  }
}

/** Parses the output of `hsmlab env` into variables. */
export const exportsOf = (text: string): NodeJS.ProcessEnv =>
  Object.fromEntries([...text.matchAll(/^export (\w+)=(\S*)$/gm)].map(([, name = '', value = '']) => [name, value]))

/** Resolves to the instance's ready message. Rejects with its output if it exits first or reports a failed start. */
const untilReady = (child: ChildProcess, said: Running['said']): Promise<Ready> =>
  new Promise((resolve, reject) => {
    const fail = (why: string): void => reject(new Error(`${why}: ${JSON.stringify(said())}`))
    const late = setTimeout(() => {
      killGroup(child)
      fail('the instance is not ready in time')
    }, READY_MILLIS_MAX)
    child.once('exit', (status) => {
      clearTimeout(late)
      fail(`the instance ended with ${status}`)
    })
    child.stdout?.on('data', () => {
      const { output } = said()
      if (!output.endsWith('}\n')) return
      clearTimeout(late)
      const message = JSON.parse(output) as Ready | Readonly<{ error: unknown }>
      if ('error' in message) fail('the instance did not start')
      else resolve(message)
    })
  })

const here: Enter = (command, args) => [command, args]

const upIn = async (enter: Enter, t: Owner, home: Home, args: Arguments): Promise<Running> => {
  const upArgs = [bin('hsmlab'), 'up', '--json', '--data', home.data, '--port', '0', ...args]
  const [command, entered] = enter(NODE, upArgs)
  const child = launch(command, entered, { cwd: home.folder })
  const said = { output: '', errors: '' }
  child.stdout.on('data', (chunk: Buffer) => (said.output += chunk.toString()))
  child.stderr.on('data', (chunk: Buffer) => (said.errors += chunk.toString()))
  const exited = once(child, 'exit').then(([status]) => status as number | null)
  const kill = async (): Promise<void> => {
    killGroup(child)
    await exited
  }
  t.teardown(async () => {
    // V8 writes the coverage of a process only when it exits normally.
    if (IS_MEASURING_COVERAGE && child.kill('SIGTERM')) {
      await Promise.race([exited, after(STOP_MILLIS_MAX, undefined, { ref: false })])
    }
    await kill()
  })
  const ready = await untilReady(child, () => said)
  const { stdout } = await home.hsmlab('env')
  return {
    ready,
    env: { ...process.env, ...exportsOf(stdout.toString()) },
    process: child,
    said: () => said,
    exited,
    kill,
    stop: async () => {
      await home.hsmlab('down')
      await exited
    },
  }
}

/** Starts an instance on the home's data folder, and waits until it is ready. It is stopped after the test. */
export const up = (t: Owner, home: Home, ...args: Arguments): Promise<Running> => upIn(here, t, home, args)

export type Instance = Home & Running

/** Starts an instance for one test in a separate network namespace. Commands reach it through its Unix sockets. */
export const startInstanceIn = async (enter: Enter, t: Owner, ...args: Arguments): Promise<Instance> => {
  const home = await makeHome(t)
  return { ...home, ...(await upIn(enter, t, home, args)) }
}

/** Starts an instance for one test. */
export const startInstance = (t: Owner, ...args: Arguments): Promise<Instance> => startInstanceIn(here, t, ...args)

/** The `data` member of a CloudHSM CLI response. */
export const dataOf = <A>({ stdout, text }: Ran): A => {
  try {
    return (JSON.parse(stdout.toString()) as Readonly<{ data: A }>).data
  } catch {
    throw new Error(`no envelope: ${text}`)
  }
}
