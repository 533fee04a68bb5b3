import type { BusRights } from '@hsmlab/adapter-nats'
import type { AvailabilityZone } from '@hsmlab/domain'
import { busNameOf, type Service } from './services/service.ts'
import { servicesIn } from './services/index.ts'

export const rightsOf = (service: Service): BusRights => ({ ...service.rights, name: busNameOf(service) })

/** The bus permissions of each service. `zones`: the zones with an HSM node. */
export const busRights = (zones: ReadonlyArray<AvailabilityZone>): ReadonlyArray<BusRights> =>
  servicesIn(zones).map(rightsOf)
