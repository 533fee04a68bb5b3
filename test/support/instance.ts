import type { ChildProcess } from 'node:child_process'
import { once } from 'node:events'
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as after } from 'node:timers/promises'
import type { InstanceStatus } from '@hsmlab/operator-api'
import { NODE } from '@hsmlab/ports/programs'
import { canRunInProcess, type CommandRunner, commandRunners, type OwnProgram } from './command-runner.ts'
import { root } from './repository.ts'
import type { Enter } from './own-network.ts'
import { killGroup, launch, type CommandResult, run } from './run.ts'
import { borrowHost } from './warm-host.ts'

const READY_MILLIS_MAX = 180_000
const STOP_MILLIS_MAX = 10_000
const IS_MEASURING_COVERAGE = process.env['NODE_V8_COVERAGE'] !== undefined

/** Path of one of the commands that the repository ships. */
export const bin = (name: OwnProgram): string => join(root, 'packages/cli/bin', `${name}.mjs`)

/** The addresses and clusters of an instance at its start, as `hsmlab up --json` prints them. */
export type Ready = Readonly<{
  pid: number
  endpoint: string
  controlSocket: string
  clientSocket: string
  pkcs11Socket: string
  /** The URL of the console. Unlike the link of `up`, it has the token, so that a test can open it many times. */
  console: string
  clusters: ReadonlyArray<Readonly<{ clusterId: string; state: string }>>
}>

export type Arguments = ReadonlyArray<string>

/** The user that `cloudhsm-cli` logs in as in single-command mode. `there`: the user on the destination cluster of a replication. */
export type CliLogin = Readonly<{ role: 'admin' | 'crypto-user'; pin: string; there?: Omit<CliLogin, 'there'> }>
export const ADMIN: CliLogin = { role: 'admin', pin: 'admin:password1' }
export const USER1: CliLogin = { role: 'crypto-user', pin: 'user1:password1' }
export const PIN = USER1.pin

type Tool = (...args: Arguments) => Promise<CommandResult>

/** A test, or all tests of a file. Its teardown stops the processes that were started for it. */
export type Owner = Readonly<{ teardown: (end: () => unknown) => void }>

const credentials = (as: CliLogin | undefined): NodeJS.ProcessEnv => ({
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
  status: () => Promise<InstanceStatus>
  cloudhsmCli: (as: CliLogin | undefined, ...args: Arguments) => Promise<CommandResult>
  configure: (tool: `configure-${'cli' | 'pkcs11' | 'jce'}`, ...args: Arguments) => Promise<CommandResult>
}>

/** `env`: the environment of this process, with the variables that `hsmlab env` exports. */
type StartedInstance = Readonly<{ ready: Ready; env: NodeJS.ProcessEnv }>

/** The process of `hsmlab up`. */
export type Running = StartedInstance &
  Readonly<{
    process: ChildProcess
    /** The output of the process so far. */
    said: () => Readonly<{ output: string; errors: string }>
    exited: Promise<number | null>
    /** Sends SIGKILL to the process and all its children. */
    kill: () => Promise<void>
    stop: () => Promise<void>
  }>

export type Instance = Home & StartedInstance
export type PermanentInstance = Home & Running

export type InstanceOptions = Readonly<{
  /** Options of `hsmlab up`. Paths in them must be absolute. */
  args?: Arguments
  /** The text of a file for `--iam`. */
  iam?: string
}>

/** For tests that stop or kill the process, read its output, or read or damage the logs in the data folder. */
export type PermanentOptions = InstanceOptions &
  Readonly<{
    permanent: true
    /** The network namespace of the instance. Commands reach it through its Unix sockets. */
    enter?: Enter
  }>

const homeIn = (t: Owner, folder: string): Home => {
  let runner: CommandRunner | undefined
  let isTornDown = false
  t.teardown(async () => {
    isTornDown = true
    if (runner?.isIdle() === true) commandRunners.release(runner)
    else await runner?.close()
  })
  const data = join(folder, 'data')
  const env = { ...process.env, HSMLAB_DATA: data }
  const node = async (
    program: OwnProgram,
    args: Arguments,
    variables: NodeJS.ProcessEnv = {},
  ): Promise<CommandResult> => {
    // The runner and the folder may belong to another test by now.
    if (isTornDown) throw new Error(`${program} ${args[0]} was called after the teardown of its home`)
    return canRunInProcess(program, args)
      ? (runner ??= commandRunners.acquire()).run({ program, args, folder, data, variables })
      : run(NODE, [bin(program), ...args], { cwd: folder, env: { ...env, ...variables } })
  }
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
    status: () => asked<InstanceStatus>('status'),
    cloudhsmCli: (as, ...args) => node('cloudhsm-cli', args, credentials(as)),
    configure: (tool, ...args) => node(tool, args),
  }
}

/** A home without an instance. */
export const makeHome = async (t: Owner): Promise<Home> => {
  const folder = await mkdtemp(join(tmpdir(), 'hsmlab-home-'))
  t.teardown(() => rm(folder, { recursive: true, force: true }))
  return homeIn(t, folder)
}

