import { once } from 'node:events'
import { createConnection, type Socket } from 'node:net'
import type { TLSSocket } from 'node:tls'
import type { ConnectionOptions, NatsConnection } from 'nats'
import { NatsConnectionImpl, setTransportFactory } from 'nats/lib/src/nats-base-client.js'
import { nodeResolveHost, NodeTransport } from 'nats/lib/src/node_transport.js'

type Address = Readonly<{ hostname: string; port: number }>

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

  override async close(error?: Error): Promise<void> {
    await super.close(error)
    this.dialed?.destroy()
  }
}

/** The `connect` of nats.js, with a transport that closes abandoned dials. Rejects with a `NatsError` or a socket's error. */
export const connect = (options: ConnectionOptions): Promise<NatsConnection> => {
  setTransportFactory({ factory: () => new AbortableTransport(), dnsResolveFn: nodeResolveHost })
  return NatsConnectionImpl.connect(options)
}
