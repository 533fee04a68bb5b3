import type { BusRights } from '@hsmlab/adapter-nats'
import { busNameOf } from './part/part.ts'
import { partsIn } from './parts/index.ts'
import { zonesWith } from './zones.ts'

/** What each service does on the bus, with HSMs in these Regions besides us-east-1. */
export const busRights = (regions: ReadonlyArray<string>): ReadonlyArray<BusRights> =>
  partsIn(zonesWith(regions)).map((part) => ({ ...part.rights, name: busNameOf(part) }))