/** Parses the output of `hsmlab env` into variables. */
export const exportsOf = (text: string): NodeJS.ProcessEnv =>
  Object.fromEntries([...text.matchAll(/^export (\w+)=(\S*)$/gm)].map(([, name = '', value = '']) => [name, value]))

const environmentOf = async ({ hsmlab }: Home): Promise<NodeJS.ProcessEnv> => ({
  ...process.env,
  ...exportsOf((await hsmlab('env')).stdout.toString()),
})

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

const withToken = (url: string | undefined, env: NodeJS.ProcessEnv): string =>
  url === undefined ? '' : new URL(`#token=${env['HSMLAB_API_TOKEN']}`, url).href

const upIn = async (enter: Enter, t: Owner, home: Home, args: Arguments): Promise<Running> => {
  const unlessGiven = (flag: string, value: string): Arguments =>
    args.some((each) => each.split('=')[0] === flag) ? [] : [flag, value]
  const upArgs = [
    bin('hsmlab'),
    'up',
    '--json',
    ...unlessGiven('--data', home.data),
    ...unlessGiven('--port', '0'),
    ...args,
  ]
  const [command, entered] = enter(NODE, upArgs)
  const child = launch(command, entered, { cwd: home.folder })
  const output = { output: '', errors: '' }
  child.stdout.on('data', (chunk: Buffer) => (output.output += chunk.toString()))
  child.stderr.on('data', (chunk: Buffer) => (output.errors += chunk.toString()))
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
  const ready = await untilReady(child, () => output)
  const env = await environmentOf(home)
  return {
    ready: 'console' in ready ? { ...ready, console: withToken(ready.console, env) } : ready,
    env,
    process: child,
    said: () => output,
    exited,
    kill,
    stop: async () => {
      await home.hsmlab('down')
      await exited
    },
  }
}

/** Runs `hsmlab up` on a data folder that the test has prepared or used before, and waits until it is ready. It is killed at teardown. */
export const up = (t: Owner, home: Home, ...args: Arguments): Promise<Running> => upIn(here, t, home, args)

const argumentsIn = async ({ file }: Home, { args = [], iam }: InstanceOptions): Promise<Arguments> => {
  if (iam === undefined) return args
  await writeFile(file('iam.json'), iam)
  return [...args, '--iam', file('iam.json')]
}

const startPermanent = async (t: Owner, options: PermanentOptions): Promise<PermanentInstance> => {
  const home = await makeHome(t)
  return { ...home, ...(await upIn(options.enter ?? here, t, home, await argumentsIn(home, options))) }
}

const hostedIn = async (home: Home): Promise<Instance> => {
  const addresses = JSON.parse(await readFile(join(home.data, 'instance.json'), 'utf8')) as Ready
  const status = await home.status()
  const clusters = status.clusters.map(({ clusterId, state }) => ({ clusterId, state }))
  const env = await environmentOf(home)
  return { ...home, ready: { ...addresses, console: withToken(status.console, env), clusters }, env }
}

const startThrowAway = async (t: Owner, options: InstanceOptions): Promise<Instance> => {
  const host = await borrowHost((end) => t.teardown(end))
  const home = homeIn(t, host.folder)
  await host.start(await argumentsIn(home, options))
  return hostedIn(home)
}

/** Like `up`, but cheaper, for tests that start many times. `stop` closes the services, and frees the host for the next start. */
export const upOnWarmHost = async (
  t: Owner,
  home: Home,
  ...args: Arguments
): Promise<Instance & Pick<Running, 'stop'>> => {
  const loans: Array<() => unknown> = []
  const giveBack = async (): Promise<void> => void (await loans.pop()?.())
  t.teardown(giveBack)
  const host = await borrowHost((end) => void loans.push(end))
  await host.start(args, home.data)
  return { ...(await hostedIn(home)), stop: () => host.stop().then(giveBack) }
}

/**
 * Starts an instance with a new cluster, and stops it at the teardown of `t`. By default it is a throw-away instance on a warm host. With
 * `permanent` it is a process of `hsmlab up` on a permanent data folder, which is more expensive to start.
 */
export function startInstance(t: Owner, options: PermanentOptions): Promise<PermanentInstance>
export function startInstance(t: Owner, options?: InstanceOptions): Promise<Instance>
export function startInstance(t: Owner, options: InstanceOptions | PermanentOptions = {}): Promise<Instance> {
  return 'permanent' in options ? startPermanent(t, options) : startThrowAway(t, options)
}

/** The lines that the instance has written to its log file so far. */
export const logLinesOf = async ({ data }: Home): Promise<ReadonlyArray<Readonly<Record<string, unknown>>>> =>
  (await readFile(join(data, 'hsmlab.log'), 'utf8'))
    .split('\n')
    .slice(0, -1)
    .map((line) => JSON.parse(line) as Readonly<Record<string, unknown>>)

/** The `data` member of a CloudHSM CLI response. */
export const dataOf = <A>({ stdout, text }: CommandResult): A => {
  try {
    return (JSON.parse(stdout.toString()) as Readonly<{ data: A }>).data
  } catch {
    throw new Error(`no envelope: ${text}`)
  }
}
