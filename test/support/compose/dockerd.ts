import { once } from 'node:events'
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import type { ExecutionContext } from 'ava'
import { leaveOut, type Program, SH, spawn } from '@hsmlab/ports/programs'
import { type Enter, ownNetwork } from '../own-network.ts'
import { until } from '../until.ts'
import { type CommandResult, run } from '../run.ts'
import { hasTools, optionalTool, toolOf } from '../tools.ts'

/** A command that must succeed. */
export type Command = (...args: ReadonlyArray<string>) => Promise<CommandResult>

export type Docker = Readonly<{
  docker: Command
  env: NodeJS.ProcessEnv
  /** Runs a command in the daemon's network namespace, where published ports are reachable. */
  enter: Enter
  tool: (name: 'docker' | 'ldd' | 'tar') => Program
}>

/** Runs `name` with `env`. Throws with the command's output if it fails. */
export const commandWith =
  (name: Program, env: NodeJS.ProcessEnv, cwd?: string): Command =>
  async (...args) => {
    const result = await run(name, args, { env, ...(cwd === undefined ? {} : { cwd }) })
    if (result.status !== 0) throw new Error(`${name} ${args.join(' ')}: ${result.text}`)
    return result
  }

/** Selects the classic builder, which works with docker-compose 1.29 and without buildx. */
const CLASSIC = { DOCKER_BUILDKIT: '0', COMPOSE_DOCKER_CLI_BUILD: '0' }

/** Checks for tools and privileges that even a CI machine may lack. Without them, the test is skipped and counted. */
const canStartDocker = async (t: ExecutionContext): Promise<boolean> => {
  const needs = ['root', 'dockerd', 'docker', 'busybox'] as const
  if (needs.some((name) => optionalTool(t, name) === undefined) || !hasTools(t, ...needs)) return false
  const { status } = await run(toolOf(t, 'unshare'), ['--net', '--mount', 'true'])
  if (status !== 0) leaveOut(t, 'docker cannot run: this machine allows no namespaces', true)
  return status === 0
}

/** Returns the reason why a container cannot run on its own network, or `undefined` if it can. The check does not involve hsmlab. */
const whyNoContainer = async (t: ExecutionContext, { env }: Docker): Promise<string | undefined> => {
  const script = `tar -C "$1" -ch busybox | docker import - probe && docker network create probe &&
    docker run --rm --network probe probe /busybox true && docker network rm probe`
  const { status, stderr } = await run(SH, ['-c', script, 'sh', dirname(toolOf(t, 'busybox'))], { env })
  return status === 0 ? undefined : stderr
}

/**
 * Starts a private Docker daemon in a private network namespace, without touching the machine's daemon, bridges or packet filter. If Docker
 * cannot run, skips the test and returns `undefined`.
 */
export const startDockerd = async (t: ExecutionContext): Promise<Docker | undefined> => {
  if (!(await canStartDocker(t))) return undefined
  const enter = await ownNetwork(t, toolOf(t, 'busybox'))
  const folder = await mkdtemp(join(tmpdir(), 'hsmlab-docker-'))
  const at = (name: string): string => join(folder, name)
  const host = `unix://${at('docker.sock')}`
  const places = ['--data-root', at('data'), '--exec-root', at('exec'), '--pidfile', at('pid'), '--host', host]
  // Under one parent group, all containers together would get only as much processor time as one busy process beside them.
  const daemon = [
    toolOf(t, 'dockerd'),
    ...places,
    '--exec-opt',
    'native.cgroupdriver=cgroupfs',
    '--cgroup-parent',
    '/',
    '--log-level',
    'error',
  ]
  // The daemon's mounts disappear with its processes, also if they are killed.
  const child = spawn(...enter(toolOf(t, 'unshare'), ['--mount', '--propagation', 'slave', ...daemon]), {
    stdio: ['ignore', 'ignore', 'pipe'],
  })
  let errors = ''
  child.stderr?.on('data', (chunk: Buffer) => (errors += chunk.toString()))
  const ended = once(child, 'exit')
  const killAtExit = (): void => void child.kill('SIGTERM')
  process.once('exit', killAtExit)
  const env = { ...process.env, ...CLASSIC, DOCKER_HOST: host }
  t.teardown(async () => {
    child.kill('SIGTERM')
    await ended
    process.off('exit', killAtExit)
    await rm(folder, { recursive: true, force: true })
  })
  await until(
    () => run(toolOf(t, 'docker'), ['info'], { env }),
    ({ status }) => status === 0 || child.exitCode !== null,
  )
  const docker: Docker = { docker: commandWith(toolOf(t, 'docker'), env), env, enter, tool: (name) => toolOf(t, name) }
  const problem = child.exitCode === null ? await whyNoContainer(t, docker) : errors
  return problem === undefined ? docker : leaveOut(t, `docker cannot run: ${problem.trim().split('\n').at(-1)}`, true)
}
