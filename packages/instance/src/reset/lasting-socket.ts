import * as E from 'fp-ts/lib/Either.js'
import { type SocketListener, serveUnixSocket } from '@hsmlab/adapter-node/local'
import { serverSwitch } from '@hsmlab/client-proxy'

/** The PKCS#11 socket of an instance that can be reset. It stays open while one set of services replaces another. After `close`, `serve` opens it again. */
export const lastingSocket = (): Readonly<{ serve: typeof serveUnixSocket; close: () => Promise<void> }> => {
  const servers = serverSwitch()
  let listening: SocketListener | undefined
  return {
    serve: async (path, server, users) => {
      if (listening === undefined) {
        const opened = await serveUnixSocket(path, servers.serve, users)
        if (E.isLeft(opened)) return opened
        listening = opened.right
      }
      servers.attach(server)
      return E.right({ close: async () => servers.detach() })
    },
    close: async () => {
      const closing = listening?.close()
      listening = undefined
      await closing
    },
  }
}
