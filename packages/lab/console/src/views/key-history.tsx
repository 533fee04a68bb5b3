import { useSignal } from '@preact/signals'
import type { ComponentChildren, JSX } from 'preact'
import {
  accessTable,
  type Action,
  type ActionTotal,
  countOf,
  custodyTable,
  isOfKind,
  type KeyHistory,
  personText,
  throughName,
} from '@hsmlab/audit/replay'
import { groupedCountText } from '@hsmlab/base'
import { Choice } from '../components/choice.tsx'
import { WithKeyLinks } from '../components/key-link.tsx'
import { ACTION_KINDS, countedText, durationText, Proofs, whatText } from '../components/action-parts.tsx'
import { setFilter } from '../route.ts'
import { dateAndClock, knownTime } from '../time-text.ts'
import { kindAmong } from './list-frame.tsx'

const Table = ({
  label,
  heads,
  children,
}: Readonly<{ label: string; heads: ReadonlyArray<string>; children: ComponentChildren }>): JSX.Element => (
  <div class="card key-history" tabIndex={0} role="region" aria-label={label}>
    <table>
      <thead>
        <tr>
          {heads.map((text) => (
            <th key={text} scope="col">
              {text}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>{children}</tbody>
    </table>
  </div>
)

/** The user, the operation, and the program or service that was used. */
const Deed = ({
  kind,
  by,
  what,
  detail,
  place = '',
  ...action
}: (Action | ActionTotal) & Readonly<{ place?: string }>): JSX.Element => (
  <>
    <td class="who" title={by}>
      {personText(by)} <span class="f">{throughName(action)}</span>
    </td>
    <td class="what">
      <b class={kind === 'refusal' ? 'bad' : ''}>
        <WithKeyLinks text={what} />
      </b>{' '}
      <span class="f">
        <WithKeyLinks text={detail} />
      </span>
      {place !== '' && <small class="f m note">{place}</small>}
    </td>
  </>
)

/** Whether the key has copies in several clusters, so that each line must name its cluster. */
const isInSeveral = (keys: KeyHistory['keys']): boolean =>
  new Set(keys.flatMap((key) => (key.kind === 'hsm' ? key.clusterId : []))).size > 1

type Props = Readonly<{ history: KeyHistory; omitted: number }>

export const Custody = ({ history }: Pick<Props, 'history'>): JSX.Element => {
  const { title, columns, rows } = custodyTable(history, false, dateAndClock)
  return (
    <section>
      <h2>{title}</h2>
      <Table label={title} heads={columns}>
        {rows.map(([where, who, detail = ''], i) => (
          <tr key={i}>
            <td class="m">{where}</td>
            <td class="who">{who}</td>
            <td class="what">
              <WithKeyLinks text={detail} />
            </td>
          </tr>
        ))}
      </Table>
    </section>
  )
}

export const Access = ({ history }: Pick<Props, 'history'>): JSX.Element | null => {
  const table = accessTable(history, dateAndClock)
  if (table === undefined) return null
  const { title, columns, rows } = table
  return (
    <section>
      <h2>{title}</h2>
      {rows.length === 0 ? (
        <p class="f">Nobody in this period.</p>
      ) : (
        <Table label={title} heads={columns}>
          {rows.map((row, i) => (
            <tr key={i}>
              {row.map((text, column) => (
                <td key={column} class={column === row.length - 1 ? 'what' : 'm'}>
                  {text}
                </td>
              ))}
            </tr>
          ))}
        </Table>
      )}
    </section>
  )
}

export const Uses = ({
  history: { keys, totals, usesCountedSinceMicros, broken, gaps, resets },
  omitted,
}: Props): JSX.Element => (
  <section>
    <h2>Who used it, and who was refused</h2>
    <p class="f">
      {totals.length === 0 &&
        (usesCountedSinceMicros === null || resets !== undefined || broken.length + gaps.length > 0
          ? 'No use is on record. '
          : 'Nobody. ')}
      {countedText(usesCountedSinceMicros)}
      {totals.some(({ isMinute }) => isMinute) && ' Times without seconds are known only to the minute.'}
      {omitted > 0 && ` The command has ${groupedCountText(omitted, 'more row')}.`}
    </p>
    {totals.length > 0 && (
      <Table
        label="Uses"
        heads={['Times', 'Who, and through what', 'What', ...(isInSeveral(keys) ? ['Cluster'] : []), 'First', 'Last']}
      >
        {totals.map((total, i) => (
          <tr key={i}>
            <td>{`${total.count.toLocaleString('en')}×`}</td>
            <Deed {...total} what={whatText({ ...total, count: 1 })} />
            {isInSeveral(keys) && <td class="m">{total.clusterId}</td>}
            <td class="m f">{knownTime(total.firstMicros, total.isMinute)}</td>
            <td class="m">{knownTime(total.lastMicros, total.isMinute)}</td>
          </tr>
        ))}
      </Table>
    )}
  </section>
)

/** Every action on a key, the oldest first. A click on a reference shows the commands that prove it. */
export const Lines = ({ history: { lines, keys } }: Pick<Props, 'history'>): JSX.Element => {
  const kind = kindAmong(ACTION_KINDS)
  const chosen = useSignal(-1)
  const visible = lines.filter((line) => isOfKind(line, kind))
  const hasHalves = new Set(keys.flatMap((key) => (key.kind === 'hsm' ? key.name : []))).size > 1
  const heads = ['Time', 'Who', 'What', 'Proof']
  const placeOf = ({ key, clusterId = '' }: Action): string =>
    [isInSeveral(keys) ? clusterId : '', hasHalves ? key : ''].join(' ').trim()
  return (
    <section>
      <div class="row wraps">
        <h2>History</h2>
        <Choice
          options={ACTION_KINDS.map((option) => ({ ...option, count: countOf(lines, option.value) }))}
          chosen={kind}
          choose={(to) => {
            setFilter('kind', to === 'all' ? '' : to)
            chosen.value = -1
          }}
          label="Which lines"
        />
      </div>
      {visible.length === 0 ? (
        <p class="f">Nothing in this period.</p>
      ) : (
        <Table label="History" heads={heads}>
          {visible.flatMap((line, i) => [
            <tr key={i}>
              <td class="m">
                {knownTime(line.atMicros, line.isMinute)}
                <small class="f note">{durationText(line)}</small>
              </td>
              <Deed {...line} what={whatText(line)} place={placeOf(line)} />
              <td>
                <button
                  type="button"
                  class="plain m proof"
                  aria-expanded={chosen.value === i}
                  onClick={() => (chosen.value = chosen.value === i ? -1 : i)}
                >
                  {line.reference}
                </button>
                {line.moreReferences !== undefined && (
                  <small class="f note">{`and ${line.moreReferences.length} more`}</small>
                )}
              </td>
            </tr>,
            chosen.value === i && (
              <tr key="proof">
                <td colSpan={heads.length} class="what">
                  <Proofs action={line} />
                </td>
              </tr>
            ),
          ])}
        </Table>
      )}
    </section>
  )
}
