import type { AvailabilityZone, HsmId } from '@hsmlab/domain'

/** An HSM of the cluster: its id and zone. */
export type HsmLocation = Readonly<{ hsmId: HsmId; zone: AvailabilityZone }>

export const ZONES = ['us-east-1a', 'us-east-1b', 'us-east-1c'].map((zone) => zone as AvailabilityZone) as [
  AvailabilityZone,
  AvailabilityZone,
  AvailabilityZone,
]

/** The location of applications, proxies and the operator, outside the Availability Zones. */
export const CLIENT_ZONE = 'clients'
export const SECOND_CLIENT_ZONE = 'clients-2'
export const CONTROL_ZONE = 'control'
