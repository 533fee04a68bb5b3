import { member } from './member.ts'

/**
 * The limits of a server, an account or the feed's stream that hsmlab cannot adapt to. `text` matches the server's message, because errors
 * of the core protocol have no code, and JetStream has one code for several limits. `fix` names the setting.
 */
const LIMITS = {
  max_connections: {
    text: /maximum (account active )?connections exceeded/i,
    fix: 'Raise max_connections of the server and of the account (nsc edit account --conns). hsmlab needs 20 on each server, and two for each further zone or proxy.',
  },
  max_subscriptions: {
    text: /maximum subscriptions exceeded/i,
    fix: `Raise max_subscriptions of the server, the account and the user (nsc edit account --subscriptions) to at least 100, and restart hsmlab.`,
  },
  max_payload: {
    text: /maximum payload/i,
    fix: 'Set max_payload of the server, the account and the user (nsc edit account --payload) to 1MB, which is the default.',
  },
  max_control_line: {
    text: /maximum control line exceeded/i,
    fix: "Set the server's max_control_line to 4096, which is the default.",
  },
  max_pending: { text: /slow consumer/i, fix: "Raise the server's max_pending and write_deadline." },
  permissions: {
    text: /permissions.violation/i,
    fix: 'Give the user the permissions that docs/operate/nats.md lists, and restart hsmlab.',
  },
  max_streams: {
    text: /maximum number of streams/i,
    fix: 'Raise max_streams of the account (nsc edit account --js-streams), or remove another stream. hsmlab needs one.',
  },
  max_consumers: {
    text: /maximum consumers limit/i,
    fix: 'Raise max_consumers of the account (nsc edit account --js-consumer) and of the stream. hsmlab needs one for each HSM, and twice as many after a crash.',
  },
  max_ha_assets: {
    text: /ha.?assets|miscellaneous issue/i,
    fix: "Raise max_ha_assets in the limits of the servers' jetstream block, or list only one server with --nats.",
  },
  replicas: {
    text: /replicas > 1 not supported|applicable tiered limit/i,
    fix: 'The feed has three replicas with three addresses in --nats, and one otherwise. Join the servers in a cluster, and give the account storage for that tier (nsc edit account --js-tier), or change the number of addresses.',
  },
  consumer_limits: {
    text: /inactive threshold|max ack pending/i,
    fix: 'Remove the consumer limits of the stream with: nats stream edit',
  },
  max_msg_size: {
    text: /message size exceeds maximum/i,
    fix: 'Remove max_msg_size of the stream with: nats stream edit --max-msg-size=-1',
  },
  max_msgs: {
    text: /maximum messages/i,
    fix: 'Remove max_msgs and max_msgs_per_subject of the stream with: nats stream edit --max-msgs=-1 --max-msgs-per-subject=-1',
  },
  max_bytes: {
    text: /maximum bytes exceeded/i,
    fix: 'Raise max_bytes of the stream with: nats stream edit --max-bytes',
  },
  max_file: {
    text: /resource limits exceeded|insufficient (storage )?resources/i,
    fix: 'Raise max_file of the account (nsc edit account --js-disk-storage) and max_file_store of the server, or delete other streams.',
  },
} as const

/** A refusal by a server. `text` is the server's message. `limit` is missing if the message names no known one. */
export type ServerRefusal = Readonly<{ limit?: keyof typeof LIMITS; text: string }>

const NAMES = Object.keys(LIMITS) as ReadonlyArray<keyof typeof LIMITS>

export const errorTextOf = (cause: unknown): string => String(member(cause, 'message') ?? cause)

/** Returns the limit that an error of a server reports, if any. */
export const findLimit = (cause: unknown): ServerRefusal | undefined => {
  const text = errorTextOf(cause)
  const limit = NAMES.find((name) => LIMITS[name].text.test(text))
  return limit && { limit, text }
}

/** Continues "The NATS server at …". */
export const limitText = ({ limit, text }: ServerRefusal): string =>
  `refuses a request of hsmlab${limit === undefined ? '' : ` because of its setting ${limit}`} (${text}).`

export const limitFix = ({ limit }: Pick<ServerRefusal, 'limit'>): string =>
  limit === undefined
    ? "Read the server's log, and check the limits of the account and of the feed's stream."
    : LIMITS[limit].fix
