import * as E from 'fp-ts/lib/Either.js'
import {
  type CallResult,
  type ControlMethods,
  endangersHsm,
  type Fault,
  harmedHsms,
  type LocalHandlers,
  type Loss,
} from '@hsmlab/operator-api'
import { type Clock, inTime } from '@hsmlab/ports'
import type { Chaos } from './faults/fault-control.ts'
import type { HistoryReader } from './services.ts'

/** Long logs on a busy machine take time, but a fault must stay injectable while other faults hold up the services. */
const FORECAST_MILLIS_MAX = { healthy: 60_000, duringFaults: 10_000 }

type Losses = Readonly<{ losses: ReadonlyArray<Loss> }>
type LossDeps = Readonly<{ clock: Clock; chaos: Pick<Chaos, 'active' | 'killed' | 'state'>; history: HistoryReader }>

/** The forecasts of what a fault or a move of the clock would destroy. */
export const lossHandlers = (
  { clock, chaos, history }: LossDeps,
  isTemporary: boolean,
): Pick<LocalHandlers<ControlMethods>, 'faultLosses' | 'clockLosses'> => {
  const nothing = E.right({ losses: [] })
  const forecast = async (ask: (onGone: (stop: () => void) => void) => CallResult<Losses>): CallResult<Losses> => {
    if (isTemporary) return nothing
    const stops: Array<() => void> = []
    const millis = FORECAST_MILLIS_MAX[chaos.active().length === 0 ? 'healthy' : 'duringFaults']
    const result = await inTime(
      clock,
      millis,
      ask((stop) => stops.push(stop)),
    )
    if (result !== undefined && E.isRight(result)) return result
    for (const stop of stops) stop()
    const reason = result?.left.message ?? `The logs were not read within ${millis / 1000} s. See: hsmlab status`
    return E.right({ losses: [{ kind: 'unchecked', reason }] })
  }
  /** An HSM without power refuses a fault that would destroy it. */
  const isRefused = (fault: Fault): boolean => {
    const [[target], { zones, hsms }] = [harmedHsms([fault], 'destroys'), chaos.killed()]
    return chaos
      .state()
      .hsms.some(({ hsmId, availabilityZone }) => hsmId === target && (hsms.has(hsmId) || zones.has(availabilityZone)))
  }
  return {
    faultLosses: async (params) => {
      const faults = params.faults.filter((fault) => endangersHsm(fault.fault) && !isRefused(fault))
      return faults.length === 0 ? nothing : forecast((onGone) => history('faultLosses', { faults }, onGone))
    },
    clockLosses: (params) => forecast((onGone) => history('clockLosses', params, onGone)),
  }
}
