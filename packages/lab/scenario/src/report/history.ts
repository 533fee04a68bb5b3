import type { Report } from './report.ts'

/** One line in the history of a run. `at`: milliseconds from the start of the load. */
export type HistoryEntry = Readonly<{ at: number; kind: string; text: string; isBad: boolean }>

const callEntry = ({
  at,
  millis,
  name,
  nth,
  result,
  reason,
  struck,
  failed,
}: Report['calls']['listed'][number]): HistoryEntry => {
  const end = `${result ?? 'no answer yet'}${struck === true ? ', hit by a fault' : ''}`
  return {
    // The fault may have begun while the call was in progress.
    at: failed ? at + millis : at,
    kind: 'call',
    text: `${name} #${nth}: ${end}${reason === undefined ? '' : `: ${reason}`}`,
    isBad: failed,
  }
}

/** A step such as `delete-hsm` is dated by its start, because calls may fail while it runs. The result of a command follows its output. */
const eventEntry = ({ at, kind, text, step, isUnexpected = false }: Report['events'][number]): HistoryEntry => ({
  at: step?.isCommand === false ? step.from : at,
  kind,
  text,
  isBad: isUnexpected,
})

/** Merges faults, outages, steps, HSM state changes, calls and command output in chronological order. */
export const historyOf = ({ events, calls, output, outages = [] }: Report): ReadonlyArray<HistoryEntry> =>
  [
    ...output.lines.map(({ at, of, text }) => ({ at, kind: `output of ${of}`, text, isBad: false })),
    ...events.map(eventEntry),
    ...outages.flatMap(({ from, to, text, fault }) => {
      const kind = fault === undefined ? 'outage' : 'fault'
      const end = to === undefined ? [] : [{ at: to, kind, text: `ended: ${text}`, isBad: false }]
      return [{ at: from, kind, text, isBad: false }, ...end]
    }),
    ...calls.listed.map(callEntry),
  ].toSorted((a, b) => a.at - b.at)
