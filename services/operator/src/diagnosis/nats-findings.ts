import { andList } from '@hsmlab/base'
import type { Diagnosis, FeedProblem } from '@hsmlab/operator-api'
import { reconnectHint, restartHint } from './container-hints.ts'
import { type Evidence, type Finding, type ServiceEvidence } from './evidence.ts'
import type { Fix } from './fix.ts'

export type ServerView = Omit<Diagnosis['natsServers'][number], 'state' | 'sinceMicros'>

const serversOf = ({ observation }: ServiceEvidence, isConnected: boolean): ReadonlyArray<string> =>
  (observation?.nats ?? []).filter((each) => each.isConnected === isConnected).map(({ server }) => server)

/** Each NATS server as the services see it. */
export const serverViews = ({ services, previous }: Evidence): ReadonlyArray<ServerView> => {
  const names = new Set([
    ...(previous?.natsServers ?? []).map(({ name }) => name),
    ...services.flatMap(({ observation }) => observation?.nats ?? []).map(({ server }) => server),
  ])
  const who = (server: string, isConnected: boolean): ReadonlyArray<string> =>
    services.filter((service) => serversOf(service, isConnected).includes(server)).map(({ name }) => name)
  return [...names].sort().map((name) => ({ name, reachedBy: who(name, true), missedBy: who(name, false) }))
}

/** Only the name of a container has no port. */
const isContainer = (server: string): boolean => !server.includes(':')

const hintFor = (servers: ReadonlyArray<string>): Fix =>
  servers.every(isContainer)
    ? restartHint(...servers)
    : [{ advice: `Check that nats-server runs at ${andList(servers)}, and is not paused.` }]

/** Finds the NATS servers that are at fault. A service that reaches no server cannot show that a single one is silent. */
export const serverFindings = (servers: ReadonlyArray<ServerView>): ReadonlyArray<Finding> => {
  const witnesses = new Set(servers.flatMap(({ reachedBy }) => reachedBy))
  const missed = servers.filter(({ missedBy }) => missedBy.length > 0).map(({ name }) => name)
  if (witnesses.size === 0 && missed.length > 0) {
    const cause = { summary: 'NATS does not answer', text: 'NATS does not answer any service.', fix: hintFor(missed) }
    return [
      { components: missed, state: 'silent', cause },
      { components: servers.map(({ name }) => name), state: 'unknown' },
    ]
  }
  return servers.flatMap(({ name, reachedBy, missedBy }): ReadonlyArray<Finding> => {
    const [components, against] = [[name], missedBy.filter((service) => witnesses.has(service))]
    const cause = (predicate: string, detail: string): NonNullable<Finding['cause']> => ({
      summary: `NATS server ${name} ${predicate}`,
      text: `The NATS server ${name} ${predicate}${detail}`,
      fix: reachedBy.length === 0 ? hintFor(components) : reconnectHint(isContainer(name) ? name : undefined),
    })
    if (reachedBy.length === 0 && against.length === 0) return [{ components, state: 'unknown' }]
    if (reachedBy.length === 0)
      return [{ components, state: 'silent', cause: cause('does not answer', ' any service.') }]
    if (reachedBy.length > 1 || missedBy.length < 3) return []
    const cutOff = cause('is cut off', `: only ${andList(reachedBy)} reaches it.`)
    return [{ components, state: 'cut-off', cause: { ...cutOff, mayBeTransient: true } }]
  })
}

const feedCause = ({
  kind,
  servers,
  detail = '',
  fix: advice,
  setting,
}: FeedProblem): NonNullable<Finding['cause']> => {
  const [name = ''] = servers
  const cause = (predicate: string, why: string, fix: Fix): NonNullable<Finding['cause']> => ({
    summary: `NATS server ${name} ${predicate}`,
    text: `The NATS server ${name} ${predicate}${why}`,
    fix,
  })
  const restart = (more = ''): Fix => [
    isContainer(name)
      ? { advice: 'Free some space on its volume, and restart it', action: { _tag: 'restart', containers: [name] } }
      : { advice: `Free some space on its disk, and restart it.${more}` },
  ]
  switch (kind) {
    case 'no-jetstream': {
      const fix = restart(' Its configuration needs a jetstream block.')
      return cause('runs without JetStream', '. A server switches JetStream off when its disk is full.', fix)
    }
    case 'not-storing':
      return cause('does not store the feed', '. A server stops storing when its disk is full.', restart())
    case 'not-synced':
      return cause(
        'does not sync its writes',
        ', so hsmlab does not use the feed, and services that need it refuse to start.',
        [{ advice: 'Set sync_interval to always in the jetstream block of its configuration, and restart it.' }],
      )
    case 'unusable':
      return { summary: 'the feed cannot be used', text: `The feed cannot be used. ${detail}`.trim() }
    case 'limit':
      return {
        summary: `NATS server ${name} refuses requests${setting === undefined ? '' : ` because of ${setting}`}`,
        text: detail,
        ...(advice !== undefined && { fix: [{ advice }] }),
      }
  }
}

/** Finds the NATS servers that answer, but cannot keep the feed. One service's report is enough, because only some may have noticed. */
export const feedFindings = (
  { services }: Evidence,
  isWorking: (server: string) => boolean,
): ReadonlyArray<Finding> => {
  const findings = services
    .flatMap(({ observation }) => observation?.feedProblems ?? [])
    // A server that refuses connections does not count as working.
    .filter(({ kind, servers }) => kind === 'limit' || servers.some(isWorking))
    .map((problem) => ({
      components: problem.servers.toSorted(),
      state: 'impaired' as const,
      cause: feedCause(problem),
    }))
  return [...new Map(findings.map((finding) => [finding.cause.text, finding])).values()]
}

/** The end of a cause's text, if a NATS server explains the evidence as well as the services do. */
export const orLossyLink = (servers: ReadonlyArray<string>): string =>
  servers.length === 0 ? '' : ` The cause may also be packet loss at the NATS server ${servers.join(' or ')}.`

/**
 * Finds the services that miss a working NATS server, and those that only wait for a faulty one. A server that loses packets answers only
 * some services in time. So a service that misses a single server shares the blame with it, unless the service has lost a network.
 */
export const connectionFindings = (
  { services }: Evidence,
  isWorking: (server: string) => boolean,
): ReadonlyArray<Finding> =>
  services.flatMap((service): ReadonlyArray<Finding> => {
    const { name, observation, container } = service
    if (observation?.nats === undefined) return []
    const [components, reached, missed] = [
      [name],
      serversOf(service, true),
      serversOf(service, false).filter(isWorking),
    ]
    // An HSM node listens at its own zone's server while that one answers, even if the server is cut off from the others.
    if (missed.length === 0)
      return reached.length > 0 && reached.every(isWorking) ? [] : [{ components, state: 'waiting' }]
    const isCutOff = !reached.some(isWorking)
    const summary = `${name} is ${isCutOff ? '' : 'partly '}cut off from NATS`
    const suspects = missed.length === 1 && observation.lostNetworks?.[0] === undefined ? missed : []
    const text = `${summary}: it cannot reach ${andList(missed)}, which other services reach.${orLossyLink(suspects)}`
    const fix =
      suspects.length === 0
        ? reconnectHint(container)
        : [{ advice: `Check the network between ${name} and ${andList(suspects)}, and the load of both.` }]
    return [
      { components, state: isCutOff ? 'cut-off' : 'impaired' },
      { components: [name, ...suspects], state: 'impaired', cause: { summary, text, fix } },
    ]
  })
