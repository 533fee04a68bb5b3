import * as E from 'fp-ts/lib/Either.js'
import { type ControlMethods, type Fault, type FaultEnd, isLasting, type LocalHandlers } from '@hsmlab/operator-api'
import type { Clock } from '@hsmlab/ports'
import type { Journal } from './journal.ts'

type Handlers = Pick<LocalHandlers<ControlMethods>, 'faultHistory' | 'dockerFaultInjected' | 'dockerFaultHealed'>

/** Reads the operator's log, and records the faults that the operator does not inject itself. */
export const historyHandlers = (clock: Clock, journal: Journal): Handlers => {
  const active = new Map<string, Fault>()
  let lastId = 0
  const before = (agoMillis: number): number => clock.wallMicros() - Math.round(Math.max(0, agoMillis) * 1000)
  const recordEnd = (id: string, end: FaultEnd, toMicros = clock.wallMicros()): void => {
    const fault = active.get(id)
    active.delete(id)
    if (fault !== undefined)
      journal.record({ type: 'FaultEnded', id, fault, end, source: 'docker', toMicros }, toMicros)
  }
  return {
    faultHistory: async () => {
      await journal.loaded()
      return E.right(journal.history())
    },
    dockerFaultInjected: async ({ fault, agoMillis }, { onGone }) => {
      // A scenario can outlive an operator, and must not end a newer fault with the id of an older one.
      const earlier = journal.history().faults.findLast(({ source }) => source === 'docker')
      lastId = Math.max(lastId, Number(earlier?.id.slice(1) ?? 0)) + 1
      const [id, fromMicros] = [`d${lastId}`, before(agoMillis)]
      const end = !isLasting(fault) && { toMicros: clock.wallMicros() }
      journal.record({ type: 'FaultInjected', id, fault, source: 'docker', fromMicros, ...end }, fromMicros)
      if (isLasting(fault)) {
        active.set(id, fault)
        onGone(() => recordEnd(id, 'abandoned'))
      }
      return E.right({ id })
    },
    dockerFaultHealed: async ({ id, agoMillis }) => {
      recordEnd(id, 'healed', before(agoMillis))
      return E.right({})
    },
  }
}
