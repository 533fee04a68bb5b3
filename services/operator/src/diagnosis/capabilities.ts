import { andList } from '@hsmlab/base'
import { areEnoughHsms } from '@hsmlab/client'
import { KEY_STORE_NEEDS } from '@hsmlab/domain'
import {
  type CallTraits,
  type Capability,
  componentsNeededBy,
  type ComponentState,
  type Observation,
} from '@hsmlab/operator-api'
import { CLIENT_TOOLS } from '@hsmlab/ports'
import { descriptionOf, type Evidence, isActivated, type KnownHsm, type ServiceEvidence } from './evidence.ts'

type Verdict = Omit<Capability, 'name'>
type Case = readonly [name: string, verdict: Verdict]

const [YES, NO, UNKNOWN] = [{ verdict: 'yes' }, { verdict: 'no' }, { verdict: 'unknown' }] as const
const NO_CONTROLLER: Verdict = {
  ...NO,
  limit: 'Connecting a key store fails too.',
}
const partly = (limit: string): Verdict => ({ verdict: 'partly', limit })

/** The fate of a call whose service reaches these HSMs of a cluster, at least one. */
type Rule = (hsms: ReadonlyArray<KnownHsm>, observation: Observation) => Verdict

/** `refusal`: the verdict and its subject if every tool has the key availability check. */
const ofPrograms =
  (refusal: 'partly' | 'no', affected: string): Rule =>
  (hsms, { uncheckedClients = [] }) => {
    const own = uncheckedClients.filter(({ clusterId }) => clusterId === undefined || clusterId === hsms[0]?.clusterId)
    const working = CLIENT_TOOLS.filter((tool) =>
      areEnoughHsms({ keyAvailabilityCheck: !own.some((each) => each.tool === tool) }, hsms),
    )
    if (working.length === CLIENT_TOOLS.length) return YES
    const limit = `Only one HSM answers the client proxy, so the key availability check fails for ${affected}. It needs two HSMs.`
    return working.length === 0
      ? { verdict: refusal, limit }
      : partly(`${limit} It is off only for ${andList(working)}.`)
  }

const ofKeyStores =
  (zones?: number): Rule =>
  (hsms) =>
    areEnoughHsms(KEY_STORE_NEEDS, hsms, zones) ? YES : NO

/** A typical call of each capability. `rule` decides for the calls that need HSMs. */
const CALLS: Readonly<Record<Capability['name'], CallTraits & Readonly<{ rule?: Rule }>>> = {
  // A running program keeps the keys that it has checked.
  useHsmKeys: { isAws: false, name: 'C_Sign', rule: ofPrograms('partly', 'new programs') },
  createHsmKeys: { isAws: false, name: 'C_GenerateKey', rule: ofPrograms('no', 'token keys') },
  useStoreKeys: { isAws: true, name: 'kms:Encrypt', usesHsm: true, rule: ofKeyStores() },
  createStoreKeys: { isAws: true, name: 'kms:CreateKey', usesHsm: true, rule: ofKeyStores(KEY_STORE_NEEDS.zones) },
  useStandardKeys: { isAws: true, name: 'kms:Encrypt' },
  manageClusters: { isAws: true, name: 'cloudhsm:DescribeClusters' },
}

/** One verdict for several clusters, or for several client proxies. */
const combined = (cases: ReadonlyArray<Case>): Verdict => {
  const first: Verdict = cases[0]?.[1] ?? UNKNOWN
  if (cases.every(([, { verdict, limit }]) => verdict === first.verdict && limit === first.limit)) return first
  const limits = cases
    .filter(([, { verdict }]) => verdict !== 'yes')
    .map(([name, { verdict, limit }]) => `${name}: ${limit ?? (verdict === 'no' ? 'Calls fail.' : 'Unknown.')}`)
  const isUniform = cases.every(([, { verdict }]) => verdict === first.verdict)
  return { verdict: isUniform ? first.verdict : 'partly', limit: limits.join(' ') }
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
    verdict.verdict !== 'no' && failingLogs.includes('kms') ? UNKNOWN : verdict
  const hasCluster = evidence.hsms.some(isActivated)
  return Object.entries(CALLS).flatMap(([name, { rule = () => YES, ...call }]) => {
    const [receiver, ...others] = componentsNeededBy(call)
    if (others.includes('hsm') && !hasCluster && evidence.expectedHsms !== undefined) return []
    const decide = (seen: Observation): Verdict => {
      if (others.includes('controller'))
        return stateOf('controller') === 'down' ? NO_CONTROLLER : throughController(evidence, seen)
      if (!others.includes('hsm')) return unlessKmsFails(seen, YES)
      const verdict = hasCluster ? throughClusters(evidence, seen, rule) : UNKNOWN
      return mayBeSlow && verdict !== YES ? UNKNOWN : unlessKmsFails(seen, verdict)
    }
    return { name: name as Capability['name'], ...through(receiver, decide) }
  })
}
