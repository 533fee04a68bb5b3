import { once } from 'node:events'
import { writeFile } from 'node:fs/promises'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import * as E from 'fp-ts/lib/Either.js'
import { listenOnUnixSocket, systemReason } from '@hsmlab/adapter-node/local'
import { HEALTH_METHODS, healthHandlers } from '@hsmlab/operator-api'
import { abandon, closeAll, type Closers } from '../closers.ts'
import { type OpenServer, serverOf } from '../services/open-service.ts'
import { describeStartFailure } from '../start-failure.ts'

/** The first socket is for the container's health check. The second lets commands on the host detect that their folder is in use. */
const VARIABLES = ['HSMLAB_HEALTH_SOCKET', 'HSMLAB_HOST_SOCKET']

/** A shell cannot connect to a Unix socket. So scripts/container/healthcheck.sh asks a loopback port, which it reads from the file `path`. */
const serveShell = async (path: string, isConnected: () => boolean): Promise<E.Either<string, OpenServer>> => {
  const server = createServer((_, response) =>
    isConnected() ? response.end() : response.writeHead(503).end('not connected to NATS'),
  )
  const close = async (): Promise<void> => server.close().closeAllConnections()
  try {
    await once(server.listen(0, '127.0.0.1'), 'listening')
    await writeFile(path, `{ "endpoint": "http://127.0.0.1:${(server.address() as AddressInfo).port}" }\n`)
    return E.right({ close })
  } catch (cause) {
    return abandon([close], `The health check cannot be served (${path}): ${systemReason(cause)}.`)
  }
}

/** Serves `health` on the sockets that the environment names, if any. Left: the error. */
export const serveHealth = async (
  environment: Readonly<Record<string, string | undefined>>,
  isConnected: () => boolean,
): Promise<E.Either<string, OpenServer>> => {
  const closers: Closers = []
  const serve = serverOf(
    HEALTH_METHODS,
    healthHandlers(isConnected, () => []),
  )
  for (const path of VARIABLES.flatMap((name) => environment[name] || [])) {
    const server = await listenOnUnixSocket(path, serve)
    if (E.isLeft(server)) {
      return abandon(closers, describeStartFailure({ _tag: 'SocketFailed', path, cause: server.left }, ''))
    }
    closers.push(server.right.close)
  }
  const socket = environment['HSMLAB_HEALTH_SOCKET']
  if (socket) {
    const server = await serveShell(`${socket}.json`, isConnected)
    if (E.isLeft(server)) return abandon(closers, server.left)
    closers.push(server.right.close)
  }
  return E.right({ close: () => closeAll(closers) })
}
