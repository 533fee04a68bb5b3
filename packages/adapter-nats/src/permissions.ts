import { feedOf, inboxOf, NAMESPACE } from './options.ts'

type Subjects = ReadonlyArray<string>

/** What one user does on the bus. A `*` stands for any one token of a subject. */
export type BusRights = Readonly<{
  /** The `name` of its bus. */
  name: string
  /** Serves requests or listens to datagrams at these. */
  receives: Subjects
  /** Sends requests or datagrams to these. */
  sends: Subjects
  /** Publishes logs to the feed. */
  publishes?: Subjects
  /** Follows logs of the feed. */
  follows?: boolean
  /** Makes the feed, and may take it away: chaos does. */
  manages?: boolean
}>

/** The part of a user in the server's configuration. */
export type NatsPermissions = Readonly<{ publish: Subjects; subscribe: Subjects; allow_responses: boolean }>

/** Makes the stream where it is missing, looks at it, reads back what was published. */
const FEED_API = ['STREAM.CREATE', 'STREAM.INFO', 'STREAM.MSG.GET']
const FOLLOW_API = ['CONSUMER.INFO', 'CONSUMER.DELETE', 'CONSUMER.MSG.NEXT']

const apiOf = ({ publishes = [], follows = false, manages = false }: BusRights, feed: string): Subjects => [
  ...(publishes.length > 0 || follows || manages ? FEED_API.map((method) => `$JS.API.${method}.${feed}`) : []),
  ...(manages ? [`$JS.API.STREAM.DELETE.${feed}`] : []),
  ...(follows ? [`$JS.API.CONSUMER.CREATE.${feed}.>`] : []),
  ...(follows ? FOLLOW_API.map((method) => `$JS.API.${method}.${feed}.*`) : []),
]

/**
 * The subjects that a NATS user needs for what it does on the bus, and no others: answers come to an inbox of its own,
 * and it answers only what it was asked. No service may delete the feed's messages. Only its manager may delete the feed.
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
