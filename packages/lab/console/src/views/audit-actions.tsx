import * as E from 'fp-ts/lib/Either.js'
import { signal } from '@preact/signals'
import type { JSX } from 'preact'
import {
  ALL_SESSION_KEYS,
  type AllActions,
  countOf,
  isOfKind,
  type NamedAction,
  throughName,
} from '@hsmlab/audit/replay'
import { groupedCountText } from '@hsmlab/base'
import type { LocalError } from '@hsmlab/operator-api'
import { auditReport } from '../commands.ts'
import { ACTION_KINDS, countedText, durationText, Losses, Proofs, whatText } from '../components/action-parts.tsx'
import { ClusterCell, clusterHeads, ClusterLine, NarrowCluster } from '../components/cluster-name.tsx'
import { Evidence } from '../components/evidence.tsx'
import { Head } from '../components/head.tsx'
import { KeyLink, WithKeyLinks } from '../components/key-link.tsx'
import type { Ask } from '../history/ask.ts'
import type { Call } from '../operator/http-calls.ts'
import { pastRegionMicros } from '../region-time.ts'
import { isInSelectedCluster } from '../selected-cluster.ts'
import { personName } from '../texts.ts'
import { date, knownTime } from '../time-text.ts'
import { useAnswer } from '../use-answer.ts'
import { type SearchableItem, SearchList } from './search-list.tsx'

type ActionPage = Readonly<{ list: AllActions; omitted: number }>
type Row = NamedAction & SearchableItem

const showsLogins = signal(false)

/** The playground has no server, so the page reads the HSM logs itself. */
const actionsUntil = async (
  call: Call,
  ask: Ask,
  toMicros: number | undefined,
  until: AbortSignal,
): Promise<E.Either<LocalError, ActionPage>> => {
  const period = toMicros === undefined ? {} : { toMicros: Math.round(toMicros) }
  const result = await call('actions', period, undefined, until)
  if (E.isRight(result)) return E.right({ list: result.right.list as AllActions, omitted: result.right.omitted.lines })
  if (result.left.code !== 'NoServer') return result
  return E.right({ list: await ask({ kind: 'allActions', ...period }), omitted: 0 })
}

const rowOf = (action: NamedAction, position: number): Row => {
  const { by, through, what, operation, detail, key, keyNames, clusterId } = action
  const text = [by, through, throughName(action), what, operation, detail, key, keyNames?.name, clusterId]
    .join(' ')
    .toLowerCase()
  return { ...action, id: `${position} ${action.reference}`, text }
}

/** Session keys are counted together, and have no page. */
const Key = ({ keyNames }: Pick<Row, 'keyNames'>): JSX.Element | undefined => {
  if (keyNames === undefined) return undefined
  return keyNames.id === ALL_SESSION_KEYS ? <>{keyNames.name}</> : <KeyLink name={keyNames.id}>{keyNames.name}</KeyLink>
}

const Cells = ({ row, choose }: Readonly<{ row: Row; choose: () => void }>): JSX.Element => (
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

const Pane = ({ row }: Readonly<{ row: Row }>): JSX.Element => (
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

/** The actions of all people in the HSMs, KMS and the other services, newest first. */
export const AuditActions = ({
  call,
  ask,
  choice,
}: Readonly<{ call: Call; ask: Ask; choice: JSX.Element }>): JSX.Element => {
  const toMicros = pastRegionMicros.value
  const { answer, state, isReading, askAgain } = useAnswer(String(toMicros), (until) =>
    actionsUntil(call, ask, toMicros, until),
  )
  const all = (answer?.list.lines ?? []).map(rowOf).filter(isInSelectedCluster).reverse()
  const logins = countOf(all, 'login')
  const rows = showsLogins.value ? all : all.filter(({ kind }) => kind !== 'login')
  return (
    <>
      <Head title="Audit" command={auditReport(toMicros)}>
        Each action is one line, however many HSMs recorded it.{' '}
        {answer !== undefined &&
          answer.omitted > 0 &&
          `${groupedCountText(answer.omitted, 'older action')} did not fit. Go back with the time bar, or run the command.`}
      </Head>
      <div class="bar">
        {choice}
        <button type="button" aria-pressed={showsLogins.value} onClick={() => (showsLogins.value = !showsLogins.value)}>
          Show logins {answer && <span class="f">{logins.toLocaleString('en')}</span>}
        </button>
        <button type="button" onClick={askAgain} disabled={isReading}>
          Read again
        </button>
      </div>
      {!isReading && <Evidence call={call} />}
      {answer && <Losses {...answer.list} />}
      {answer && <p class="f">{countedText(answer.list.usesCountedSinceMicros)}</p>}
      <SearchList
        items={rows}
        state={state}
        name="the actions"
        heads={[
          { text: 'Time' },
          { text: 'Who', isOptional: true },
          { text: 'What' },
          { text: 'Key', isOptional: true },
          ...clusterHeads(),
        ]}
        hint="Person, action or key"
        label="Actions"
        kinds={ACTION_KINDS.map((kind) => ({ ...kind, count: countOf(rows, kind.value) }))}
        isOf={isOfKind}
        cells={(row, choose) => <Cells row={row} choose={choose} />}
        pane={(row) => <Pane row={row} />}
      />
    </>
  )
}
