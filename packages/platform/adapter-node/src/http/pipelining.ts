import type { IncomingMessage, ServerResponse } from 'node:http'
import type { Socket } from 'node:net'
import { ClientGone } from '@hsmlab/ports'

/** The requests of one connection that may wait for earlier responses. */
const WAITING_MAX = 1024

const waiting = new WeakMap<Socket, number>()

/**
 * Waits until the earlier responses of the connection have been sent. Node starts all pipelined requests at once, and would keep their
 * responses in memory for a client that reads nothing. Rejects with `ClientGone` if the connection ends first.
 */
export const untilTurn = (incoming: IncomingMessage, outgoing: ServerResponse): Promise<void> =>
  new Promise((resolve, reject) => {
    const { socket } = incoming
    const count = (change: number): void => void waiting.set(socket, (waiting.get(socket) ?? 0) + change)
    const abandon = (): void => reject(new ClientGone('The client did not read its earlier responses.'))
    count(1)
    if ((waiting.get(socket) ?? 0) > WAITING_MAX) socket.destroy()
    incoming.once('close', abandon)
    outgoing.once('socket', () => {
      count(-1)
      incoming.off('close', abandon)
      // Node 26.0 also passes the turn on after a failed write.
      if (socket.writable) resolve()
      else abandon()
    })
  })
