import type { ClientEnv } from '@hsmlab/client'
import type { HsmEnv, HsmNodeOptions } from '@hsmlab/hsm-node'
import type { AvailabilityZone } from '@hsmlab/domain'
import type { DeviceStorage, HasBus, HasClock, HasRandom } from '@hsmlab/ports'

/** Wrappers around the ports of simulated processes, such as the fault injection of `hsmlab chaos`. */
export type Between = Readonly<{
  /** Called for each start of a zone's hsm-node. */
  hsmNode: (
    zone: AvailabilityZone,
    env: HsmEnv,
    storage: DeviceStorage,
  ) => Readonly<{ env: HsmEnv; options: Pick<HsmNodeOptions, 'storage' | 'envOf'> }>
  /** Called for each start of a client proxy. */
  proxy: (ports: HasBus & HasClock & HasRandom) => HasBus & HasClock & Pick<ClientEnv, 'callTracker'>
}>

export const nothingBetween: Between = {
  hsmNode: (_zone, env, storage) => ({ env, options: { storage } }),
  proxy: ({ bus, clock }) => ({ bus, clock }),
}
