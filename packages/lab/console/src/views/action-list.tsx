import * as E from 'fp-ts/lib/Either.js'
import type { JSX } from 'preact'
import { useRef } from 'preact/hooks'
import { type ActionPage, type ActionRow, ALL_SESSION_KEYS, throughName } from '@hsmlab/audit/replay'
import { groupedCountText } from '@hsmlab/base'
import {
  ACTION_KINDS,
  countedText,
  durationText,
  Losses,
  Namesakes,
  Proofs,
  whatText,
} from '../components/action-parts.tsx'
import { ClusterCell, clusterHeads, ClusterLine, NarrowCluster } from '../components/cluster-name.tsx'
import { KeyLink, WithKeyLinks } from '../components/key-link.tsx'
import { ReadAgain } from '../components/read-again.tsx'
import type { Ask } from '../history/ask.ts'
import { askInstance } from '../history/ask-instance.ts'
import { timeMoves } from '../history/past.ts'
import type { Call } from '../operator/http-calls.ts'
import { period, spanOf } from '../period.ts'
import { filter, hrefOf, setFilter } from '../route.ts'
import { personName } from '../texts.ts'
import { date, knownTime } from '../time-text.ts'
import { PageList, usePages } from './page-list.tsx'

/** Session keys are counted together, and have no page. */
const Key = ({ keyNames }: Pick<ActionRow, 'keyNames'>): JSX.Element | undefined => {
  if (keyNames === undefined) return undefined
  return keyNames.id === ALL_SESSION_KEYS ? <>{keyNames.name}</> : <KeyLink name={keyNames.id}>{keyNames.name}</KeyLink>
}

const Cells = ({ row, choose }: Readonly<{ row: ActionRow; choose: () => void }>): JSX.Element => (
  <>
    <td class="m">
      <span class="opt f">{date(row.atMicros)} </span>
      {knownTime(row.atMicros, row.isMinute).slice(11)}
    </td>
    <td class="opt cut" title={row.by}>
      {personName(row.by)}
    </td>
    <td class="wide deed">
      <button type="button" class="plain cut" onClick={choose}>
        <span class={row.kind === 'refusal' ? 'bad' : ''}>{whatText(row)}</span> <span class="f">{row.detail}</span>
      </button>
      <small class="narrow f cut">
        {personName(row.by)} <Key {...row} />
      </small>
      <NarrowCluster clusterId={row.clusterId} />
    </td>
    <td class="opt cut">
      <Key {...row} />
    </td>
    <ClusterCell clusterId={row.clusterId} />
  </>
)

const Pane = ({ row }: Readonly<{ row: ActionRow }>): JSX.Element => (
  <section class="card pane" aria-label="Action">
    <div>
      <h2 class={row.kind === 'refusal' ? 'bad' : ''}>{whatText(row)}</h2>
      <ClusterLine clusterId={row.clusterId} />
    </div>
    {row.detail !== '' && (
      <p>
        <WithKeyLinks text={row.detail} />
      </p>
    )}
    <dl>
      <dt>Time</dt>
      <dd>{[knownTime(row.atMicros, row.isMinute), durationText(row)].filter((part) => part !== '').join(', ')}</dd>
      <dt>Who</dt>
      <dd>{row.by || 'automatic'}</dd>
      <dt>Through</dt>
      <dd>{throughName(row) || '-'}</dd>
      <dt>Key</dt>
      <dd>{row.keyNames === undefined ? '-' : <Key {...row} />}</dd>
    </dl>
    <Proofs key={row.id} action={row} />
  </section>
)

/** Notices of actions that a reader could expect in the list, and that it lacks. */
const Omissions = ({ page }: Readonly<{ page: ActionPage }>): JSX.Element => (
  <>
    <Losses {...page} />
    <Namesakes
      names={page.namesakes}
      hrefOf={(key) => hrefOf('audit', '', { user: filter('user'), key, from: filter('from'), to: filter('to') })}
    />
    {page.counts.session > 0 && ['change', 'export'].includes(filter('kind')) && (
      <p class="notice">{`The changes and exports leave out ${groupedCountText(page.counts.session, 'action')} on session keys. See the button Session keys.`}</p>
    )}
    {page.total === 0 && filter('search') !== '' && (
      <p class="f">The name in a login of an unknown user may be a password, so only HSM records has it.</p>
    )}
  </>
)

/** `user` and `keyName` are exact names, or empty. `evidence` appears after the first response, which it would otherwise delay. */
type Props = Readonly<{ call: Call; ask: Ask; user?: string; keyName: string; evidence?: JSX.Element }>

/** The actions of the selected period, newest first. The instance searches its whole history for each page. */
export const ActionList = ({ user = '', keyName: key, evidence, ...source }: Props): JSX.Element => {
  const withLogins = filter('show') === 'logins'
  const filters = { withLogins, ...(user !== '' && { user }), ...(key !== '' && { key }) }
  const pages = usePages({
    question: [filters, period.value, timeMoves.value.length],
    ask: async (query, until) => {
      const span = spanOf(period.peek())
      const found = E.isLeft(span)
        ? span
        : await askInstance(source, 'actions', { ...query, ...filters, ...span.right }, until)
      return E.isLeft(found) ? found : E.right(found.right.page)
    },
  })
  const { answer, isReading, askAgain } = pages
  const hasSessionKeys = filter('kind') === 'session' || (answer?.counts.session ?? 0) > 0
  const hasRead = useRef(false)
  hasRead.current ||= !isReading
  const readAgain = (): void => {
    hasRead.current = false
    askAgain()
  }
  return (
    <PageList
      pages={pages}
      name="the actions"
      heads={[
        { text: 'Time' },
        { text: 'Who', isOptional: true },
        { text: 'What' },
        { text: 'Key', isOptional: true },
        ...clusterHeads(),
      ]}
      hint="Any part of a person, action or key"
      label="Actions"
      kinds={hasSessionKeys ? [...ACTION_KINDS, { value: 'session', text: 'Session keys' }] : ACTION_KINDS}
      besideSearch={
        <>
          <button type="button" aria-pressed={withLogins} onClick={() => setFilter('show', withLogins ? '' : 'logins')}>
            Show logins and reads
          </button>
          <ReadAgain {...pages} askAgain={readAgain} />
        </>
      }
      notes={
        <div class="notes">
          {hasRead.current && evidence}
          {answer && evidence && <Omissions page={answer} />}
          {answer && <p class="f">{countedText(answer.usesCountedSinceMicros)}</p>}
        </div>
      }
      cells={(row, choose) => <Cells row={row} choose={choose} />}
      pane={(row) => <Pane row={row} />}
    />
  )
}
