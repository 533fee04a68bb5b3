import type { Tagged } from '@hsmlab/base'
import { findLimit, limitFix, limitText, type ServerRefusal } from './limits.ts'
import { type Refusal, refusalText } from './refusal.ts'

/** Why the bus does not start. */
export type NatsStartFailure =
  | Tagged<'NatsUnreachable', { servers: ReadonlyArray<string>; cause: unknown }>
  | Tagged<'NatsRefused', { servers: ReadonlyArray<string>; refusal: Refusal }>
  | Tagged<'NatsDenies', { server: string; publish: ReadonlyArray<string>; subscribe: ReadonlyArray<string> }>
  | Tagged<'NatsLimitReached', { server: string; refusal: ServerRefusal }>
  | Tagged<'JetStreamNotForAccount'>
  | Tagged<'NatsTooOld', { server: string; version: string }>
  | Tagged<'NatsMessagesTooSmall', { server: string; bytes: number }>
  | Tagged<'JetStreamMissing', { server: string }>
  | Tagged<'JetStreamNotSynced', { serverId: string; monitor: string }>
  | Tagged<'JetStreamUnproven', { server: string; monitors: ReadonlyArray<string>; cause: unknown }>
  | Tagged<'FeedMisconfigured', { stream: string; setting: string; found: string; wanted: string }>
  | Tagged<'FeedNotMade', { stream: string; cause: unknown }>
  | Tagged<'FeedNotReady', { stream: string; cause: unknown }>
  | Tagged<'FeedHasNoRoom', { stream: string; cause: unknown }>
  | Tagged<'NatsClusterIncomplete', { stream: string; cause: unknown }>

/** Whether a slow server or a busy machine can cause the failure. */
export const isTransient = ({ _tag }: NatsStartFailure): boolean =>
  ['NatsUnreachable', 'JetStreamUnproven', 'FeedNotReady', 'NatsClusterIncomplete'].includes(_tag)

/** Whether JetStream is unavailable, as opposed to configured in a way that hsmlab refuses. */
export const isFeedOutage = ({ _tag }: NatsStartFailure): boolean =>
  ['JetStreamMissing', 'FeedNotReady', 'NatsClusterIncomplete'].includes(_tag)

const because = (cause: unknown): string => (cause instanceof Error ? cause.message : String(cause))

const SUBJECTS_LISTED_MAX = 3

const denied = (operation: string, subjects: ReadonlyArray<string>): ReadonlyArray<string> => {
  const more = subjects.length > SUBJECTS_LISTED_MAX ? ` and ${subjects.length - SUBJECTS_LISTED_MAX} more` : ''
  return subjects.length === 0 ? [] : [`${operation} to ${subjects.slice(0, SUBJECTS_LISTED_MAX).join(', ')}${more}`]
}

/** The error message for the operator, with the cause and the fix. */
export const describeStartFailure = (failure: NatsStartFailure): string => {
  switch (failure._tag) {
    case 'NatsUnreachable':
      return `No NATS server answers at ${failure.servers.join(', ')} (${because(failure.cause)}). Start one, or correct the address.`
    case 'NatsRefused':
      return `The NATS server at ${failure.servers.join(', ')} ${refusalText(failure.refusal)}`
    case 'NatsDenies':
      return `The NATS server at ${failure.server} does not let this user ${[...denied('publish', failure.publish), ...denied('subscribe', failure.subscribe)].join(', or ')}. Allow it to publish to hsmlab.>, hsmlab-feed.>, $JS.API.> and _INBOX.>, and to subscribe to hsmlab.> and _INBOX.>. docs/operate/nats.md has a narrower list.`
    case 'NatsLimitReached':
      return `The NATS server at ${failure.server} ${limitText(failure.refusal)} ${limitFix(failure.refusal)}`
    case 'JetStreamNotForAccount':
      return "The account of this NATS user has no JetStream. Set jetstream: enabled for the account in the server's configuration, or give it storage with: nsc edit account --js-disk-storage 8G"
    case 'NatsTooOld':
      return `The NATS server at ${failure.server} is version ${failure.version}: 2.10.23 or newer is needed, because older ones lose acknowledged messages.`
    case 'NatsMessagesTooSmall':
      return `The NATS server at ${failure.server} takes messages of ${failure.bytes} bytes at most. ${limitFix({ limit: 'max_payload' })}`
    case 'JetStreamMissing':
      return `The NATS server at ${failure.server} runs without JetStream. If its disk is full, free some space and restart it. Otherwise add to its configuration: jetstream { store_dir: "…", sync_interval: always }`
    case 'JetStreamNotSynced':
      return `The NATS server at ${failure.monitor} acknowledges messages before they are on its disk. Set in its configuration: jetstream { sync_interval: always }`
    case 'JetStreamUnproven':
      return `Nothing proves that the NATS server at ${failure.server} has its messages on the disk before it acknowledges them: its /varz page is not at ${failure.monitors.join(', ')} (${because(failure.cause)}). Set http_port: 8222 in its configuration, or name the page with --nats-monitor, and the CA of an https page with --nats-tlsca. If the page is hidden, and you know that the servers have sync_interval: always, add --nats-assume-synced.`
    case 'FeedMisconfigured':
      return `The JetStream stream ${failure.stream} has a setting that hsmlab cannot use: ${failure.setting} is ${failure.found}, not ${failure.wanted}. Change it with the nats tool, or remove the stream (it holds copies only).`
    case 'FeedNotMade':
      return `The JetStream stream ${failure.stream} cannot be created (${because(failure.cause)}). ${limitFix(findLimit(failure.cause) ?? {})}`
    case 'FeedNotReady':
      return `The JetStream stream ${failure.stream} is unavailable (${because(failure.cause)}). Check that most of the NATS servers run, reach each other and have free disk space.`
    case 'FeedHasNoRoom':
      return `NATS has no room for the JetStream stream ${failure.stream} (${because(failure.cause)}). Give the account and the server at least 4 MiB of free file storage for each replica: see max_file and disk_max_stream_bytes of the account, and max_file_store of the server.`
    case 'NatsClusterIncomplete':
      return `The JetStream stream ${failure.stream} needs three NATS servers, and fewer take part in the cluster (${because(failure.cause)}). Start those that are missing. If all run, restart them one by one: servers older than 2.11 sometimes start without taking part.`
  }
}
