import type { LoadClient } from '../file/scenario.ts'
import type { MissedCalls, Sample } from '../load/samples.ts'
import type { Evidence } from './evidence.ts'
import { actualWindow } from './schedule.ts'
import { inWindow, longestPause, type MissedCounts, missedIn, type Window } from './statistics.ts'

/** The clients and the times that an assertion names. The default is all clients during the whole run. */
export type CallSelection = Readonly<{ of?: string; from?: number; to?: number }>

/** The calls of one client in a window. `backlog`: the calls that it was too slow to send, at any time. */
export type ClientCalls = Readonly<{
  client: LoadClient
  samples: ReadonlyArray<Sample>
  missed: MissedCounts
  backlog: ReadonlyArray<MissedCalls>
  window: Window
  pauseMillis: () => number
}>

type CallEvidence = Pick<
  Evidence,
  'scenario' | 'samples' | 'missed' | 'schedule' | 'loadPauses' | 'clientPauses' | 'endedAt'
>

/** Selects the calls that were in progress at some time of the window. */
export const clientCalls = (selection: CallSelection, evidence: CallEvidence): ReadonlyArray<ClientCalls> => {
  const { scenario, schedule, loadPauses, endedAt } = evidence
  const window = actualWindow(schedule, selection)
  return (scenario.load ?? []).flatMap((client, index) => {
    if (selection.of !== undefined && selection.of !== client.name) return []
    const all = evidence.samples.filter((sample) => sample.client === index)
    const missed = evidence.missed.filter((each) => each.client === index)
    const active = { from: client.start ?? 0, to: Math.min(client.stop ?? Infinity, endedAt) }
    return {
      client,
      samples: inWindow(all, window),
      missed: missedIn(missed, window),
      backlog: missed.filter(({ whileFailing }) => !whileFailing),
      window,
      pauseMillis: () => longestPause(all, active, [...loadPauses, ...(evidence.clientPauses?.[index] ?? [])], window),
    }
  })
}
