import { once } from 'node:events'
import { createConnection, type Socket } from 'node:net'
import type { TLSSocket } from 'node:tls'
import { type ConnectionOptions, ErrorCode, type NatsConnection, NatsError } from 'nats'
import { NatsConnectionImpl, setTransportFactory } from 'nats/lib/src/nats-base-client.js'
import { nodeResolveHost, NodeTransport } from 'nats/lib/src/node_transport.js'
import { member } from './member.ts'

const TIMEOUT: string = ErrorCode.Timeout

type Address = Readonly<{ hostname: string; port: number }>

/** `onServerError` gets the text of a server that refuses the connection. */
type DialOptions = ConnectionOptions & Readonly<{ onServerError?: (text: string) => void }>

/**
 * The transport of nats.js 2 ignores `close` until the server has greeted it. A dial that timed out therefore stays open, and becomes a
 * surplus connection when a silent server answers again. This transport destroys its socket at any stage.
 */
class AbortableTransport extends NodeTransport {
  private dialed: Socket | undefined

  override async dial({ hostname, port }: Address): Promise<Socket> {
    const socket = createConnection({ host: hostname, port, noDelay: true })
    this.dialed = socket
    await once(socket, 'connect')
    return socket
  }

  /** The base class uses `socket` if it is set. Otherwise it dials with a socket that this class cannot access. */
  override async tlsFirst(address: Address): Promise<TLSSocket> {
    this.socket = await this.dial(address)
    return super.tlsFirst(address)
  }

  /** The client ignores an error that precedes the first PONG, unless it is about credentials, and waits for its timeout. */
  override async *iterate(): AsyncIterableIterator<Uint8Array> {
    let opening: string | undefined = ''
    for await (const chunk of super.iterate()) {
      if (opening !== undefined) {
        opening += Buffer.from(chunk).toString('latin1')
        const [, text] = /^-ERR '(.*)'\r$/m.exec(opening) ?? []
        if (text !== undefined) (this.options as DialOptions).onServerError?.(text)
        if (text !== undefined || opening.includes('PONG\r\n')) opening = undefined
      }
      yield chunk
    }
  }

  override async close(error?: Error): Promise<void> {
    await super.close(error)
    this.dialed?.destroy()
  }
}

/** The server's last error with its text. A status event has only a code, which is the same for all limits. */
export const lastErrorOf = (nats: NatsConnection): unknown => member(nats, 'protocol', 'lastError')

/** The `connect` of nats.js, with a transport that closes abandoned dials. Rejects with a `NatsError` or a socket's error. */
export const connect = async (options: ConnectionOptions): Promise<NatsConnection> => {
  setTransportFactory({ factory: () => new AbortableTransport(), dnsResolveFn: nodeResolveHost })
  let refusal: NatsError | undefined
  const dialOptions: DialOptions = {
    ...options,
    onServerError: (text) => void (refusal = new NatsError(text, ErrorCode.ProtocolError)),
  }
  try {
    return await NatsConnectionImpl.connect(dialOptions)
  } catch (cause) {
    throw cause instanceof NatsError && cause.code === TIMEOUT ? (refusal ?? cause) : cause
  }
}
