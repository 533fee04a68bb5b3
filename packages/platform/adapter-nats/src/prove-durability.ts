import { lookup, Resolver } from 'node:dns'
import { get as getPlain, type IncomingMessage } from 'node:http'
import { get as getSecure } from 'node:https'
import type { LookupFunction } from 'node:net'
import { text } from 'node:stream/consumers'
import { rootCertificates } from 'node:tls'
import { parseJson } from '@hsmlab/base'
import * as E from 'fp-ts/lib/Either.js'
import type { NatsAccess } from '@hsmlab/operator-api'
import { member } from './member.ts'
import { tlsFilesOf } from './security-options.ts'
import type { NatsStartFailure } from './start-failure.ts'
import { isRecentEnough } from './server-version.ts'

/** A busy machine takes seconds to respond. If monitoring is off, the connection is refused immediately. */
const MONITOR_WITHIN_MILLIS = 10_000
const LOOKUP_MILLIS_MAX = 1000
/** The NATS servers of docker-compose.yml. */
const CONTAINER_NAME = /^nats[-.][a-z-]+-\d[a-z]$/

/** The properties that a server reports at `/varz`. */
type ServerFacts = Readonly<{ id: string; version: string; hasJetStream: boolean; syncAlways: boolean }>

const factsOf = (varz: unknown): ServerFacts => ({
  id: String(member(varz, 'server_id')),
  version: String(member(varz, 'version')),
  hasJetStream: member(varz, 'jetstream', 'config') !== undefined,
  syncAlways: member(varz, 'jetstream', 'config', 'sync_always') === true,
})

/** The URL of a page behind a proxy may contain a user name and a password. */
const withoutLogin = (monitor: string): string => monitor.replace(/\/\/.*@/, '//')

/**
 * Without a name server, the system's lookup of a stopped container takes ten seconds, and later lookups wait behind it. A direct query has
 * its own queue, so the page of a running server is read in time.
 */
const lookUpContainer: LookupFunction = (host, options, done) =>
  new Resolver({ timeout: LOOKUP_MILLIS_MAX, tries: 1 }).resolve4(host, (failure, addresses) => {
    const address = failure === null ? addresses[0] : undefined
    if (address === undefined) lookup(host, options, done)
    else done(null, options.all === true ? [{ address, family: 4 }] : address, 4)
  })

/** `fetch` has no option for a custom CA. */
const getPage = (monitor: string, access: NatsAccess): Promise<IncomingMessage> =>
  new Promise((resolve, reject) => {
    const url = new URL(monitor)
    if (!url.pathname.endsWith('/varz')) url.pathname = '/varz'
    const { ca, ...client } = tlsFilesOf(access)
    const trusted = ca === undefined ? {} : { ca: [ca, ...rootCertificates] }
    const options = { ...client, ...trusted, agent: false, signal: AbortSignal.timeout(MONITOR_WITHIN_MILLIS) }
    const get = url.protocol === 'https:' ? getSecure : getPlain
    get(url, { ...options, ...(CONTAINER_NAME.test(url.hostname) && { lookup: lookUpContainer }) }, resolve).on(
      'error',
      reject,
    )
  })

const readFacts = async (monitor: string, access: NatsAccess): Promise<E.Either<unknown, ServerFacts>> => {
  try {
    const response = await getPage(monitor, access)
    const page = parseJson(await text(response))
    if (member(page, 'server_id') !== undefined) return E.right(factsOf(page))
    return E.left(`${withoutLogin(monitor)} answers with status ${response.statusCode ?? 0}, and not with that page`)
  } catch (cause) {
    return E.left(cause)
  }
}

/** Port 8222 of each server, which is the monitoring port in nats-server's documentation. */
export const defaultMonitors = (servers: ReadonlyArray<string>): ReadonlyArray<string> =>
  servers.map((server) => {
    const { hostname } = new URL(/^\w+:\/\//.test(server) ? server : `nats://${server}`)
    return `http://${hostname}:8222`
  })

/** The identity that a connected server has reported. */
export type Server = Readonly<{ id: string; address: string; hasJetStream: boolean }>

/**
 * Verifies that `server` syncs each message to disk before acknowledging it. By default JetStream syncs every two minutes, which loses
 * acknowledged messages on power loss. Clients cannot query the setting, but the monitoring page shows it. Every reachable page must show
 * it, because those servers may hold replicas of the stream. With `assumeSynced`, no proof is needed, but an explicitly configured page
 * that shows otherwise still fails the check.
 *
 * A server without JetStream stores nothing, and passes messages on to the others. The page of any of those is the proof then.
 */
export const proveDurability = async (
  server: Server,
  access: NatsAccess,
): Promise<E.Either<NatsStartFailure, void>> => {
  const { assumeSynced = false, monitors = assumeSynced ? [] : defaultMonitors(access.servers) } = access
  const pages = await Promise.all(monitors.map(async (address) => [address, await readFacts(address, access)] as const))
  const storing = new Set<string>()
  let { hasJetStream } = server
  let cause: unknown = 'none of them shows this server'
  for (const [address, facts] of pages) {
    if (E.isLeft(facts)) {
      cause = facts.left
      continue
    }
    const [monitor, { id, version, syncAlways }] = [withoutLogin(address), facts.right]
    if (!isRecentEnough(version)) return E.left({ _tag: 'NatsTooOld', server: monitor, version })
    if (id === server.id) hasJetStream = facts.right.hasJetStream
    if (!facts.right.hasJetStream) continue
    if (!syncAlways) return E.left({ _tag: 'JetStreamNotSynced', serverId: id, monitor })
    storing.add(id)
  }
  if (assumeSynced || (hasJetStream ? storing.has(server.id) : storing.size > 0)) return E.right(undefined)
  return hasJetStream
    ? E.left({ _tag: 'JetStreamUnproven', server: server.address, monitors: monitors.map(withoutLogin), cause })
    : E.left({ _tag: 'JetStreamMissing', server: server.address })
}
