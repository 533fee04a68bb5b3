import { utf8Bytes } from '@hsmlab/base'
import {
  CONTROL_METHODS,
  type ControlMethods,
  localClient,
  type LocalConnection,
  type LocalHandlers,
  type LocalPeer,
  serveLocal,
} from '@hsmlab/operator-api'
import type { Call } from '../operator/http-calls.ts'

/** The operator's line protocol between two browser threads. Each call has its own channel, like an HTTP request. */

const connectionOf = (port: MessagePort): LocalConnection => ({
  send: async (line) => port.postMessage(line),
  close: () => port.close(),
})

const hear = (port: MessagePort, peer: LocalPeer): void => {
  port.addEventListener('message', ({ data }: MessageEvent<string>) => peer.receive(utf8Bytes(`${data}\n`)))
  port.start()
}

/** The target to which new channels are sent. */
export type Gate = Readonly<{ postMessage: (message: unknown, transfer: Transferable[]) => void }>

export const portCalls =
  (gate: Gate): Call =>
  async (method, params, receive) => {
    const { port1, port2 } = new MessageChannel()
    const client = localClient(CONTROL_METHODS, connectionOf(port1))
    hear(port1, client)
    gate.postMessage({ call: port2 }, [port2])
    const answer = await client.call(method, params, receive)
    port1.close()
    return answer
  }

/** Serves one call. */
export const servePort = (handlers: LocalHandlers<ControlMethods>, port: MessagePort): void =>
  hear(port, serveLocal(CONTROL_METHODS, { handlers, ended: () => undefined }, connectionOf(port)))
