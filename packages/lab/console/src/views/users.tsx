import * as E from 'fp-ts/lib/Either.js'
import { computed } from '@preact/signals'
import type { JSX } from 'preact'
import { groupedCountText } from '@hsmlab/base'
import { inCluster, LIST_USERS } from '../commands.ts'
import type { Call } from '../operator/http-calls.ts'
import type { Ask } from '../history/ask.ts'
import { fromHistory, news, historyView } from '../history/past.ts'
import type { UserView } from '../history/user-views.ts'
import { holdersIn, hsmHistory, unreadText } from '../holding-hsms.ts'
import { Head } from '../components/head.tsx'
import { Holders } from '../components/holders.tsx'
import { Why } from '../components/why.tsx'
import { commandOfMoment, regionDateAndClock } from '../region-time.ts'
import { moment } from '../time.ts'
import { useAnswer } from '../use-answer.ts'
import { sentence } from '../texts.ts'
import { Loaded } from '../components/loaded.tsx'
import { ClusterCell, clusterHeads, ClusterLine, NarrowCluster } from '../components/cluster-name.tsx'
import { commandCluster, isInSelectedCluster } from '../selected-cluster.ts'
import { Quorum } from './quorum.tsx'
import { SearchList } from './search-list.tsx'

type Row = UserView & Readonly<{ id: string; text: string; clusterId: string }>

const rows = computed<ReadonlyArray<Row>>(() =>
  (historyView.value?.inClusters ?? []).filter(isInSelectedCluster).flatMap(({ clusterId, users }) =>
    users.map((user) => ({
      ...user,
      clusterId,
      id: `${clusterId} ${user.username}`,
      text: `${user.username} ${user.role} ${clusterId} ${user.locked === 'false' ? '' : 'locked'}`.toLowerCase(),
    })),
  ),
)

/** The user's properties on which the HSMs disagree. */
const differences = ({ coverage, role, locked, mfa, quorum }: Row): ReadonlyArray<string> =>
  Object.entries({ coverage, role, locked, mfa, quorum }).flatMap(([name, value]) =>
    value === 'inconsistent' ? [name] : [],
  )
const isInconsistent = (row: Row): boolean => differences(row).length > 0
const isLockedOut = ({ locked }: Row): boolean => locked !== 'false'

const heads = () => [
  { text: 'Name' },
  { text: 'Role' },
  { text: 'MFA', isOptional: true },
  { text: 'Refused since last login', isOptional: true },
  ...clusterHeads(),
  { text: 'In zone' },
]

const flag = (value: boolean | 'inconsistent'): string => (value === true ? 'yes' : value === false ? 'no' : value)

const EVENTS_MAX = 100

const Life = ({ row: { username, clusterId, isDeleted }, ask }: Readonly<{ row: Row; ask: Ask }>): JSX.Element => {
  const atMicros = moment.value ?? Infinity
  const { answer } = useAnswer(
    `${clusterId} ${username} ${atMicros}`,
    async () => E.right(await ask({ kind: 'events', atMicros, count: EVENTS_MAX, username, clusterId })),
    news.value,
  )
  return (
    <Loaded state={fromHistory(answer)} name="the history">
      {(events) => (
        <ol class="life">
          {events.toReversed().map(({ atMicros, what }) => (
            <li key={`${atMicros} ${what._tag}`}>
              <b>{sentence(what)}</b>
              <br />
              <small class="f m">{regionDateAndClock(atMicros)}</small>
            </li>
          ))}
          {!isDeleted && events.find(({ what }) => what._tag !== 'LoginRefused')?.what._tag === 'UserDeleted' && (
            <li>The user has since returned, for example from a backup. The audit has the details.</li>
          )}
        </ol>
      )}
    </Loaded>
  )
}

const Pane = ({ row, ask }: Readonly<{ row: Row; ask: Ask }>): JSX.Element => {
  const { username, role, mfa, quorum } = row
  return (
    <section class="card pane" aria-label={username}>
      <div>
        <h2>{username}</h2>
        <ClusterLine clusterId={row.clusterId} />
      </div>
      <p>Role: {role}</p>
      {row.isDeleted && <p class="bad">This user is deleted, but some HSMs have missed the deletion.</p>}
      {isInconsistent(row) && (
        <p class="bad">
          {`inconsistent: the HSMs differ in ${differences(row).join(', ')}. Users are not synchronized: repeat the command that changed this one.`}
        </p>
      )}
      {isInconsistent(row) && <Why subject="figures" word="inconsistent" />}
      {isLockedOut(row) && <p class="bad">Locked out. An admin sets a new password.</p>}
      <dl>
        <dt>MFA at each login</dt>
        <dd>{flag(mfa)}</dd>
        <dt>Key to approve with</dt>
        <dd>{flag(quorum)}</dd>
      </dl>
      <Life row={row} ask={ask} />
    </section>
  )
}

/** The HSM users, the HSMs that have them, and the quorum settings. */
export const Users = ({ call, ask }: Readonly<{ call: Call; ask: Ask }>): JSX.Element => (
  <>
    <Head title="Users" command={commandOfMoment(inCluster(LIST_USERS, commandCluster.value))}>
      {hsmHistory.value._tag === 'loaded' &&
        `${groupedCountText(rows.value.length, 'user')}. Each HSM keeps its own; clients change them on all.${unreadText.value}`}
    </Head>
    <SearchList
      items={rows.value}
      state={hsmHistory.value}
      name="the users"
      heads={heads()}
      hint="Name or role"
      label="Users"
      kinds={[
        { value: 'all', text: 'All', count: rows.value.length },
        { value: 'inconsistent', text: 'Inconsistent', count: rows.value.filter(isInconsistent).length },
        { value: 'locked', text: 'Locked out', count: rows.value.filter(isLockedOut).length },
      ]}
      isOf={(row, kind) => (kind === 'locked' ? isLockedOut(row) : isInconsistent(row))}
      cells={(row, choose) => (
        <>
          <td class="wide">
            <button type="button" class="plain cut" onClick={choose}>
              {row.isDeleted ? <s>{row.username}</s> : row.username}
            </button>
            <NarrowCluster clusterId={row.clusterId} />
          </td>
          <td class="answer cut">
            {isLockedOut(row) && (
              <>
                <span class="no">locked</span>{' '}
              </>
            )}
            {row.role}
          </td>
          <td class="opt">{flag(row.mfa)}</td>
          <td class="opt">{row.failures}</td>
          <ClusterCell clusterId={row.clusterId} />
          <td>
            <Holders hsms={holdersIn(row.clusterId)} has={new Set(row.hsmIds)} isRefused={isLockedOut(row)} />
          </td>
        </>
      )}
      pane={(row) => (
        <>
          <Pane row={row} ask={ask} />
          <Quorum clusterId={row.clusterId} call={call} />
        </>
      )}
    />
  </>
)
