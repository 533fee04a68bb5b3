import { type ActiveFault, type ComponentState, type Fault, placesNamedBy, storedName } from '@hsmlab/operator-api'
import type { Cause, RawDiagnosis } from './evidence.ts'
import { containersOf } from './fix.ts'

/** The faults that can put a component into each state, the most certain first. */
const CAUSES_OF_STATE: Readonly<Record<ComponentState, ReadonlyArray<Fault['fault']>>> = {
  // A killed service starts only after its pause has ended too.
  down: ['kill-az', 'kill-hsm', 'kill-service', 'pause-service'],
  paused: ['pause-az', 'pause-service'],
  silent: ['pause-az', 'pause-hsm', 'pause-service', 'cut', 'flap'],
  'cut-off': ['cut', 'flap'],
  impaired: ['cut', 'flap'],
  waiting: [],
  unknown: [],
  ok: [],
}

/** Returns a number that is higher for a better explanation, and 0 if the fault has not caused the outage. */
const fitOf = (
  { services, natsServers, hsms }: RawDiagnosis,
  { components, kind, fix }: Cause,
  fault: Fault,
): number => {
  const places = placesNamedBy(fault)
  if (fault.fault === 'disk-full')
    return fix?.some(({ fullPlaces }) => fullPlaces?.map(storedName).includes(fault.place)) ? 1 : 0
  const isDown = (component: string): boolean =>
    services.some(({ name, state }) => name === component && state === 'down')
  const ranks = components.flatMap((component) => {
    // A stopped NATS server is as silent as a paused one.
    if (natsServers.some(({ name, state }) => name === component && state === 'silent'))
      return 'service' in fault && places.includes('nats') ? 1 : []
    // A further client proxy has the network faults of the first, but is not killed with it.
    const name = 'service' in fault && isDown(component) ? component : component.replace(/(?<=^client-proxy)-\d+$/, '')
    if (!places.includes(storedName(name))) return []
    const service = services.find((each) => each.name === component)
    // Network faults leave a service's link to the operator, its connections to NATS and its logs alone.
    if ('places' in fault && kind !== 'path') return []
    const causes = CAUSES_OF_STATE[(service ?? hsms.find(({ hsmId }) => hsmId === component))?.state ?? 'ok']
    return causes.includes(fault.fault) ? 1 + 1 / (2 + causes.indexOf(fault.fault)) : []
  })
  return ranks.reduce((sum, rank) => sum + rank, 0)
}

/** An injected fault is no evidence. But if one explains the state of a component that is at fault, the fix is to heal it. */
export const withHealHints = (diagnosis: RawDiagnosis, faults: ReadonlyArray<ActiveFault>): RawDiagnosis => ({
  ...diagnosis,
  causes: diagnosis.causes.map((cause) => {
    // No injected fault stops, pauses or disconnects a container.
    if (containersOf(cause.fix).length > 0) return cause
    const [best] = faults
      .map(({ id, fault }) => ({ id, fit: fitOf(diagnosis, cause, fault) }))
      .filter(({ fit }) => fit > 0)
      .sort((a, b) => b.fit - a.fit)
    if (best === undefined) return cause
    return {
      ...cause,
      faultId: best.id,
      fix: [{ advice: 'End the injected fault', action: { _tag: 'heal', faultId: best.id } }],
    }
  }),
})
