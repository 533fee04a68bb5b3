import * as E from 'fp-ts/lib/Either.js'
import { listenOnUnixSocket } from '@hsmlab/adapter-node/local'
import { healthHandlers } from '@hsmlab/operator'
import { HEALTH_METHODS } from '@hsmlab/protocol/local'
import { abandon, closeAll, type Closers } from '../closers.ts'
import { type OpenServer, serverOf } from '../services/open-service.ts'
import { describeStartFailure } from '../start-failure.ts'

/** The first socket is for the container's health check. The second lets commands on the host detect that their folder is in use. */
const VARIABLES = ['HSMLAB_HEALTH_SOCKET', 'HSMLAB_HOST_SOCKET']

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
    const server = await listenOnUnixSocket(path, serve)()
    if (E.isLeft(server)) {
      return abandon(closers, describeStartFailure({ _tag: 'SocketFailed', path, cause: server.left }, ''))
    }
    closers.push(server.right.close)
  }
  return E.right({ close: () => closeAll(closers) })
}
