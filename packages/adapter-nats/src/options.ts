import type { Logger } from '@hsmlab/ports'
import type { NatsAccess } from '@hsmlab/protocol/local'

/** Only the given servers are used, whatever they say of each other. */
export type NatsBusOptions = NatsAccess &
  Readonly<{
    /** Shown in the server's list of connections; answers come to `inboxOf` it. */
    name: string
    logger: Logger
    /**
     * Keep published logs in JetStream (default). Without it nothing is published or followed, and the servers need
     * neither JetStream nor proof of durability.
     */
    feed?: boolean
    /** First word of each subject, and of the stream's name; default `hsmlab`. Buses meet only within one. */
    namespace?: string
    /** A feed over so many bytes refuses new messages; default: as much as the server has room for. A limit that does not fit is halved. */
    feedBytesMax?: number
    /** How long to wait for a server at start; default 10,000. */
    connectWithinMillis?: number
  }>

export const NAMESPACE = 'hsmlab'

/** What the subjects of all answers to one user begin with: nobody else may read them. */
export const inboxOf = (name: string): string => `_INBOX.${name.replaceAll(/[^A-Za-z0-9-]+/g, '-')}`
/** The stream of all published logs, and what their subjects begin with. */
export const feedOf = (namespace: string): string => `${namespace}-feed`

export const CONNECT_WITHIN_MILLIS = 10_000

/** With three servers each entry is kept by all of them. */
export const replicasFor = (servers: ReadonlyArray<string>): 1 | 3 => (servers.length >= 3 ? 3 : 1)
