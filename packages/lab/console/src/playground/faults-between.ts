import type { AvailabilityZone } from '@hsmlab/domain'
import { type FaultyHsmNode, type FaultyService, faultyHsmNode, faultyService } from '@hsmlab/faults'
import type { FaultState } from '@hsmlab/operator-api'
import type { Between } from '@hsmlab/simulation/cluster'

/** The certificate that an HSM presents to simulate a cluster of another customer. */
const FOREIGN_CERTIFICATE = 'a certificate of another customer'

/** Injects the faults of `hsmlab chaos` between simulated processes and their ports. */
export const faultsBetween = (): Readonly<{ between: Between; set: (state: FaultState) => void }> => {
  const hsmNodes = new Map<AvailabilityZone, FaultyHsmNode>()
  let proxy: FaultyService | undefined
  let state: FaultState = { faults: [], hsms: [] }
  return {
    set: (next) => {
      state = next
      for (const faulty of [...hsmNodes.values(), proxy]) faulty?.set(next)
    },
    between: {
      hsmNode: (zone, env, storage) => {
        const faulty = faultyHsmNode(zone, env, () => FOREIGN_CERTIFICATE)
        faulty.set(state)
        hsmNodes.set(zone, faulty)
        const own = { ...env, ...faulty.ports }
        const envOf = (hsmId: Parameters<typeof faulty.device>[0]) => ({ ...own, ...faulty.device(hsmId, env.engine) })
        return { env: own, options: { storage: faulty.storage(storage), envOf } }
      },
      proxy: (ports) => {
        proxy = faultyService('proxy', ports)
        proxy.set(state)
        return proxy.ports
      },
    },
  }
}
