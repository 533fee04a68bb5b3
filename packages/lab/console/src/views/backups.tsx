import { computed } from '@preact/signals'
import type { JSX } from 'preact'
import { useMemo } from 'preact/hooks'
import { groupedCountText } from '@hsmlab/base'
import type { HistoryMethods, ResultOf } from '@hsmlab/operator-api'
import { listBackups, restoreBackup } from '../commands.ts'
import { history, historyView } from '../history/past.ts'
import { Command } from '../components/command.tsx'
import { Head } from '../components/head.tsx'
import { KeyLink } from '../components/key-link.tsx'
import { Why } from '../components/why.tsx'
import type { Call } from '../operator/http-calls.ts'
import { viewedRegionMicros } from '../region-time.ts'
import { dateAndClock, span } from '../time-text.ts'
import { NarrowCluster } from '../components/cluster-name.tsx'
import { isInSelectedCluster } from '../selected-cluster.ts'
import { useAnswer } from '../use-answer.ts'
import { SearchList } from './search-list.tsx'

const rows = computed(() =>
  (historyView.value?.clusters ?? [])
    .filter(isInSelectedCluster)
    .flatMap(({ clusterId, backups }) =>
      backups.map((backup) => ({
        id: backup.backupId,
        text: `${backup.backupId} ${clusterId} ${backup.state} ${backup.hsmType}`.toLowerCase(),
        clusterId,
        ...backup,
      })),
    )
    .sort((a, b) => b.takenAtMicros - a.takenAtMicros),
)

type Row = (typeof rows.value)[number]
const isReady = ({ state }: Row): boolean => state === 'READY'

const HEADS = [
  { text: 'Backup' },
  { text: 'State' },
  { text: 'Keys' },
  { text: 'Users', isOptional: true },
  { text: 'Cluster', isOptional: true },
  { text: 'Age' },
]

const withContent = (row: Row, contents: ResultOf<HistoryMethods['backupContents']> | undefined) => {
  const index = contents?.backups.findIndex(({ backupId }) => backupId === row.id) ?? -1
  const groups = contents?.groups.filter(({ backups }) => backups.includes(index)) ?? []
  const [keys, users] = [groups.flatMap((each) => each.keys), groups.flatMap((each) => each.users)]
  const text = [row.text, ...users, ...keys.flatMap(Object.values)].join(' ').toLowerCase()
  return { ...row, text, keys, users, counts: contents?.backups[index] }
}

const KEYS_MAX = 100

const Content = ({ clusterId, counts, keys, users }: ReturnType<typeof withContent>): JSX.Element => {
  if (counts?.isRead !== true) return <p class="f">Its keys and users are unknown.</p>
  const more = (counts.keys ?? 0) - Math.min(keys.length, KEYS_MAX)
  return (
    <>
      <p>{`${groupedCountText(counts.users ?? 0, 'user')}: ${users.join(', ')}`}</p>
      <p>
        {groupedCountText(counts.keys ?? 0, 'key')}
        {keys.slice(0, KEYS_MAX).map(({ key, label }, i) => (
          <span key={key}>
            {i === 0 ? ': ' : ', '}
            <KeyLink name={`${clusterId}/${key}`}>{label || key}</KeyLink>
          </span>
        ))}
        {more > 0 && `, and ${more} more`}
      </p>
    </>
  )
}

/** The backups of all clusters. */
export const Backups = ({ call }: Readonly<{ call: Call }>): JSX.Element => {
  const ids = rows.value.map(({ id, state }) => id + state).join()
  const { answer, problem, isReading } = useAnswer('', (until) => call('backupContents', {}, undefined, until), ids)
  const items = useMemo(() => rows.value.map((row) => withContent(row, answer)), [ids, answer])
  const unread = items.filter(({ counts }) => counts?.isRead !== true).length
  const unknown = isReading ? '…' : 'unknown'
  return (
    <>
      <Head title="Backups" command={listBackups()}>
        {historyView.value &&
          `${groupedCountText(rows.value.length, 'backup')}. CloudHSM creates them automatically, and before an HSM joins or leaves.`}
      </Head>
      {!isReading && unread + (answer?.omitted ?? 0) > 0 && (
        <p class="notice">
          {unread > 0
            ? `The content of ${groupedCountText(unread, 'backup')} is unknown, so a search for a key may miss some. ${problem ?? ''}`
            : `The backups have too many keys to list, so a search misses ${answer?.omitted} of them.`}
        </p>
      )}
      <SearchList
        items={items}
        isReading={isReading}
        state={history.value}
        name="the backups"
        heads={HEADS}
        hint="Backup, key, user, cluster or state"
        label="Backups"
        kinds={[
          { value: 'all', text: 'All', count: rows.value.length },
          { value: 'ready', text: 'READY', count: rows.value.filter(isReady).length },
        ]}
        isOf={isReady}
        cells={(row, choose) => (
          <>
            <td class="wide">
              <button type="button" class="plain m cut" onClick={choose}>
                {row.backupId}
              </button>
              <NarrowCluster clusterId={row.clusterId} />
            </td>
            <td class="answer cut">{row.state}</td>
            <td>{row.counts?.keys ?? unknown}</td>
            <td class="opt">{row.counts?.users ?? unknown}</td>
            <td class="opt m">{row.clusterId}</td>
            <td>{span(viewedRegionMicros.value - row.takenAtMicros)}</td>
          </>
        )}
        pane={(row) => {
          const { backupId, clusterId, takenAtMicros, hsmType, state } = row
          return (
            <section class="card pane" aria-label={backupId}>
              <h2 class="m">{backupId}</h2>
              <p>{`Of ${clusterId}, taken at ${dateAndClock(takenAtMicros)}, for HSMs of type ${hsmType}. It is ${state}.`}</p>
              <Why subject="backup" word={state} />
              {!isReading && <Content {...row} />}
              <p class="f">See what would change, and then restore one key or the whole cluster:</p>
              <Command text={restoreBackup(backupId)} />
            </section>
          )
        }}
      />
    </>
  )
}
