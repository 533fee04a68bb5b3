import { isOutage, SESSION_KEYS } from '@hsmlab/client-proxy/key-uses'
import { handleText } from '@hsmlab/domain'
import type { KeyIndex } from '../keys/key-index.ts'
import { referenceTo } from '../keys/reference.ts'
import { gapsOf, type KeyUse, readAllUses, type VisitUse } from '../keys/uses.ts'
import type { Logs } from '../logs/log-source.ts'
import { momentAtMachineTime } from '../replay/moment.ts'
import { type Action, ALL_SESSION_KEYS, type Coverage, type LogGap, throughOf } from './action.ts'
import { requestsBlindSpot } from './blind-spots.ts'
import { missedActions } from './missed-actions.ts'
import { EXCESS_TEXT, requestActions } from './request-actions.ts'

const MINUTE_MICROS = 60_000_000

/** Visits what the client proxies recorded: uses, reads in the clear, and refusals. What they lack before `bornMicros` is no blind spot. */
export const countedActions = async (
  logs: Logs,
  keyIndex: KeyIndex,
  visit: (action: Action) => void,
  bornMicros = 0,
): Promise<Coverage> => {
  const inRegion = (machineMicros: number): number => momentAtMachineTime(keyIndex.moves, machineMicros).regionMicros
  const timesOf = ({ minuteMicros, firstMicros, lastMicros }: KeyUse) =>
    firstMicros === undefined || lastMicros === undefined
      ? ({
          atMicros: inRegion(minuteMicros),
          lastMicros: inRegion(minuteMicros + MINUTE_MICROS - 1),
          isMinute: true,
        } as const)
      : { atMicros: inRegion(firstMicros), lastMicros: inRegion(lastMicros) }
  const visitUse: VisitUse = (use, index, _entry, log) => {
    const { clusterId, handle, user: by, operation: what, count, refusal } = use
    if (what === 'lost') return
    const key = handle === SESSION_KEYS ? ALL_SESSION_KEYS : handleText(handle)
    const [kind, detail] = refusal
      ? ([isOutage(refusal) ? 'failure' : 'refusal', `${refusal.code}: ${refusal.reason}`] as const)
      : (['use', ''] as const)
    visit({
      ...timesOf(use),
      reference: referenceTo(log, index),
      kind,
      key,
      clusterId,
      by,
      ...throughOf(use),
      what,
      detail,
      count,
    })
  }
  const refusalsOf = missedActions(keyIndex)
  const floods: LogGap[] = []
  const { countedSinceMicros, requestsSinceMicros, losses, broken } = await readAllUses(logs, visitUse, {
    miss: (miss, index, _entry, log) => {
      for (const action of refusalsOf(miss, referenceTo(log, index))) visit(action)
    },
    request: (request, index, _entry, log) => {
      for (const action of requestActions(keyIndex, request, referenceTo(log, index))) visit(action)
      if (!request.isExcess) return
      const last = floods.at(-1)
      const continues = last?.log === log && request.firstMicros - last.toMicros < MINUTE_MICROS
      const { fromMicros = request.firstMicros, toMicros = 0 } = (continues ? floods.pop() : undefined) ?? {}
      floods.push({ log, why: EXCESS_TEXT, fromMicros, toMicros: Math.max(toMicros, request.lastMicros) })
    },
  })
  const hasAllRequests =
    requestsSinceMicros !== undefined &&
    (requestsSinceMicros === countedSinceMicros || inRegion(requestsSinceMicros) <= bornMicros)
  const since = (machineMicros: number | undefined): number | null =>
    machineMicros === undefined ? null : inRegion(machineMicros)
  return {
    usesCountedSinceMicros: since(countedSinceMicros),
    blindSpots: hasAllRequests || broken.length > 0 ? [] : [requestsBlindSpot(since(requestsSinceMicros))],
    gaps: gapsOf([...losses, ...floods], inRegion),
    broken,
  }
}
