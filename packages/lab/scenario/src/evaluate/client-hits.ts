/**
 * Finds out which of the user's clients a fault has hit.
 *
 * A hit of one client says nothing about the error handling of another, but a recorded call does not name its client. A call therefore
 * belongs to the client or `run` step that was in progress when it arrived. If several were, the name of the calling program may rule some
 * out. A call that is still ambiguous is evidence only for a client that failed with it.
 */

import { isOwnClient } from '../file/uses.ts'
import { inFlight, OK } from '../load/samples.ts'
import type { Evidence, SeenCall } from './evidence.ts'
import { clientName, listText } from './format.ts'
import { failuresUnderFaults, hitCalls, type Hits, programCalls } from './hits.ts'
import type { Window } from './statistics.ts'

/** A client of the user, or all `run` steps together. `client` is an index of the scenario's `load`. */
type Caller = Readonly<{ text: string; client?: number; isActiveAt: (at: number) => boolean }>

/** Uses a binary search, because a run may have thousands of both calls and windows. */
const isWithin = (windows: ReadonlyArray<Window>): Caller['isActiveAt'] => {
  let latest = -Infinity
  const sorted = windows
    .toSorted((a, b) => a.from - b.from)
    .map(({ from, to }) => ({ from, to: (latest = Math.max(latest, to)) }))
  return (at) => {
    let [low, high] = [0, sorted.length]
    while (low < high) {
      const middle = (low + high) >> 1
      if ((sorted[middle]?.from ?? Infinity) <= at) low = middle + 1
      else high = middle
    }
    return at <= (sorted[low - 1]?.to ?? -Infinity)
  }
}

const callersOf = ({ scenario: { load = [] }, samples, events }: Evidence): ReadonlyArray<Caller> => {
  const steps = events.flatMap(({ at, step }) => (step?.action === 'run' ? { from: step.from, to: at } : []))
  const clients = load.flatMap((each, client) => {
    if (!isOwnClient(each)) return []
    const windows = samples.filter((sample) => sample.client === client).map(inFlight)
    return { text: clientName(each.name), client, isActiveAt: isWithin(windows) }
  })
  return steps.length === 0 ? clients : [...clients, { text: 'a run step', isActiveAt: isWithin(steps) }]
}

/** Returns a function that lists who may have made a call. */
const possibleCallers = (
  callers: ReadonlyArray<Caller>,
  calls: ReadonlyArray<SeenCall>,
): ((call: SeenCall) => ReadonlyArray<Caller>) => {
  const activeAt = ({ at }: SeenCall): ReadonlyArray<Caller> => callers.filter(({ isActiveAt }) => isActiveAt(at))
  const programs = new Map<Caller, Set<SeenCall['program']>>()
  for (const call of calls) {
    const [only, other] = activeAt(call)
    if (only !== undefined && other === undefined)
      programs.set(only, (programs.get(only) ?? new Set()).add(call.program))
  }
  return (call) => {
    const active = activeAt(call)
    const matching = active.filter((each) => programs.get(each)?.has(call.program) ?? true)
    return matching.length === 0 ? active : matching
  }
}

/** Names each client of the user that has no evidence of a hit, although the faults have hit some call. */
export const unhitClientsText = (evidence: Evidence, hits: Hits): ReadonlyArray<string> => {
  const callers = callersOf(evidence)
  if (callers.length < 2) return []
  const clients = callers.filter(({ client }) => client !== undefined)
  const callersOfCall = possibleCallers(callers, programCalls(evidence))
  const hit = hitCalls(evidence).map((call) => ({ at: call.at, possible: callersOfCall(call) }))
  const failures = hits.isIncomplete === true ? failuresUnderFaults(evidence) : []
  const fix =
    clients.length > 1
      ? 'Add a fault for each client, or test each on its own: hsmlab chaos run SCENARIO --scenario FILE'
      : 'Move the run step away from the fault'
  return clients.flatMap((caller) => {
    // A server may also make calls between its requests.
    const own = hit.filter(
      ({ possible }) => possible.includes(caller) || (possible.length === 0 && clients.length === 1),
    )
    const failed = evidence.samples.filter(({ client, code }) => client === caller.client && code !== OK)
    const hasFailedAt = isWithin(failed.map(inFlight))
    if (own.some(({ at, possible }) => possible.length <= 1 || hasFailedAt(at))) return []
    if (failures.some(({ client }) => client === caller.client)) return []
    if (own.length === 0) return `no fault was seen to hit a call of ${caller.text}. ${fix}`
    const others = new Set(own.flatMap(({ possible }) => possible.filter((each) => each !== caller)))
    const names = listText([...others].map(({ text }) => text))
    return `it is unknown whether a fault hit ${caller.text}, because ${names} ran at the same time. ${fix}`
  })
}
