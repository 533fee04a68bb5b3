import { signal } from '@preact/signals'
import type { JSX } from 'preact'
import { groupedCountText } from '@hsmlab/base'
import { handleText } from '@hsmlab/domain'
import { REPLAY } from '../commands.ts'
import type { Ask } from '../history/ask.ts'
import type { KeyKind, KeyPage, KeyRow } from '../history/key-list.ts'
import { fromHistory, isReading } from '../history/past.ts'
import { holdersIn, hsmHistory, unreadText } from '../holding-hsms.ts'
import { Head } from '../components/head.tsx'
import { Holders } from '../components/holders.tsx'
import { KeyLink } from '../components/key-link.tsx'
import { commandOfMoment } from '../region-time.ts'
import { subject } from '../route.ts'
import { nameOf } from '../texts.ts'
import { ClusterCell, clusterHeads, NarrowCluster } from '../components/cluster-name.tsx'
import { hasSeveralClusters } from '../selected-cluster.ts'
import type { Call } from '../operator/http-calls.ts'
import { FirstKey } from './first-key.tsx'
import { KeyLanes } from './key-lanes.tsx'
import { PageList } from './page-list.tsx'

const page = signal<KeyPage | undefined>(undefined)

/** A restored cluster also lists the keys that were deleted before its backup. It never held them, so their names omit the cluster. */
const pageNameOf = ({ id, handle, isDeleted }: KeyRow): string => (isDeleted ? handleText(handle) : id)

const Cells = ({ row, choose }: Readonly<{ row: KeyRow; choose: () => void }>): JSX.Element => {
  const { id, clusterId, handle, label, alias, type, owner, hsmIds, isDeleted } = row
  const name = alias ?? nameOf(label, handle)
  return (
    <>
      <td class="wide cut">
        <KeyLink name={pageNameOf(row)}>{isDeleted ? <s>{name}</s> : name}</KeyLink>
        <NarrowCluster clusterId={clusterId} />
      </td>
      <td>
        <button type="button" class="plain" onClick={choose}>
          {type || 'unknown'}
        </button>
      </td>
      <td class="opt">{row.class}</td>
      <td class="opt cut">{owner}</td>
      {!hasSeveralClusters.value && <td class="opt m">{id}</td>}
      <ClusterCell clusterId={clusterId} />
      <td>
        <Holders hsms={holdersIn(clusterId)} has={new Set(hsmIds)} />
      </td>
    </>
  )
}

/** With several clusters, the cluster takes the room of the reference, which the pane shows. */
const heads = () => [
  { text: 'Label' },
  { text: 'Type' },
  { text: 'Class', isOptional: true },
  { text: 'Owner', isOptional: true },
  ...(hasSeveralClusters.value ? clusterHeads() : [{ text: 'Reference', isOptional: true }]),
  { text: 'In zone' },
]

const KINDS: ReadonlyArray<Readonly<{ value: KeyKind; text: string }>> = [
  { value: 'all', text: 'All' },
  { value: 'partly', text: 'Not on every HSM' },
  { value: 'deleted', text: 'Deleted' },
]

const Summary = (): string => {
  if (page.value === undefined || hsmHistory.value._tag !== 'loaded') return ''
  const { all, deleted } = page.value.counts
  const gone = `${groupedCountText(all - deleted, 'key')}, ${deleted.toLocaleString('en')} deleted.`
  const past = isReading.value ? ' The names of deleted keys appear when the history is loaded.' : ''
  return `${gone}${past}${unreadText.value}`
}

const Pane = ({ row, ask }: Readonly<{ row: KeyRow; ask: Ask }>): JSX.Element => (
  <section class="card pane" aria-label={row.alias ?? nameOf(row.label, row.handle)}>
    <div>
      <h2>{row.alias ?? nameOf(row.label, row.handle)}</h2>
      {row.alias !== undefined && <p class="f m">{row.label}</p>}
      <p class="f m">{row.id}</p>
    </div>
    <p>{`${row.type} ${row.class} of ${row.owner}`.trim()}</p>
    <KeyLanes key={row.id} handle={row.handle} clusterId={row.clusterId} ask={ask} />
    <KeyLink name={pageNameOf(row)}>Its history, its attributes, and what depends on it</KeyLink>
  </section>
)

/** The list of keys, with the HSMs that hold them. */
export const Keys = ({ ask, call }: Readonly<{ ask: Ask; call: Call }>): JSX.Element => (
  <>
    <Head title="Keys" command={commandOfMoment(REPLAY)}>
      <Summary />
    </Head>
    <FirstKey call={call} />
    <PageList
      ask={(query) => ask({ kind: 'keys', ...query })}
      page={page}
      state={hsmHistory.value._tag === 'loaded' ? fromHistory(page.value) : hsmHistory.value}
      name="the keys"
      heads={heads()}
      hint="Label, alias, type, owner or reference"
      label="Keys"
      kinds={KINDS}
      chosen={subject}
      cells={(row, choose) => <Cells row={row} choose={choose} />}
      pane={(row) => <Pane row={row} ask={ask} />}
    />
  </>
)
