import { createServer } from 'node:net'
import { systemReason } from '@hsmlab/adapter-node/local'

/** Resolves to the reason why the endpoint with this URL cannot listen again, or to `undefined` if its port is free. */
export const portProblem = (endpoint: string): Promise<string | undefined> =>
  new Promise((resolve) => {
    const { hostname, port } = new URL(endpoint)
    const server = createServer((socket) => socket.destroy())
    server.once('error', (cause: NodeJS.ErrnoException) =>
      resolve(
        cause.code === 'EADDRINUSE'
          ? `Another program has taken port ${port} on ${hostname}. Stop that program.`
          : `Port ${port} on ${hostname} cannot be listened on: ${systemReason(cause)}.`,
      ),
    )
    server.listen(Number(port), hostname.replace(/^\[|]$/g, ''), () => server.close(() => resolve(undefined)))
  })
