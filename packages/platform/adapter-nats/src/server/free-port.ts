import { randomInt } from 'node:crypto'
import { createServer } from 'node:net'

/** Below the ephemeral port range, so the system cannot assign the port between the probe and the server's start. */
const PORT_MIN = 20_000
const PORT_MAX = 32_000

/** A port that was already returned looks free until its server listens on it. */
const given = new Set<number>()

/**
 * Finds a free port on 127.0.0.1 that the system will not assign to an outgoing connection while the server is down. Another process that
 * searches at the same time may pick the same port: see `onFreePorts`.
 */
export const freePort = async (): Promise<number> => {
  for (;;) {
    const port = randomInt(PORT_MIN, PORT_MAX)
    if (given.has(port)) continue
    given.add(port)
    const probe = createServer()
    const isFree = await new Promise<boolean>((resolve) => {
      probe.once('error', () => resolve(false))
      probe.listen(port, '127.0.0.1', () => probe.close(() => resolve(true)))
    })
    if (isFree) return port
  }
}

/** How many sets of ports a server tries. */
export const STARTS_MAX = 5

/** Whether the output of a server says that its port is taken. The second text is that of Windows. */
export const isPortTaken = (output: string): boolean =>
  /address already in use|Only one usage of each socket address/.test(output)

/** Starts a server on ports from `freePort`, and retries with other ports if a port was taken in the meantime. */
export const onFreePorts = async <A>(start: () => Promise<A>): Promise<A> => {
  for (let left = STARTS_MAX; ; left -= 1) {
    try {
      return await start()
    } catch (cause) {
      if (left === 1 || !(cause instanceof Error && isPortTaken(cause.message))) throw cause
    }
  }
}
