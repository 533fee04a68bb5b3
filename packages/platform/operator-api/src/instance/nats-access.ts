import * as t from 'io-ts'

/** How a service reaches the NATS servers. It has secrets and the contents of files, but no paths: other hosts can use it. */
export const NatsAccess = t.intersection([
  t.type({
    /** `nats://host:port` or `tls://host:port` each, without credentials, the nearest first. */
    servers: t.readonlyArray(t.string),
  }),
  t.partial({
    /** Monitoring addresses (`http://host:port` or `https://…`) that serve `/varz`. Default: port 8222 of each server. */
    monitors: t.readonlyArray(t.string),
    /** The user asserts that the servers sync every write, so no monitoring page has to confirm it. */
    assumeSynced: t.boolean,
    /** PEM: the CAs of the servers and of their monitoring pages. If set, TLS is required. */
    ca: t.string,
    /** PEM: the client's certificate, with its chain. */
    certificate: t.string,
    /** PEM: the private key of `certificate`, not encrypted. */
    key: t.string,
    /** The TLS handshake comes before the server's greeting, as with the server's `handshake_first`. */
    tlsFirst: t.boolean,
    /** The seed (`SU…`) of the user's nkey. */
    nkeySeed: t.string,
    /** A `.creds` file: the user's JWT and seed. */
    creds: t.string,
    user: t.string,
    password: t.string,
    token: t.string,
  }),
])
export type NatsAccess = Readonly<t.TypeOf<typeof NatsAccess>>
