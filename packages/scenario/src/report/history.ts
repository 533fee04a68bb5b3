import type { Report } from './report.ts'

/** One line in the history of a run. `at`: milliseconds from the start of the load. */
export type HistoryEntry = Readonly<{ at: number; kind: string; text: string; isBad: boolean }>

const callEntry = ({
  at,
  name,
  nth,
  result,
  reason,
  struck,
  failed,
}: Report['calls']['listed'][number]): HistoryEntry => {
  const end = `${result ?? 'no answer yet'}${struck === true ? ', struck by a fault' : ''}`
  return {
    at,
    kind: 'call',
    text: `${name} #${nth}: ${end}${reason === undefined ? '' : `: ${reason}`}`,
    isBad: failed,
  }
}

/** Merges faults, steps, HSM state changes, calls and command output in chronological order. */
export const historyOf = ({ events, calls, output }: Report): ReadonlyArray<HistoryEntry> =>
  [
    ...output.lines.map(({ at, of, text }) => ({ at, kind: `output of ${of}`, text, isBad: false })),
    ...events.map(({ at, kind, text, isUnexpected = false }) => ({ at, kind, text, isBad: isUnexpected })),
    ...calls.listed.map(callEntry),
  ].toSorted((a, b) => a.at - b.at)
