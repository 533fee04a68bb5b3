import { feedOf, inboxOf, NAMESPACE } from './options.ts'

type Subjects = ReadonlyArray<string>

/** The operations that one user performs on the bus. A `*` matches any single token of a subject. */
export type BusRights = Readonly<{
  /** The `name` option of the user's bus. */
  name: string
  /** The subjects on which the user serves requests or receives datagrams. */
  receives: Subjects
  /** The subjects to which the user sends requests or datagrams. */
  sends: Subjects
  /** Publishes logs to the feed. */
  publishes?: Subjects
  /** Follows logs of the feed. */
  follows?: boolean
  /** Creates the feed and may delete it, which fault injection needs. */
  manages?: boolean
}>

/** A user's `permissions` block in the server's configuration. */
export type NatsPermissions = Readonly<{ publish: Subjects; subscribe: Subjects; allow_responses: boolean }>

/** The API calls to create a missing stream, inspect it, and read published messages back. */
const FEED_API = ['STREAM.CREATE', 'STREAM.INFO', 'STREAM.MSG.GET']
const FOLLOW_API = ['CONSUMER.INFO', 'CONSUMER.DELETE', 'CONSUMER.MSG.NEXT']

const apiOf = ({ publishes = [], follows = false, manages = false }: BusRights, feed: string): Subjects => [
  ...(publishes.length > 0 || follows || manages ? FEED_API.map((method) => `$JS.API.${method}.${feed}`) : []),
  ...(manages ? [`$JS.API.STREAM.DELETE.${feed}`] : []),
  ...(follows ? [`$JS.API.CONSUMER.CREATE.${feed}.>`] : []),
  ...(follows ? FOLLOW_API.map((method) => `$JS.API.${method}.${feed}.*`) : []),
]

/**
 * The minimal NATS permissions for `rights`. Each user receives replies in a private inbox and may reply only to requests that it received.
 * No service may delete messages from the feed, and only the feed's manager may delete the feed.
 */
export const natsPermissions = (rights: BusRights, namespace = NAMESPACE): NatsPermissions => {
  const feed = feedOf(namespace)
  const { name, receives, sends, publishes = [] } = rights
  return {
    publish: [
      ...sends.map((subject) => `${namespace}.${subject}`),
      ...publishes.map((subject) => `${feed}.${subject}`),
      ...apiOf(rights, feed),
    ],
    subscribe: [`${inboxOf(name)}.>`, ...receives.map((subject) => `${namespace}.${subject}`)],
    allow_responses: receives.length > 0,
  }
}
