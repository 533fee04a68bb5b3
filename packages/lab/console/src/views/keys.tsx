import * as E from 'fp-ts/lib/Either.js'
import type { JSX } from 'preact'
import type { KeyKind, KeyPage, KeyRow } from '@hsmlab/audit/replay'
import { groupedCountText } from '@hsmlab/base'
import { handleText } from '@hsmlab/domain'
import { REPLAY } from '../commands.ts'
import type { Ask } from '../history/ask.ts'
import { askInstance } from '../history/ask-instance.ts'
import { fromHistory, isReading, news, reading } from '../history/past.ts'
import { holdersIn, hsmHistory, unreadText } from '../holding-hsms.ts'
import { Losses } from '../components/action-parts.tsx'
import { Head } from '../components/head.tsx'
import { Holders } from '../components/holders.tsx'
import { KeyLink } from '../components/key-link.tsx'
import { commandOfMoment } from '../region-time.ts'
import { filter, subject } from '../route.ts'
import { moment } from '../time.ts'
import { nameOf } from '../texts.ts'
import { ClusterCell, clusterHeads, NarrowCluster } from '../components/cluster-name.tsx'
import { hasSeveralClusters } from '../selected-cluster.ts'
import type { Call } from '../operator/http-calls.ts'
import { FirstKey } from './first-key.tsx'
import { KeyLanes } from './key-lanes.tsx'
import { PageList, usePages } from './page-list.tsx'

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

const summaryOf = ({ counts: { all, deleted } }: KeyPage, isSearch: boolean): string => {
  const counts = `${groupedCountText(all - deleted, 'key')}, ${deleted.toLocaleString('en')} deleted.`
  if (isSearch) return `Found in the whole history: ${counts}`
  const past = isReading.value ? ' The names of deleted keys appear when the history is loaded.' : ''
  return `${counts}${past}${unreadText.value}`
}

const OtherNames = ({ names, label, alias, handle }: KeyRow): JSX.Element | false => {
  const others = names.filter((name) => !['', label, alias, handleText(handle)].includes(name))
  return others.length > 0 && <p class="f">{`Ids and former names: ${others.join(', ')}`}</p>
}

const Pane = ({ row, ask }: Readonly<{ row: KeyRow; ask: Ask }>): JSX.Element => (
  <section class="card pane" aria-label={row.alias ?? nameOf(row.label, row.handle)}>
    <div>
      <h2>{row.alias ?? nameOf(row.label, row.handle)}</h2>
      {row.alias !== undefined && <p class="f m">{row.label}</p>}
      <p class="f m">{row.id}</p>
    </div>
    <p>{`${row.type} ${row.class} of ${row.owner}`.trim()}</p>
    <OtherNames {...row} />
    <KeyLanes key={row.id} handle={row.handle} clusterId={row.clusterId} ask={ask} />
    <KeyLink name={pageNameOf(row)}>Its history, its attributes, and what depends on it</KeyLink>
  </section>
)

/** The list of keys, with the HSMs that hold them. */
export const Keys = ({ ask, call }: Readonly<{ ask: Ask; call: Call }>): JSX.Element => {
  const isSearch = filter('search').trim() !== ''
  const at = moment.value === undefined ? {} : { atMicros: moment.value }
  const pages = usePages({
    question: isSearch && at,
    version: isSearch
      ? `${moment.value ?? news.value}`
      : [news.value, moment.value, subject.value, reading.value.read].join(),
    chosen: subject,
    ask: async (query, until) => {
      if (!isSearch) return E.right(await ask({ kind: 'keys', ...query, ...at }))
      const found = await askInstance({ call, ask }, 'keys', { ...query, ...at }, until)
      return E.isLeft(found) ? found : E.right(found.right.page)
    },
  })
  const ofHsms = hsmHistory.value._tag === 'loaded' ? fromHistory(pages.answer) : hsmHistory.value
  const state = isSearch ? pages.state : ofHsms
  return (
    <>
      <Head title="Keys" command={commandOfMoment(REPLAY)}>
        {state._tag === 'loaded' && pages.answer && summaryOf(pages.answer, isSearch)}
      </Head>
      <FirstKey call={call} />
      <PageList
        pages={pages}
        state={state}
        name="the keys"
        heads={heads()}
        hint="Label, id, alias, type, owner or reference"
        label="Keys"
        kinds={KINDS}
        notes={<Losses {...pages.answer} />}
        cells={(row, choose) => <Cells row={row} choose={choose} />}
        pane={(row) => <Pane row={row} ask={ask} />}
      />
    </>
  )
}
