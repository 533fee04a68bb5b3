import type { NatsAccess } from '@hsmlab/operator-api'
import type { Logger } from '@hsmlab/ports'

/** Only the given servers are used. Servers that the cluster advertises are ignored. */
export type NatsBusOptions = NatsAccess &
  Readonly<{
    /** Appears in the server's list of connections. Replies arrive at `inboxOf(name)`. */
    name: string
    logger: Logger
    /**
     * Keep published logs in JetStream (default). Without it nothing is published or followed, and the servers need
     * neither JetStream nor proof of durability.
     */
    feed?: boolean
    /** Wait for the feed at the start, and fail if it stays unavailable. By default, the bus starts without it. */
    needsFeed?: boolean
    /** The first token of each subject, and the prefix of the stream's name. Default: `hsmlab`. Namespaces are isolated from each other. */
    namespace?: string
    /** The size at which the feed refuses new messages. Default: all the server's storage. A limit that does not fit is halved. */
    feedBytesMax?: number
    /** How long to wait for a server at start; default 10,000. */
    connectWithinMillis?: number
  }>

export const NAMESPACE = 'hsmlab'

/** The subject prefix of all replies to one user. No other user may subscribe to it. */
export const inboxOf = (name: string): string => `_INBOX.${name.replaceAll(/[^A-Za-z0-9-]+/g, '-')}`
/** The name of the stream of all published logs, which is also their subject prefix. */
export const feedOf = (namespace: string): string => `${namespace}-feed`

export const CONNECT_WITHIN_MILLIS = 10_000

/** With three servers, each server stores every entry. */
export const replicasFor = (servers: ReadonlyArray<string>): 1 | 3 => (servers.length >= 3 ? 3 : 1)
