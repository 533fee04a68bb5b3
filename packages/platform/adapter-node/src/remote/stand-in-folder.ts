import { once } from 'node:events'
import { mkdtemp, rm } from 'node:fs/promises'
import * as http from 'node:http'
import * as https from 'node:https'
import { type AddressInfo, createServer, type Socket } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import * as E from 'fp-ts/lib/Either.js'
import type { LocalError, TunnelName } from '@hsmlab/operator-api'
import { refusalOfUser } from '@hsmlab/ports'
import { systemUsers } from '../http/local-user.ts'
import { joinSockets } from '../http/tunnel.ts'
import { homeRegionAt } from '../local/home-region-at.ts'
import { writeInstanceFile } from '../local/instance.ts'
import { system } from '../system/index.ts'
import { remoteAccess, type RemoteAccess, type RemoteInstance } from './remote-instance.ts'
import { type Trust, trustOf } from './trust.ts'

/** If the remote instance refuses the tunnel, the connection is closed as if the instance had stopped. */
const passOn = ({ url, token }: RemoteAccess, trust: Trust, name: TunnelName, socket: Socket): void => {
  // Node 26 would take the tunnel's name for the host, and check the certificate against it.
  const headers = { host: url.host, authorization: `Bearer ${token}` }
  const options = { method: 'CONNECT', path: name, headers, agent: false }
  const request =
    url.protocol === 'https:'
      ? https.request(url, { ...options, rejectUnauthorized: true, ...trust })
      : http.request(url, options)
  socket.on('error', () => socket.destroy())
  request.on('error', () => socket.destroy())
  request.on('connect', ({ statusCode }, far, early) => {
    if (statusCode !== 200 || socket.destroyed) return [far, socket].forEach((each) => each.destroy())
    far.setNoDelay().unshift(early)
    joinSockets(socket, far)
  })
  request.end()
}

const FORBIDDEN =
  'HTTP/1.1 403 Forbidden\r\nConnection: close\r\n\r\nThis port is a tunnel for the programs of another user.\n'

/**
 * Calls `use` with a temporary data folder whose sockets and AWS endpoint are tunneled to a remote instance through its console port. Local
 * programs then need only the instance's URL and token. The folder has no logs.
 */
export const withStandInFolder = async <A>(
  remote: RemoteInstance,
  use: (folder: string) => Promise<E.Either<LocalError, A>>,
): Promise<E.Either<LocalError, A>> => {
  const access = remoteAccess(remote)
  if (E.isLeft(access)) return access
  const trust = await trustOf(access.right.url, remote.ca)
  if (E.isLeft(trust)) return trust
  const region = await homeRegionAt(remote)
  if (E.isLeft(region)) return region
  const folder = await mkdtemp(join(tmpdir(), 'hsmlab-remote-'))
  const hook = system.processes.cleanupHook({ remove: folder })
  const closing = new AbortController()
  const open = new Set<Socket>()
  const userOf = systemUsers()
  const admitOwner = async (socket: Socket, accept: () => void): Promise<void> => {
    socket.on('error', () => socket.destroy())
    if (refusalOfUser(await userOf(socket)) === undefined) accept()
    else socket.resume().end(FORBIDDEN)
  }
  const listen = async (name: TunnelName, at: object): Promise<string | AddressInfo | null> => {
    const server = createServer({ noDelay: true }, (socket) => {
      open.add(socket.once('close', () => open.delete(socket)))
      const accept = (): void => passOn(access.right, trust.right, name, socket)
      if (name === 'aws') void admitOwner(socket, accept)
      else system.sockets.admit(socket, accept)
    })
    await once(server.listen({ ...at, signal: closing.signal }), 'listening')
    return server.address()
  }
  const socketOf = async (name: TunnelName): Promise<string> => {
    const path = system.sockets.pathOf(folder, `${name}.sock`)
    await system.sockets.prepare(path)
    await listen(name, { path })
    return path
  }
  try {
    const { port } = (await listen('aws', { host: '127.0.0.1', port: 0 })) as AddressInfo
    await writeInstanceFile(folder, {
      version: 1,
      pid: process.pid,
      controlSocket: await socketOf('control'),
      clientSocket: await socketOf('client'),
      pkcs11Socket: await socketOf('pkcs11'),
      endpoint: `http://127.0.0.1:${port}`,
      region: region.right,
    })
    return await use(folder)
  } finally {
    closing.abort()
    for (const socket of open) socket.destroy()
    await rm(folder, { recursive: true, force: true })
    hook.revoke()
  }
}
