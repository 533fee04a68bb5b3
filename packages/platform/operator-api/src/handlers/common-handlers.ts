import * as E from 'fp-ts/lib/Either.js'
import type { MetricSource } from '../methods/metric-methods.ts'
import type { ServiceApi } from '../wire/service-api.ts'
import type { FaultMethods, FaultState, HealthMethods } from '../methods/service-methods.ts'

/** `apply` replaces the active faults of a service in this process. */
export const faultHandlers = (apply: (state: FaultState) => void): ServiceApi<FaultMethods> => ({
  setFaults: async (state) => {
    apply(state)
    return E.right({})
  },
})

/** `isConnected`: whether the service is connected to the bus. */
export const healthHandlers = (isConnected: () => boolean, metrics: MetricSource): ServiceApi<HealthMethods> => ({
  health: async () => E.right({ connected: isConnected() }),
  metrics: async () => E.right({ metrics: await metrics() }),
})
