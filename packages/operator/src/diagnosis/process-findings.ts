import {
  andList,
  descriptionOf,
  type Evidence,
  type Finding,
  isRunning,
  nodeOf,
  type ServiceEvidence,
} from './evidence.ts'

/** The hint for a container that does not answer, or else `otherwise`. */
export const inspectHint = (container: string | undefined, otherwise: string): string =>
  container === undefined
    ? otherwise
    : `Look for a stopped, paused or disconnected container: docker compose ps --all ${container}`

const SEE_LOG = 'Check its process, and read its log: hsmlab logs'

/** Whether a service, or one of its HSMs, has answered another service. */
const answersOthers = ({ services, hsms }: Evidence, { name, zone }: ServiceEvidence): boolean => {
  const own = [name, ...hsms.filter(({ availabilityZone }) => availabilityZone === zone).map(({ hsmId }) => hsmId)]
  return services
    .flatMap(({ observation }) => [...(observation?.probes ?? []), ...(observation?.forwarding ?? [])])
    .some(({ target, result }) => result === 'answered' && own.includes(target))
}

const ofService = (evidence: Evidence, service: ServiceEvidence): ReadonlyArray<Finding> => {
  const { name, container, link, observation } = service
  const found = (state: Finding['state'], predicate: string, detail: string, fix?: string): ReadonlyArray<Finding> => {
    const summary = `${name} ${predicate}`
    return [{ components: [name], state, cause: { summary, text: `${summary}${detail}`, ...(fix && { fix }) } }]
  }
  if (observation !== undefined) return observation.isPaused ? found('paused', 'is paused', '.') : []
  const inspect = inspectHint(container, SEE_LOG)
  if (answersOthers(evidence, service))
    return found('impaired', 'does not answer the operator', ', but it answers other services.', inspect)
  switch (link) {
    case 'closed':
      return found(
        'down',
        'is down',
        '.',
        container === undefined ? SEE_LOG : `Start its container: docker compose start ${container}`,
      )
    case 'never-opened':
      return found('unknown', 'has not connected', ' since the operator started.', inspect)
    case 'open':
      return found('silent', 'does not answer', '. It may be paused, overloaded or cut off from the operator.', inspect)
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
    fix: inspectHint(
      linked.some(({ container }) => container) ? 'operator' : undefined,
      'Check the network of its host.',
    ),
  }
  return [
    { components: ['operator'], state: 'cut-off', cause },
    { components: linked.map(({ name }) => name), state: 'unknown' },
    ...services.filter((service) => !linked.includes(service)).flatMap((service) => ofService(evidence, service)),
  ]
}

/** Finds the services that report a failure of their own logs. */
export const logFindings = ({ services }: Evidence): ReadonlyArray<Finding> =>
  services.flatMap(({ name, observation: { failingLogs = [] } = {} }) => {
    const summary = `${name} cannot write a log`
    const cause = { summary, text: `${summary}: ${andList(failingLogs)}.` }
    return failingLogs.length === 0 ? [] : [{ components: [name], state: 'impaired', cause }]
  })

/** Finds the HSMs that their nodes report as stopped, or as still joining. */
export const deviceFindings = ({ services, hsms }: Evidence): ReadonlyArray<Finding> =>
  hsms.flatMap((hsm): ReadonlyArray<Finding> => {
    if (nodeOf(services, hsm)?.observation === undefined) return []
    const [components, description] = [[hsm.hsmId], descriptionOf(services, hsm)]
    if (description && isRunning(description))
      return description.activated && description.condition !== 'serving' ? [{ components, state: 'waiting' }] : []
    const summary = `${hsm.hsmId} in ${hsm.availabilityZone} is down`
    return [{ components, state: 'down', cause: { summary, text: `${summary}. ${description?.reason ?? ''}`.trim() } }]
  })
