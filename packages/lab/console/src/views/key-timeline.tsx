import type { JSX } from 'preact'
import type { Action } from '@hsmlab/audit/replay'
import { whatText } from '../components/action-parts.tsx'
import { atMachineTime } from '../region-time.ts'
import { personName } from '../texts.ts'
import { knownTime } from '../time-text.ts'

/** Further people share one row. */
const PEOPLE_MAX = 6

const isChange = ({ kind }: Action): boolean => kind === 'change' || kind === 'export'

const rowsOf = (lines: ReadonlyArray<Action>): ReadonlyArray<readonly [name: string, ReadonlyArray<Action>]> => {
  const uses = lines.filter((line) => !isChange(line))
  const people = [...new Set(uses.map(({ by }) => by))].slice(0, PEOPLE_MAX)
  return [
    ['Changes', lines.filter(isChange)] as const,
    ...people.map((person) => [personName(person), uses.filter(({ by }) => by === person)] as const),
    ['Others', uses.filter(({ by }) => !people.includes(by))] as const,
  ].filter(([, actions]) => actions.length > 0)
}

/** One row of changes, and one row of uses for each person. The history below it has the same facts as text. */
export const KeyTimeline = ({ lines }: Readonly<{ lines: ReadonlyArray<Action> }>): JSX.Element | undefined => {
  if (lines.length === 0) return undefined
  const first = Math.min(...lines.map(({ atMicros }) => atMicros))
  const last = Math.max(...lines.map(({ atMicros, lastMicros = atMicros }) => lastMicros))
  // As on the time bar, the time that the clock skipped takes no room.
  const [from, to] = [atMachineTime(first), atMachineTime(last)]
  const percent = (micros: number): number => (100 * (atMachineTime(micros) - from)) / Math.max(1, to - from)
  const mark = (action: Action, i: number): JSX.Element => {
    const { kind, by, atMicros, lastMicros = atMicros, isMinute, detail } = action
    return (
      <i
        key={i}
        class={`${kind} ${isMinute ? 'minute' : ''}`}
        style={{ left: `${percent(atMicros)}%`, width: `${percent(lastMicros) - percent(atMicros)}%` }}
        title={`${knownTime(atMicros, isMinute)} ${personName(by)}: ${whatText(action)} ${detail}`}
      />
    )
  }
  return (
    <section>
      <div class="row wraps">
        <h2>Timeline</h2>
        <small class="f">
          <span class="moved">Blue</span> is a use, and <span class="bad">red</span> a refusal.
        </small>
      </div>
      <div class="card key-lanes key-timeline" role="img" aria-label="Timeline of changes and uses">
        {rowsOf(lines).map(([name, actions], i) => (
          <div key={i} class="pair">
            <small class="cut">{name}</small>
            <div class="strip">{actions.map(mark)}</div>
          </div>
        ))}
        <small class="f row">
          <span>{knownTime(first, lines.find(({ atMicros }) => atMicros === first)?.isMinute)}</span>
          <span>{knownTime(last, lines.find(({ lastMicros }) => lastMicros === last)?.isMinute)}</span>
        </small>
      </div>
    </section>
  )
}
