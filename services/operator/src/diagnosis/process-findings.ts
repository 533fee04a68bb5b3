import { andList } from '@hsmlab/base'
import { isRunning } from '@hsmlab/protocol'
import { reconnectHint, restartHint, resumeHint, startHint } from './container-hints.ts'
import { descriptionOf, type Evidence, type Finding, nodeOf, type ServiceEvidence } from './evidence.ts'
import { type Fix, makeRoom } from './fix.ts'

const SEE_LOG: Fix = [{ advice: 'Check its process, and read its log: hsmlab logs' }]

/** Whether a service, or one of its HSMs, has answered another service. */
const answersOthers = ({ services, hsms }: Evidence, { name, zone }: ServiceEvidence): boolean => {
  const own = [name, ...hsms.filter(({ availabilityZone }) => availabilityZone === zone).map(({ hsmId }) => hsmId)]
  return services
    .flatMap(({ observation }) => [...(observation?.probes ?? []), ...(observation?.forwarding ?? [])])
    .some(({ target, result }) => result === 'answered' && own.includes(target))
}

const ofService = (evidence: Evidence, service: ServiceEvidence): ReadonlyArray<Finding> => {
  const { name, container, link, observation } = service
  const found = (state: Finding['state'], predicate: string, detail: string, fix?: Fix): ReadonlyArray<Finding> => {
    const summary = `${name} ${predicate}`
    return [{ components: [name], state, cause: { summary, text: `${summary}${detail}`, ...(fix && { fix }) } }]
  }
  if (observation?.isOff === true) return found('down', 'is down', ': its zone has no power.')
  if (observation !== undefined) return observation.isPaused ? found('paused', 'is paused', '.') : []
  const hint = (ofContainer: (container: string) => Fix): Fix =>
    container === undefined ? SEE_LOG : ofContainer(container)
  if (answersOthers(evidence, service)) {
    const summary = `${name} does not answer the operator`
    // The answers may be from just before the end of its process, or from a new one that has no link yet.
    const text =
      link === 'closed'
        ? `${summary}, but it answered other services a moment ago. It may have just stopped or restarted.`
        : `${summary}, but it answers other services.`
    const wait: Fix = link === 'closed' && container === undefined ? [{ advice: 'Look again in a few seconds.' }] : []
    const cause = { summary, text, fix: [...wait, ...reconnectHint(container)] }
    return [{ components: [name], state: 'impaired', cause: { ...cause, mayBeTransient: true } }]
  }
  switch (link) {
    case 'closed':
      return found('down', 'is down', '.', hint(startHint))
    case 'never-opened':
      return found('unknown', 'has not connected', ' since the operator started.', hint(restartHint))
    case 'open':
      return found(
        'silent',
        'does not answer',
        '. It may be paused, overloaded or cut off from the operator.',
        hint(resumeHint),
      )
  }
}

/** Finds the services that have ended, are paused, or do not answer the operator. */
export const processFindings = (evidence: Evidence): ReadonlyArray<Finding> => {
  const { services } = evidence
  const linked = services.filter(({ link }) => link === 'open')
  if (linked.length < 3 || services.some(({ observation }) => observation))
    return services.flatMap((service) => ofService(evidence, service))
  // An observer that is cut off knows nothing about the others.
  const cause = {
    summary: 'the operator reaches no service',
    text: 'The operator reaches no service. Either it is cut off, or all services are paused or overloaded.',
    fix: reconnectHint(linked.some(({ container }) => container) ? 'operator' : undefined),
  }
  return [
    { components: ['operator'], state: 'cut-off', cause },
    { components: linked.map(({ name }) => name), state: 'unknown' },
    ...services.filter((service) => !linked.includes(service)).flatMap((service) => ofService(evidence, service)),
  ]
}

/** Finds the services that report a failure of their own logs. */
export const logFindings = ({ services }: Evidence): ReadonlyArray<Finding> =>
  services.flatMap(({ name, observation: { failingLogs = [], isDiskFull } = {} }) => {
    const summary = `${name} cannot write a log`
    const cause = { summary, text: `${summary}: ${andList(failingLogs)}.`, ...(isDiskFull && { fix: makeRoom(name) }) }
    return failingLogs.length === 0 ? [] : [{ components: [name], state: 'impaired', cause }]
  })

/** Finds the containers that have left a network, although no probe shows it. */
export const lostNetworkFindings = (
  { services }: Evidence,
  isExplained: (name: string) => boolean,
): ReadonlyArray<Finding> =>
  services.flatMap(({ name, container, observation: { lostNetworks = [] } = {} }) => {
    if (lostNetworks.length === 0 || isExplained(name)) return []
    const summary = `${name} has lost a network`
    const cause = { summary, text: `${summary}: ${andList(lostNetworks)}.`, fix: reconnectHint(container) }
    return [{ components: [name], state: 'impaired', cause }]
  })

/** Finds the HSMs that their nodes report as stopped, or as still joining. */
export const deviceFindings = ({ services, hsms }: Evidence): ReadonlyArray<Finding> =>
  hsms.flatMap((hsm): ReadonlyArray<Finding> => {
    const ofNode = nodeOf(services, hsm)?.observation
    if (ofNode === undefined || ofNode.isOff === true) return []
    const [components, description] = [[hsm.hsmId], descriptionOf(services, hsm)]
    if (description && isRunning(description))
      return description.activated && description.condition !== 'serving' ? [{ components, state: 'waiting' }] : []
    const summary = `${hsm.hsmId} in ${hsm.availabilityZone} is down`
    const text = `${summary}. ${description?.reason ?? ''}`.trim()
    const fix = description?.isDiskFull && makeRoom(hsm.hsmId, hsm.availabilityZone)
    return [{ components, state: 'down', cause: { summary, text, ...(fix && { fix }) } }]
  })
