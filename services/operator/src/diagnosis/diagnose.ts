/**
 * Derives the causes of an outage from the observations of all services.
 *
 * One fault has many effects: without NATS, every service misses every HSM. So the layers are examined from the bottom up, and a failure
 * that a lower layer explains is no evidence against a higher one:
 *
 * 1. Processes and HSMs: which of them run, and answer the operator?
 * 2. NATS servers: which of them answer the services?
 * 3. Connections: which services miss a server that works?
 * 4. Paths: which probes fail although both ends are connected?
 *
 * A server that answers may still be `impaired`: it cannot keep the feed, or it is one of the explanations in step 3 or 4.
 *
 * Services need some seconds to follow a change of NATS. In that time, the components that steps 3 and 4 would blame are only `waiting`.
 *
 * The evidence is each service's probes of the components that it calls. The controller cannot tell its own isolation from the loss of
 * all HSMs, and the list of injected faults lacks Docker's. Probes use existing subjects, so that users' NATS permissions hold. They are
 * not authenticated and make no login, so no service acts on a diagnosis, and it promises no success. Only a closed link means "down",
 * because a silent service may be paused.
 */

import { andList } from '@hsmlab/base'
import { type ComponentState, type Diagnosis, isAtFault } from '@hsmlab/operator-api'
import { capabilitiesOf } from './capabilities.ts'
import {
  descriptionOf,
  type Evidence,
  type Finding,
  type KnownHsm,
  nodeOf,
  type RawDiagnosis,
  stateIn,
} from './evidence.ts'
import { connectionFindings, feedFindings, serverFindings, serverViews } from './nats-findings.ts'
import { pathFindings, ruleFindings } from './path-findings.ts'
import { deviceFindings, logFindings, lostNetworkFindings, processFindings } from './process-findings.ts'

type Servers = Diagnosis['natsServers']

/** The time that services get to move to another NATS server. */
const FAILOVER_MICROS = 3_000_000
/** The time that services, and the routes between the servers, get to reconnect to a server that is back. */
const RECONNECT_MICROS = 15_000_000

/** A slow network looks like a cut until its first late answers arrive. */
const LATE_ANSWER_MICROS = 2_000_000

const excused = (findings: ReadonlyArray<Finding>): ReadonlyArray<Finding> =>
  findings.map(({ components }) => ({ components, state: 'waiting' }))

const timed = (
  { previous, nowMicros }: Evidence,
  name: string,
  state: ComponentState,
): Omit<Diagnosis['services'][number], 'nats'> => {
  const before = [...(previous?.services ?? []), ...(previous?.natsServers ?? [])].find((each) => each.name === name)
  return { name, state, sinceMicros: before?.state === state ? before.sinceMicros : nowMicros }
}

/** Steps 3 and 4. `below` has the findings of step 1, and `servers` the states of step 2. */
const networkFindings = (
  evidence: Evidence,
  servers: Servers,
  below: ReadonlyArray<Finding>,
): ReadonlyArray<Finding> => {
  const { previous, nowMicros, services } = evidence
  const working = servers.filter(({ state }) => state === 'ok')
  const isWorking = (server: string): boolean => working.some(({ name }) => name === server)
  const connections = connectionFindings(evidence, isWorking)
  const isStopped = (name: string): boolean =>
    name === 'controller' &&
    services.some((each) => each.name === name && each.observation?.failingLogs?.[0] && !each.observation.expectedHsms)
  const isExplained = (name: string): boolean =>
    isStopped(name) || !['ok', 'impaired'].includes(stateIn([...below, ...connections], name))
  const paths = pathFindings(evidence, isExplained, isWorking)

  const wasAway = (server: string): boolean =>
    previous?.natsServers.some(({ name, state }) => name === server && (state === 'silent' || state === 'cut-off')) ===
    true
  const isReconnecting = (server: string): boolean =>
    previous?.causes.some(({ kind, components }) => kind === 'reconnecting' && components.includes(server)) === true &&
    previous.natsServers.some(({ name, sinceMicros }) => name === server && nowMicros - sinceMicros < RECONNECT_MICROS)
  const returned = working.map(({ name }) => name).filter((name) => wasAway(name) || isReconnecting(name))
  if (returned.length > 0 && [...connections, ...paths].some(({ cause }) => cause)) {
    const text = `NATS is back at ${andList(returned)}, but some services have not reconnected yet.`
    const cause = { kind: 'reconnecting', summary: 'services are reconnecting to NATS', text } as const
    return [{ components: returned, state: 'ok', cause }, ...excused([...connections, ...paths])]
  }
  const isFailingOver = servers.some(
    ({ state, sinceMicros }) => isAtFault(state) && nowMicros - sinceMicros < FAILOVER_MICROS,
  )
  // A component that came back while the probes ran has answered only some of them.
  const hasReconnected = services.some(({ name, observation }) => {
    const before = previous?.services.find((each) => each.name === name)
    const wasConnected = (server: string): boolean =>
      before?.nats?.some((each) => each.server === server && each.isConnected) === true
    return before && observation?.nats?.some(({ server, isConnected }) => isConnected && !wasConnected(server))
  })
  return [...connections, ...(isFailingOver || hasReconnected ? excused(paths) : paths)]
}

