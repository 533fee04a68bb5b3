import type { JSX } from 'preact'
import { type Action, type Coverage, outcomePrefix, resetNotes } from '@hsmlab/audit/replay'
import { groupedCountText } from '@hsmlab/base'
import { prove } from '../commands.ts'
import { dateAndClock, knownTime } from '../time-text.ts'
import { Command } from './command.tsx'

export const ACTION_KINDS = [
  { value: 'all', text: 'All' },
  { value: 'change', text: 'Changes' },
  { value: 'export', text: 'Exports' },
  { value: 'use', text: 'Uses' },
  { value: 'refusal', text: 'Refused' },
  { value: 'failure', text: 'Failed' },
] as const

/** `3× sign`, or `refused: login`. */
export const whatText = ({ kind, count, what }: Pick<Action, 'kind' | 'count' | 'what'>): string =>
  `${outcomePrefix({ kind })}${count > 1 ? `${count.toLocaleString('en')}× ` : ''}${what}`

/** How long a count of uses lasted. Empty for a single action. */
export const durationText = ({ atMicros, lastMicros = atMicros, isMinute }: Action): string => {
  if (isMinute) return 'time known only to the minute'
  return knownTime(lastMicros) === knownTime(atMicros) ? '' : `until ${knownTime(lastMicros)}`
}

/** The command that proves an action. The records of the other HSMs and of replication are folded. */
export const Proofs = ({ action: { reference, moreReferences = [] } }: Readonly<{ action: Action }>): JSX.Element => (
  <div class="proofs">
    <Command text={prove(reference)} />
    {moreReferences.length > 0 && (
      <details>
        <summary>{`${groupedCountText(moreReferences.length, 'more record')} of this action`}</summary>
        {moreReferences.map((each) => (
          <Command key={each} text={prove(each)} />
        ))}
      </details>
    )}
  </div>
)

/** Notices of resets, of unreadable logs, of periods with lost records, and of what no log records. */
export const Losses = ({ broken = [], gaps = [], resets, blindSpots = [] }: Partial<Coverage>): JSX.Element => (
  <>
    {resetNotes({ resets }).map((note) => (
      <p key={note} class="notice">
        {note}
      </p>
    ))}
    {broken.map(({ log, message }) => (
      <p key={log} class="notice lines">{`The history may lack records. ${message}`}</p>
    ))}
    {gaps.map(({ log, why, fromMicros, toMicros, isMisdated }) => (
      <p key={`${log} ${toMicros}`} class="notice">
        {`${log} has ${isMisdated ? 'misdated records' : 'a gap'} ${fromMicros === 0 ? 'before' : `from ${dateAndClock(fromMicros)} to`} ${dateAndClock(toMicros)}. ${why}`}
      </p>
    ))}
    {blindSpots.length > 0 && <p class="f">{blindSpots.join(' ')}</p>}
  </>
)

/** A name selects one key. This notice links to the other keys that have or had it. */
export const Namesakes = ({
  names = [],
  hrefOf,
}: Readonly<{ names: ReadonlyArray<string> | undefined; hrefOf: (name: string) => string }>): JSX.Element | false =>
  names.length > 0 && (
    <p class="notice">
      Other keys have or had this name:{' '}
      {names.map((name) => (
        <span key={name}>
          <a href={hrefOf(name)}>{name}</a>{' '}
        </span>
      ))}
    </p>
  )

export const countedText = (sinceMicros: number | null): string =>
  sinceMicros === null
    ? 'Uses by PKCS#11 programs are not on record here.'
    : `Uses by PKCS#11 programs are counted since ${dateAndClock(sinceMicros)}. CloudHSM does not record them.`
