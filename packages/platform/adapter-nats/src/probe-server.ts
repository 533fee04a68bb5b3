import type { NatsConnection } from '@hsmlab/operator-api'
import { type Connection, delay } from './connection.ts'
import { serverNameOf } from './server-name.ts'

/** Steps are counted instead of time, so that a stall of this process is not blamed on the server. */
const STEPS = 4
const STEP_MILLIS = 250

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
