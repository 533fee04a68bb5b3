import { utf8Bytes } from '@hsmlab/base'
import { fileShortageReply, type LocalConnection, type LocalPeer } from '@hsmlab/operator-api'
import type { ByteConnection, ByteReceiver, ByteServer } from '@hsmlab/ports'

/** A request of `cloudhsm-cli` is a line of JSON. No PKCS#11 client begins with this byte. */
const BRACE = 0x7b
const LINE_END = 0x0a

const servedLines = (connection: ByteConnection, serve: (connection: LocalConnection) => LocalPeer): ByteReceiver => {
  if (connection.refusal !== undefined) {
    connection.send(utf8Bytes(`${fileShortageReply(connection.refusal)}\n`))
    connection.close()
    return { receive: () => undefined, closed: () => undefined }
  }
  const peer = serve({
    send: async (line) => connection.send(utf8Bytes(`${line}\n`)),
    close: connection.close,
  })
  const receive = (chunk: Uint8Array): void => {
    connection.expectMore?.(chunk.at(-1) !== LINE_END)
    peer.receive(chunk)
  }
  return { receive, closed: peer.ended }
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
