import type { NatsConnection } from '@hsmlab/protocol/local'
import { type Connection, delay } from './connection.ts'

/** Steps are counted instead of time, so that a stall of this process is not blamed on the server. */
const STEPS = 4
const STEP_MILLIS = 250

/**
 * The name of a server in `hsmlab status`: its host and port, without credentials. A server of docker-compose.yml has a second host name
 * in its own zone, so both give the name of its container.
 */
export const serverNameOf = (address: string): string => {
  const host = address
    .toLowerCase()
    .replace(/^.*(?:@|:\/\/)/, '')
    .replace(/\/$/, '')
  return (/:\d+$/.test(host) ? host : `${host}:4222`).replace(/^nats[.-](us-east-1[abc]):4222$/, 'nats-$1')
}

/** Finds out within a second whether the server answers a ping. The connection may be established meanwhile. */
export const answersPing = async (connection: () => Connection | undefined): Promise<boolean> => {
  const pings: Array<Promise<boolean>> = []
  for (let step = 0; step < STEPS; step += 1) {
    const current = connection()
    if (current?.isUp() === true)
      pings.push(
        new Promise(
          (resolve) =>
            void current.nats.flush().then(
              () => resolve(true),
              () => undefined,
            ),
        ),
      )
    if (await Promise.race([...pings, delay(STEP_MILLIS)])) return true
  }
  return false
}

/** Probes a connection that may use any of `servers`. It says nothing about servers that it has not tried. */
export const probeAnyServer = async (
  connection: Connection,
  servers: ReadonlyArray<string>,
): Promise<ReadonlyArray<NatsConnection>> => {
  const isConnected = await answersPing(() => connection)
  const tried = !isConnected && connection.hasTriedAll() ? servers : [connection.lastServer()]
  return tried.map((server) => ({ server: serverNameOf(server), isConnected }))
}
