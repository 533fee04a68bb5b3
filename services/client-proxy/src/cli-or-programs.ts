import { utf8Bytes } from '@hsmlab/event-sourcing'
import type { ByteConnection, ByteReceiver, ByteServer } from '@hsmlab/ports'
import type { LocalConnection, LocalPeer } from '@hsmlab/protocol/local'

/** A request of `cloudhsm-cli` is a line of JSON. No PKCS#11 client begins with this byte. */
const BRACE = 0x7b

const servedLines = (connection: ByteConnection, serve: (connection: LocalConnection) => LocalPeer): ByteReceiver => {
  const peer = serve({
    send: async (line) => connection.send(utf8Bytes(`${line}\n`)),
    close: connection.close,
  })
  return { receive: peer.receive, closed: peer.ended }
}

/** Serves `cloudhsm-cli` and PKCS#11 programs at one port. The first byte of a connection tells them apart. */
export const cliOrPrograms =
  (cli: (connection: LocalConnection) => LocalPeer, programs: ByteServer): ByteServer =>
  (connection) => {
    let receiver: ByteReceiver | undefined
    return {
      receive: (chunk) => {
        if (chunk.length === 0) return
        receiver ??= chunk[0] === BRACE ? servedLines(connection, cli) : programs(connection)
        receiver.receive(chunk)
      },
      closed: () => receiver?.closed(),
    }
  }
