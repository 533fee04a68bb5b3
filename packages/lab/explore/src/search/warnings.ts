import type { Acceptance } from '@hsmlab/audit'
import { countText } from '@hsmlab/base'
import { callFaultsOf, callText, conditionText } from '../plan/plan.ts'
import { withoutLastOutput } from '../trial/notes.ts'
import type { Trial } from '../trial/trial.ts'
import { LONG_WAIT_MILLIS } from './search.ts'

export const waitWarnings = (trials: ReadonlyArray<Trial>): ReadonlyArray<string> =>
  trials
    .flatMap(({ plan, waited = 0, symptom }) => {
      const stalled = callFaultsOf(plan).find(({ mode }) => mode === 'stall')
      if (stalled === undefined || waited < LONG_WAIT_MILLIS || symptom?.kind === 'hangs') return []
      return `The program waits ${Math.round(waited / 1000)} s before it gives up on ${callText(stalled.call)}. Further calls of that service were not stalled, because each would take as long.`
    })
    .slice(0, 1)

/** One warning for sessions and one for session keys, unless a finding reports the leak. */
export const leakWarnings = (trials: ReadonlyArray<Trial>): ReadonlyArray<string> =>
  [...Map.groupBy(trials, ({ leak }) => leak?.what ?? '').values()]
    .filter((alike) => alike.every(({ symptom }) => symptom?.kind !== 'leaks'))
    .flatMap((alike) => alike.slice(0, 1))
    .flatMap(({ plan, leak }) =>
      leak === undefined
        ? []
        : `${conditionText(plan)}, the program holds ${leak.text} at its end. That is a leak, unless a pool explains it.`,
    )

/** A line that is not an id also accepts findings that appear later, so the user must see what it covers now. */
export const hiddenWarnings = (
  accepted: ReadonlyArray<Readonly<{ id: string; sentence: string; acceptedBy: Acceptance }>>,
): ReadonlyArray<string> => {
  const hidden = accepted.filter(({ id, acceptedBy }) => acceptedBy.pattern !== id)
  return [...Map.groupBy(hidden, ({ acceptedBy }) => String(acceptedBy.line))].map(([line, findings]) =>
    [
      `Line ${line} of the accepted file hides ${countText(findings.length, 'finding')}, and would hide new ones too. To accept no others, replace it with:`,
      ...findings.map(({ id, sentence }) => `  ${id} # ${sentence}`),
    ].join('\n'),
  )
}

/** One sentence for each different note of the runs without a finding. */
export const noteSentences = (trials: ReadonlyArray<Trial>): ReadonlyArray<string> =>
  [
    ...Map.groupBy(
      trials.flatMap(({ _tag, plan, notes = [] }) =>
        _tag === 'survived' ? notes.map((note) => ({ plan, note })) : [],
      ),
      ({ note }) => withoutLastOutput(note),
    ).values(),
  ].flatMap((alike) => alike.slice(0, 1).map(({ plan, note }) => `${conditionText(plan)}, ${note}`))
