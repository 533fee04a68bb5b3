import { computed } from '@preact/signals'
import type { JSX } from 'preact'
import { groupedCountText } from '@hsmlab/base'
import { listBackups, restoreBackup } from '../commands.ts'
import { history, historyView } from '../history/past.ts'
import { Command } from '../components/command.tsx'
import { Head } from '../components/head.tsx'
import { Why } from '../components/why.tsx'
import { viewedRegionMicros } from '../region-time.ts'
import { dateAndClock, span } from '../time-text.ts'
import { NarrowCluster } from '../components/cluster-name.tsx'
import { isInSelectedCluster } from '../selected-cluster.ts'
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

const HEADS = [{ text: 'Backup' }, { text: 'State' }, { text: 'Cluster', isOptional: true }, { text: 'Age' }]

/** The backups of all clusters. */
export const Backups = (): JSX.Element => (
  <>
    <Head title="Backups" command={listBackups()}>
      {historyView.value &&
        `${groupedCountText(rows.value.length, 'backup')}. CloudHSM creates them automatically, and before an HSM joins or leaves.`}
    </Head>
    <SearchList
      items={rows.value}
      state={history.value}
      name="the backups"
      heads={HEADS}
      hint="Backup, cluster or state"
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
          <td>{row.state}</td>
          <td class="opt m">{row.clusterId}</td>
          <td>{span(viewedRegionMicros.value - row.takenAtMicros)}</td>
        </>
      )}
      pane={({ backupId, clusterId, takenAtMicros, hsmType, state }) => (
        <section class="card pane" aria-label={backupId}>
          <h2 class="m">{backupId}</h2>
          <p>{`Of ${clusterId}, taken at ${dateAndClock(takenAtMicros)}, for HSMs of type ${hsmType}.`}</p>
          <Why subject="backup" word={state} />
          <p class="f">See what would change, and then restore one key or the whole cluster:</p>
          <Command text={restoreBackup(backupId)} />
        </section>
      )}
    />
  </>
)
