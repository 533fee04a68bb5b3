import { areEnoughHsms } from '@hsmlab/client'
import { KEY_STORE_NEEDS } from '@hsmlab/domain'
import { CLIENT_TOOLS } from '@hsmlab/ports'
import type { Capability, ComponentState, Observation } from '@hsmlab/protocol/local'
import { andList, descriptionOf, type Evidence, isActivated, type KnownHsm, type ServiceEvidence } from './evidence.ts'

type Verdict = Omit<Capability, 'name'>
type Case = readonly [name: string, verdict: Verdict]

const [YES, NO, UNKNOWN] = [{ verdict: 'yes' }, { verdict: 'no' }, { verdict: 'unknown' }] as const
const NO_CONTROLLER: Verdict = {
  ...NO,
  limit: 'Connecting a key store fails too, as in the first use of alias/hsmlab.',
}
const partly = (limit: string): Verdict => ({ verdict: 'partly', limit })

/** The fate of a call whose service reaches these HSMs of a cluster, at least one. */
type Rule = (hsms: ReadonlyArray<KnownHsm>, observation: Observation) => Verdict

const ofPrograms =
  (affected: string): Rule =>
  (hsms, { uncheckedClients = [] }) => {
    const own = uncheckedClients.filter(({ clusterId }) => clusterId === undefined || clusterId === hsms[0]?.clusterId)
    const working = CLIENT_TOOLS.filter((tool) =>
      areEnoughHsms({ keyAvailabilityCheck: !own.some((each) => each.tool === tool) }, hsms),
    )
    if (working.length === CLIENT_TOOLS.length) return YES
    const exceptions = working.length === 0 ? '' : ` It is off only for ${andList(working)}.`
    return partly(`Only one HSM answers, so the key availability check fails for ${affected}.${exceptions}`)
  }

const ofKeyStores =
  (zones?: number): Rule =>
  (hsms) =>
    areEnoughHsms(KEY_STORE_NEEDS, hsms, zones) ? YES : NO

/** The calls that need a cluster, with the service that makes them. */
const OF_CLUSTERS = [
  ['useHsmKeys', 'client-proxy', ofPrograms('new programs')],
  ['createHsmKeys', 'client-proxy', ofPrograms('token keys')],
  ['useStoreKeys', 'region', ofKeyStores()],
  ['createStoreKeys', 'region', ofKeyStores(KEY_STORE_NEEDS.zones)],
] as const

/** One verdict for several clusters, or for several client proxies. */
const combined = (cases: ReadonlyArray<Case>): Verdict => {
  const first: Verdict = cases[0]?.[1] ?? UNKNOWN
  if (cases.every(([, { verdict, limit }]) => verdict === first.verdict && limit === first.limit)) return first
  const limits = cases
    .filter(([, { verdict }]) => verdict !== 'yes')
    .map(([name, { verdict, limit }]) => `${name}: ${limit ?? (verdict === 'no' ? 'Calls fail.' : 'Unknown.')}`)
  return partly(limits.join(' '))
}

const throughClusters = ({ services, hsms }: Evidence, observation: Observation, rule: Rule): Verdict => {
  const { probes } = observation
  const resultOf = ({ hsmId }: KnownHsm): string | undefined => probes.find(({ target }) => target === hsmId)?.result
  const isServing = (hsm: KnownHsm): boolean => (descriptionOf(services, hsm)?.condition ?? 'serving') === 'serving'
  // A cluster in another VPC is not meant for this client.
  const usable = hsms.filter((hsm) => isActivated(hsm) && resultOf(hsm) !== 'blocked')
  // Programs use the clone of a restore only after it has replaced their cluster.
  const own = usable.filter(({ isOfClone }) => isOfClone !== true)
  const allowed = own.length === 0 ? usable : own
  const cases = [...new Set(allowed.map(({ clusterId }) => clusterId))].map((clusterId): Case => {
    const serving = allowed.filter((hsm) => hsm.clusterId === clusterId && isServing(hsm))
    const answering = serving.filter((hsm) => resultOf(hsm) === 'answered')
    const verdict = answering.length === 0 ? NO : rule(answering, observation)
    return [clusterId, verdict !== YES && serving.map(resultOf).includes(undefined) ? UNKNOWN : verdict]
  })
  return cases.length === 0 ? NO : combined(cases)
}

const throughController = ({ services }: Evidence, { forwarding = [] }: Observation): Verdict => {
  if (forwarding.some(({ target, result }) => target === 'controller' && result !== 'answered')) return NO_CONTROLLER
  const controller = services.find(({ kind }) => kind === 'controller')?.observation
  if (controller === undefined) return UNKNOWN
  if (controller.isPaused || controller.expectedHsms === undefined) return NO_CONTROLLER
  if (controller.failingLogs?.[0] !== undefined) return partly('The controller cannot store changes.')
  const missed = controller.probes.filter(({ result }) => result !== 'answered')
  const zones = missed.flatMap(({ target }) => services.find(({ name }) => name === target)?.zone ?? [])
  return zones.length === 0 ? YES : partly(`New HSMs cannot start in ${andList(zones)}.`)
}

/**
 * Derives the fate of each kind of call from the probes of the service that receives the call. `mayBeSlow`: the missing answers of HSMs may
 * still arrive.
 */
export const capabilitiesOf = (
  evidence: Evidence,
  stateOf: (name: string) => ComponentState,
  mayBeSlow: boolean,
): ReadonlyArray<Capability> => {
  const through = (kind: string, decide: (observation: Observation) => Verdict): Verdict => {
    const caseOf = ({ name, observation }: ServiceEvidence): Case => {
      if (stateOf(name) === 'down' || stateOf(name) === 'paused') return [name, NO]
      const [verdict, lost = []] = [
        observation === undefined ? UNKNOWN : decide(observation),
        observation?.lostNetworks,
      ]
      return [
        name,
        verdict === YES && lost.length > 0
          ? partly(`Programs on the network ${andList(lost)} cannot connect.`)
          : verdict,
      ]
    }
    return combined(evidence.services.filter((service) => service.kind === kind).map(caseOf))
  }
  const unlessKmsFails = ({ failingLogs = [] }: Observation, verdict: Verdict): Verdict =>
    verdict !== NO && failingLogs.includes('kms') ? UNKNOWN : verdict
  const hasCluster = evidence.hsms.some(isActivated)
  const ofClusters = OF_CLUSTERS.map(([name, kind, rule]) => ({
    name,
    ...through(kind, (seen) => {
      const verdict = hasCluster ? throughClusters(evidence, seen, rule) : UNKNOWN
      return mayBeSlow && verdict !== YES ? UNKNOWN : unlessKmsFails(seen, verdict)
    }),
  }))
  return [
    ...(hasCluster || evidence.expectedHsms === undefined ? ofClusters : []),
    { name: 'useStandardKeys', ...through('region', (seen) => unlessKmsFails(seen, YES)) },
    {
      name: 'manageClusters',
      ...through('region', (seen) =>
        stateOf('controller') === 'down' ? NO_CONTROLLER : throughController(evidence, seen),
      ),
    },
  ]
}
