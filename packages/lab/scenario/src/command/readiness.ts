import { once } from 'node:events'
import { type AddressInfo, connect, createServer } from 'node:net'
import { type ReadyConditions, withPort } from '../file/own-programs.ts'
import { OK } from '../load/samples.ts'
import { request } from './request.ts'

/** The default of `ready.within`. */
export const READY_MILLIS = 30_000
const PROBE_MILLIS = 2000

/** Finds a TCP port on loopback that a server can listen on. */
export const freePort = async (): Promise<number> => {
  const server = createServer().listen(0, '127.0.0.1')
  await once(server, 'listening')
  const { port } = server.address() as AddressInfo
  await once(server.close(), 'close')
  return port
}

const listens = async (port: number): Promise<boolean> => {
  const socket = connect({ port, host: 'localhost', autoSelectFamily: true })
  const isOpen = await once(socket, 'connect').then(
    () => true,
    () => false,
  )
  socket.destroy()
  return isOpen
}

/** Returns the first condition that a server does not meet yet. `port`: the value of `$PORT`. `hasPrinted`: whether it printed `output`. */
export const whyNotReady = async (
  { url, port: fixedPort, output }: ReadyConditions,
  { port, hasPrinted }: Readonly<{ port: number; hasPrinted: boolean }>,
  signal: AbortSignal,
): Promise<string | undefined> => {
  if (output !== undefined && !hasPrinted) return `it has not printed '${output}'`
  if (fixedPort !== undefined && !(await listens(fixedPort))) return `nothing listens on port ${fixedPort}`
  if (url === undefined) return undefined
  const { code, why = code } = await request({ url: withPort(url, port), timeout: PROBE_MILLIS }, signal)
  return code === OK ? undefined : `${withPort(url, port)} gives ${why}`
}
