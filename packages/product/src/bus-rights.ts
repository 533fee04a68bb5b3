import type { BusRights } from '@hsmlab/adapter-nats'
import { busNameOf, type Part } from './services/service.ts'
import { partsIn } from './services/index.ts'
import { zonesWith } from './zones.ts'

export const rightsOf = (part: Part): BusRights => ({ ...part.rights, name: busNameOf(part) })

/** What each service does on the bus, with HSMs in these Regions besides us-east-1. */
export const busRights = (regions: ReadonlyArray<string>): ReadonlyArray<BusRights> =>
  partsIn(zonesWith(regions)).map(rightsOf)
