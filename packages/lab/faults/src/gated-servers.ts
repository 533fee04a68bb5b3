import type { LocalConnection, LocalPeer } from '@hsmlab/operator-api'
import type { ByteServer, HttpHandler, HttpHead } from '@hsmlab/ports'
import type { Gate } from './gate.ts'

type Receiver = Readonly<{ receive: (chunk: Uint8Array) => void }>

/** Input to a paused service waits, as in a socket buffer. `onInput` is called at its arrival. */
const held = <A extends Receiver>(gate: Gate, receiver: A, onInput?: () => void): A => ({
  ...receiver,
  receive: (chunk) => {
    onInput?.()
    if (gate.isClosed()) gate.hold(() => receiver.receive(chunk))
    else receiver.receive(chunk)
  },
})

export const gatedBytes =
  (gate: Gate, serve: ByteServer, onInput?: () => void): ByteServer =>
  (connection) =>
    held(gate, serve(connection), onInput)

export const gatedLines =
  (gate: Gate, serve: (connection: LocalConnection) => LocalPeer, onConnection?: () => () => void) =>
  (connection: LocalConnection): LocalPeer =>
    held(gate, serve(connection), onConnection?.())

export const gatedHttp =
  <Request extends HttpHead>(gate: Gate, handle: HttpHandler<Request>): HttpHandler<Request> =>
  async (request) => {
    if (gate.isClosed()) await gate.passed()
    return handle(request)
  }
