import type { AvailabilityZone } from '@hsmlab/domain'
import type { ComponentState, Diagnosis, ExpectedHsm, Observation, OutageCause } from '@hsmlab/operator-api'
import { type HsmDescription, isRunning } from '@hsmlab/protocol'
import type { Fix } from './fix.ts'

export type ServiceIdentity = Readonly<{
  /** `hsm-node-us-east-1a`, `client-proxy-2`. */
  name: string
  /** `hsm-node`, `client-proxy`. */
  kind: string
  zone?: AvailabilityZone | undefined
  /** Its name in docker-compose.yml, if it runs there. */
  container?: string | undefined
}>

/** The link of a service to the operator. `closed`: by the service, as when its process ends. A link that timed out counts as `open`. */
export type LinkState = 'open' | 'closed' | 'never-opened'

/** `observation` is missing if the service did not answer the operator. */
export type ServiceEvidence = ServiceIdentity & Readonly<{ link: LinkState; observation: Observation | undefined }>

/** `last`: the latest description from a time when the HSM was running. */
export type KnownHsm = ExpectedHsm & Readonly<{ last: HsmDescription | undefined }>

/** The facts that are kept while the services that reported them do not answer. */
export type LastKnown = Readonly<{
  expectedHsms?: Observation['expectedHsms'] | undefined
  hsms: ReadonlyArray<KnownHsm>
  auditPositions?: Observation['auditPositions'] | undefined
}>

/** `path`: only probes between the services show it, as for an injected network fault. `reconnecting`: it follows an outage of NATS. */
export type Cause = Omit<OutageCause, 'fix'> & Readonly<{ fix?: Fix; kind?: 'path' | 'reconnecting' }>

/** A diagnosis whose fixes are not text yet. */
export type RawDiagnosis = Omit<Diagnosis, 'causes'> & Readonly<{ causes: ReadonlyArray<Cause> }>

/** The input of a diagnosis. Injected faults are not part of it, because Docker's faults would be missing. */
export type Evidence = LastKnown &
  Readonly<{ nowMicros: number; services: ReadonlyArray<ServiceEvidence>; previous: RawDiagnosis | undefined }>

/** The state of some components. With `cause`, they are at fault. */
export type Finding = Readonly<{
  components: ReadonlyArray<string>
  state: ComponentState
  cause?: Omit<Cause, 'components'>
}>

/** The first finding about a component decides its state. */
export const stateIn = (findings: ReadonlyArray<Finding>, name: string): ComponentState =>
  findings.find(({ components }) => components.includes(name))?.state ?? 'ok'

export const nodeOf = (services: ReadonlyArray<ServiceEvidence>, hsm: ExpectedHsm): ServiceEvidence | undefined =>
  services.find(({ zone }) => zone === hsm.availabilityZone)

/** The current description of an HSM. It is missing if the HSM is switched off, or if its node does not answer. */
export const descriptionOf = (services: ReadonlyArray<ServiceEvidence>, hsm: ExpectedHsm): HsmDescription | undefined =>
  nodeOf(services, hsm)?.observation?.hsms?.find(({ hsmId }) => hsmId === hsm.hsmId)

/** Whether programs may use the HSM's cluster, as far as that is known. */
export const isActivated = ({ last }: KnownHsm): boolean => last?.activated !== false

/** Adds new observations. Until the controller has answered once, the HSMs are those that the nodes have reported. */
export const remember = (known: LastKnown, services: ReadonlyArray<ServiceEvidence>): LastKnown => {
  const observations = services.flatMap(({ observation }) => observation ?? [])
  const expectedHsms = observations.find((each) => each.expectedHsms)?.expectedHsms ?? known.expectedHsms
  const reported = services.flatMap(({ zone: availabilityZone, observation }) =>
    (observation?.hsms ?? []).flatMap(({ hsmId, clusterId, condition }) =>
      availabilityZone && clusterId && condition === 'serving' ? [{ hsmId, clusterId, availabilityZone }] : [],
    ),
  )
  const listed = expectedHsms ?? [...new Map([...known.hsms, ...reported].map((hsm) => [hsm.hsmId, hsm])).values()]
  return {
    expectedHsms,
    hsms: listed.map((hsm) => {
      const now = descriptionOf(services, hsm)
      return { ...hsm, last: now && isRunning(now) ? now : known.hsms.find(({ hsmId }) => hsmId === hsm.hsmId)?.last }
    }),
    auditPositions: observations.find((each) => each.auditPositions)?.auditPositions ?? known.auditPositions,
  }
}
