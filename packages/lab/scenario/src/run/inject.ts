import * as E from 'fp-ts/lib/Either.js'
import type { ControlClient } from '@hsmlab/adapter-node/local'
import { type AsyncResult, type Fault, faultArguments, faultKind } from '@hsmlab/operator-api'
import type { RunningInstance } from '../ports/instance.ts'

type InjectedFault = Readonly<{ id: string | undefined; text: string }>

/**
 * Injects and heals faults over the control socket. A one-time fault has no id, because it cannot be healed. hsmlab heals all other faults
 * automatically when this process exits.
 */
export const faultCalls = (control: ControlClient): Pick<RunningInstance, 'inject' | 'heal' | 'dockerRecords'> => ({
  inject: async (fault: Fault, ownOutage?: string): AsyncResult<InjectedFault> => {
    const injected = await control.call('chaosInject', {
      fault,
      whileConnected: true,
      by: 'scenario',
      ...(ownOutage && { ownOutage }),
    })
    if (E.isLeft(injected)) return injected
    const id = faultKind(fault.fault).atOnce ? undefined : injected.right.id
    return E.right({ id, text: faultArguments(fault) })
  },
  heal: (id, ownOutage) => control.call('chaosHeal', { id, ...(ownOutage && { ownOutage }), source: 'scenario' }),
  dockerRecords: {
    injected: (fault, agoMillis) => control.call('dockerFaultInjected', { fault, agoMillis }),
    healed: (id, agoMillis) => control.call('dockerFaultHealed', { id, agoMillis }),
  },
})
