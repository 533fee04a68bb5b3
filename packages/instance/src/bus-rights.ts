import type { BusRights } from '@hsmlab/adapter-nats'
import { busNameOf, type Service } from './services/service.ts'
import { servicesIn } from './services/index.ts'
import { zonesWith } from './zones.ts'

export const rightsOf = (service: Service): BusRights => ({ ...service.rights, name: busNameOf(service) })

/** The bus permissions of each service. `regions`: the Regions with HSMs besides us-east-1. */
export const busRights = (regions: ReadonlyArray<string>): ReadonlyArray<BusRights> =>
  servicesIn(zonesWith(regions)).map(rightsOf)
