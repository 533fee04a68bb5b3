import type { ChildProcess } from 'node:child_process'
import { once } from 'node:events'
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { ExecutionContext } from 'ava'
import { type Program, SH } from '@hsmlab/ports/programs'
import { killGroup, launch, type CommandResult, run } from './run.ts'
import { toolOf } from './tools.ts'

type Arguments = ReadonlyArray<string>

/** A network namespace on the test's virtual switch, with a disk that other hosts cannot see. */
export type Host = Readonly<{
  address: string
  /** The disk's path inside the host. It is the same on every host, and is the working folder of its programs. */
  disk: string
  /** The path at which the test sees a file of the host's disk. */
  file: (name: string) => string
  run: (command: Program, args: Arguments, env?: NodeJS.ProcessEnv) => Promise<CommandResult>
  /** Starts a program that runs until `kill`. */
  start: (command: Program, args: Arguments, env?: NodeJS.ProcessEnv) => ReturnType<typeof launch>
  /** Sends SIGKILL to every program that `start` has started. */
  kill: () => Promise<void>
  /** Silently drops all packets from and to other hosts. */
  cut: () => Promise<void>
  heal: () => Promise<void>
}>

const DROP_ALL = ['input', 'output']
  .map((hook) => {
    const own = `${hook === 'input' ? 'iif' : 'oif'} lo accept`
    return `add chain inet cut ${hook} { type filter hook ${hook} priority 0; policy drop; }; add rule inet cut ${hook} ${own}`
  })
  .join('; ')

/** Starts a process that keeps new namespaces alive until the test ends. */
const keep = async (t: ExecutionContext, script: string, ...args: Arguments): Promise<string> => {
  const ready = `${script} && echo up && exec cat`
  const keeper = launch(toolOf(t, 'unshare'), [
    '--net',
    '--mount',
    '--propagation',
    'private',
    SH,
    '-c',
    ready,
    'sh',
    ...args,
  ])
  t.teardown(() => killGroup(keeper))
  const [firstOutput] = (await Promise.race([once(keeper.stdout, 'data'), once(keeper.stderr, 'data')])) as [Buffer]
  if (firstOutput.toString() !== 'up\n') throw new Error(`no namespaces: ${firstOutput.toString()}`)
  return String(keeper.pid)
}

const must = async (ran: Promise<CommandResult>): Promise<void> => {
  const { status, text } = await ran
  if (status !== 0) throw new Error(text)
}

/**
 * Creates a virtual switch, and returns a function that adds hosts to it. The hosts reach only each other. Needs root, `ip`, `nft`,
 * `unshare` and `nsenter`.
 */
export const ownHosts = async (t: ExecutionContext): Promise<() => Promise<Host>> => {
  const [ip, nft, nsenter] = [toolOf(t, 'ip'), toolOf(t, 'nft'), toolOf(t, 'nsenter')]
  const disk = await mkdtemp(join(tmpdir(), 'hsmlab-host-'))
  t.teardown(() => rm(disk, { recursive: true, force: true }))
  const hub = await keep(t, '"$1" link add switch type bridge && "$1" link set switch up', ip)
  let count = 0

  return async () => {
    count += 1
    // Addresses for documentation (RFC 5737).
    const [address, port] = [`192.0.2.${count}`, `port${count}`]
    const plug = `mount -t tmpfs disk "$2" && "$1" link set lo up && "$1" link add eth0 type veth peer name ${port} netns ${hub}`
    const keeper = await keep(t, `${plug} && "$1" addr add ${address}/24 dev eth0 && "$1" link set eth0 up`, ip, disk)
    await must(run(nsenter, ['--target', hub, '--net', ip, 'link', 'set', port, 'master', 'switch', 'up']))

    const inside = (command: Program, args: Arguments, more: NodeJS.ProcessEnv = {}) => {
      const enter = ['--target', keeper, '--net', '--mount', SH, '-c', 'cd "$0" && exec "$@"', disk]
      const env = { ...process.env, HOME: disk, TMPDIR: disk, HSMLAB_DATA: join(disk, 'data'), ...more }
      return [nsenter, [...enter, command, ...args], { env }] as const
    }
    const started: ChildProcess[] = []
    const kill = async (): Promise<void> => {
      const running = started.splice(0).filter(({ exitCode, signalCode }) => exitCode === null && signalCode === null)
      const ended = running.map((child) => once(child, 'exit'))
      for (const child of running) killGroup(child)
      await Promise.all(ended)
    }
    t.teardown(kill)
    return {
      address,
      disk,
      file: (name) => join('/proc', keeper, 'root', disk, name),
      run: (...args) => run(...inside(...args)),
      start: (...args) => {
        const child = launch(...inside(...args))
        started.push(child)
        return child
      },
      kill,
      cut: () => must(run(...inside(nft, [`add table inet cut; ${DROP_ALL}`]))),
      heal: () => must(run(...inside(nft, ['delete table inet cut']))),
    }
  }
}
