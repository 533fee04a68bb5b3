import { type ActiveFault, type Diagnosis, placesNamedBy } from '@hsmlab/protocol/local'

/** An injected fault is no evidence. But if one has struck a component that is at fault, the fix is to heal it. */
export const withHealHints = (diagnosis: Diagnosis, faults: ReadonlyArray<ActiveFault>): Diagnosis => {
  const isServer = (component: string): boolean => diagnosis.natsServers.some(({ name }) => name === component)
  // The name of a service contains its name in faults, such as `proxy` or its zone.
  const strikes = ({ fault }: ActiveFault, component: string): boolean =>
    /^(kill-|pause-|cut$)/.test(fault.fault) &&
    placesNamedBy(fault).some((place) => (isServer(component) ? place === 'nats' : component.includes(place)))
  return {
    ...diagnosis,
    causes: diagnosis.causes.map((cause) => {
      const fault = faults.find((each) => cause.components.some((component) => strikes(each, component)))
      return fault === undefined ? cause : { ...cause, fix: `End the injected fault: hsmlab chaos heal ${fault.id}` }
    }),
  }
}
