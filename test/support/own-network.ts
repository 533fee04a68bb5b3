import { once } from 'node:events'
import { createServer, type Socket } from 'node:net'
import type { ExecutionContext } from 'ava'
import { type Program, SH } from '@hsmlab/ports/programs'
import { killGroup, launch, run } from './run.ts'
import { toolOf } from './tools.ts'

/** Wraps a command and its arguments so that it runs in the network namespace. */
export type Enter = (command: Program, args: ReadonlyArray<string>) => readonly [Program, ReadonlyArray<string>]

/** Starts a process that keeps a new network namespace, with its own loopback, alive until the test ends. */
const keepNetwork = async (t: ExecutionContext, busybox: string): Promise<string> => {
  const keeper = launch(toolOf(t, 'unshare'), [
    '--net',
    'sh',
    '-c',
    '"$1" ip link set lo up && echo up && exec cat',
    'sh',
    busybox,
  ])
  t.teardown(() => killGroup(keeper))
  await once(keeper.stdout, 'data')
  return String(keeper.pid ?? '')
}

const entering =
  (t: ExecutionContext, keeper: string): Enter =>
  (command, args) => [toolOf(t, 'nsenter'), [`--net=/proc/${keeper}/ns/net`, command, ...args]]

/**
 * Creates a network namespace with its own loopback, in which every port is free. Needs root. The namespace and Docker's bridges in it are
 * removed after the test.
 */
export const ownNetwork = async (t: ExecutionContext, busybox: string): Promise<Enter> =>
  entering(t, await keepNetwork(t, busybox))

/** Forwards a port of the test's loopback to the same port in the namespace, until the test ends. */
export const forwardPort = async (t: ExecutionContext, enter: Enter, port: number): Promise<void> => {
  const sockets = new Set<Socket>()
  const server = createServer((socket) => {
    const relay = launch(...enter(toolOf(t, 'busybox'), ['nc', '127.0.0.1', String(port)]))
    socket.pipe(relay.stdin)
    relay.stdout.pipe(socket)
    socket.on('error', () => undefined).on('close', () => killGroup(relay))
    sockets.add(socket)
  })
  await once(server.listen(port, '127.0.0.1'), 'listening')
  t.teardown(() => {
    server.close()
    for (const socket of sockets) socket.destroy()
  })
}

/** One of two directly connected hosts. */
export type WiredHost = Readonly<{ address: string; enter: Enter }>

const WIRE = `
  "$1" ip link add near type veth && "$1" ip link set veth0 netns "$2" &&
  "$1" ip addr add "$3/24" dev near && "$1" ip link set near up &&
  nsenter --net="/proc/$2/ns/net" sh -c '"$1" ip addr add "$2/24" dev veth0 && "$1" ip link set veth0 up' sh "$1" "$4"`

/** Two network namespaces that reach each other and nothing else. */
export const wiredHosts = async (
  t: ExecutionContext,
  busybox: string,
): Promise<readonly [near: WiredHost, far: WiredHost]> => {
  const [near, far] = [await keepNetwork(t, busybox), await keepNetwork(t, busybox)]
  // Addresses for documentation (RFC 5737): no other network of this machine has them.
  const addresses = ['192.0.2.1', '192.0.2.2'] as const
  const [command, args] = entering(t, near)(SH, ['-c', WIRE, 'sh', busybox, far, ...addresses])
  const wired = await run(command, args)
  if (wired.status !== 0) throw new Error(`no wire between the networks: ${wired.text}`)
  return [
    { address: addresses[0], enter: entering(t, near) },
    { address: addresses[1], enter: entering(t, far) },
  ]
}