/** An HSM without a finding of its own shares the fate of its node. */
const hsmState = ({ services }: Evidence, findings: ReadonlyArray<Finding>, hsm: KnownHsm): ComponentState => {
  const [own, node] = [stateIn(findings, hsm.hsmId), nodeOf(services, hsm)]
  if (own !== 'ok') return own
  const ofNode = node === undefined ? 'unknown' : stateIn(findings, node.name)
  if (ofNode === 'silent') return 'unknown'
  return ofNode === 'impaired' ? 'ok' : ofNode
}

const auditLagOf = ({ services, hsms, expectedHsms, auditPositions }: Evidence): Diagnosis['auditLag'] => {
  if (auditPositions === undefined || (hsms.length === 0 && expectedHsms === undefined)) return undefined
  if (hsms.length > 0 && hsms.every(({ last }) => last === undefined)) return undefined
  const records = hsms.reduce(
    (sum, { hsmId, last }) => sum + Math.max(0, (last?.position ?? 0) - (auditPositions[hsmId] ?? 0)),
    0,
  )
  const isCurrent =
    services.some(({ observation }) => observation?.auditPositions) &&
    hsms.every((hsm) => hsm.last !== undefined && hsm.last === descriptionOf(services, hsm))
  return { records, isEstimate: !isCurrent }
}

/** A pure function: the same evidence gives the same diagnosis. */
export const diagnose = (evidence: Evidence): RawDiagnosis => {
  const below = [...processFindings(evidence), ...deviceFindings(evidence)]
  const views = serverViews(evidence)
  const ofServers = serverFindings(views)
  const ofFeed = feedFindings(
    evidence,
    (server) => views.some(({ name }) => name === server) && stateIn(ofServers, server) === 'ok',
  )
  const serversWith = (stateOf: (name: string) => ComponentState): Servers =>
    views.map((view) => ({ ...view, ...timed(evidence, view.name, stateOf(view.name)) }))
  const ofNetwork = networkFindings(
    evidence,
    serversWith((name) => stateIn(ofServers, name)),
    below,
  )
  // A server that is only one of the explanations is not known to be silent.
  const suspected = ofNetwork.flatMap(({ components, state }) => (isAtFault(state) ? components : []))
  const natsServers = serversWith((name) =>
    stateIn([...ofServers, ...ofFeed, { components: suspected, state: 'impaired' }], name),
  )
  const findings = [
    ...ofServers,
    ...ofFeed,
    ...below,
    ...lostNetworkFindings(evidence, (name) => isAtFault(stateIn(ofNetwork, name))),
    ...ofNetwork,
    ...logFindings(evidence),
    ...ruleFindings(evidence),
  ]
  const services = evidence.services.map(({ name, observation }) => ({
    ...timed(evidence, name, stateIn(findings, name)),
    ...(observation?.nats && { nats: observation.nats }),
    ...(observation?.disk && { disk: observation.disk }),
    ...(observation?.openFiles && { openFiles: observation.openFiles }),
    ...(observation?.removedLogs && { removedLogs: observation.removedLogs }),
  }))
  const mayBeSlow = services.some(
    ({ state, sinceMicros, nats = [] }) =>
      state === 'cut-off' &&
      nats.every(({ isConnected }) => isConnected) &&
      evidence.nowMicros - sinceMicros < LATE_ANSWER_MICROS,
  )
  const auditLag = auditLagOf(evidence)
  return {
    causes: findings.flatMap(({ components, cause }) => (cause ? [{ components, ...cause }] : [])),
    capabilities: capabilitiesOf(evidence, (name) => stateIn(findings, name), mayBeSlow),
    services,
    natsServers,
    hsms: evidence.hsms.map((hsm) => ({ hsmId: hsm.hsmId, state: hsmState(evidence, findings, hsm) })),
    ...(auditLag && { auditLag }),
  }
}
