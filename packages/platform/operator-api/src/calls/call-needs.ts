/**
 * Says which components a call needs. `hsmlab why` blames only faults and outages of these, `hsmlab status` derives its effects from
 * them, and a scenario excuses a failed call by them.
 */

import * as t from 'io-ts'
import { AvailabilityZoneCodec } from '@hsmlab/domain'
import { printedName, storedName } from '../instance/service-names.ts'

/** The component whose failure has refused a call. `hsm` includes the HSM nodes. */
export const FailedComponent = t.keyof({
  hsm: null,
  controller: null,
  'audit-sink': null,
  'client-proxy': null,
  region: null,
})

/** A kind of component. */
export type Component = t.TypeOf<typeof FailedComponent> | 'nats' | 'operator'

/** The facts about a call that decide its needs. No text of a user or of a message is among them. */
export type CallTraits = Readonly<{
  isAws: boolean
  /** `C_Sign`, or `kms:Decrypt`. */
  name?: string | undefined
  /** The call is known to have gone to an HSM, as for a key of a custom key store. */
  usesHsm?: boolean | undefined
  /** The component that its refusal names. A call may need it only in some cases, as for the first use of alias/hsmlab. */
  component?: Component | undefined
}>

/** The AWS actions that always need a further component. */
const OF_ACTIONS: ReadonlyArray<readonly [Component, RegExp]> = [
  ['hsm', /^kms:\w+CustomKeyStore$/],
  ['controller', /^(?:cloudhsm:|ec2:|ram:|kms:(?:Create|Connect|Update)CustomKeyStore)/],
  ['audit-sink', /^logs:/],
]

/** The service that receives the call, and then the components that this service must reach for it. */
export const componentsNeededBy = (call: CallTraits): readonly [receiver: Component, ...others: Component[]] => {
  const { isAws, name = '', usesHsm = false, component } = call
  const receiver = isAws ? 'region' : 'client-proxy'
  const others = new Set(OF_ACTIONS.flatMap(([needed, actions]) => (actions.test(name) ? [needed] : [])))
  if (!isAws || usesHsm) others.add('hsm')
  if (component !== undefined && component !== receiver) others.add(component)
  return others.size === 0 ? [receiver] : [receiver, ...others.add('nats')]
}

/** The kind of a place in a fault, or of a component in a diagnosis. Every other name is that of a NATS server. */
export const componentOf = (name: string): Component => {
  const place = storedName(name.replace(/(?<=^client-proxy)-\d+$/, ''))
  if (AvailabilityZoneCodec.is(place) || /^hsm-[^:]+$/.test(place)) return 'hsm'
  const kind = printedName(place)
  return FailedComponent.is(kind) || kind === 'operator' ? kind : 'nats'
}
