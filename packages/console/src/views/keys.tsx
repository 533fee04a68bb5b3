import { signal } from '@preact/signals'
import type { JSX } from 'preact'
import { REPLAY } from '../commands.ts'
import type { Ask } from '../history/ask.ts'
import type { KeyKind, KeyPage, KeyRow } from '../history/key-list.ts'
import { isReading, historyView } from '../history/past.ts'
import { holders, unreadText } from '../holding-hsms.ts'
import { Head } from '../components/head.tsx'
import { Holders } from '../components/holders.tsx'
import { KeyLink } from '../components/key-link.tsx'
import { commandOfMoment } from '../region-time.ts'
import { subject } from '../route.ts'
import { counted, nameOf } from '../texts.ts'
import { KeyLanes } from './key-lanes.tsx'
import { PageList } from './page-list.tsx'

const page = signal<KeyPage | undefined>(undefined)

const Cells = ({ row, choose }: Readonly<{ row: KeyRow; choose: () => void }>): JSX.Element => {
  const { id, handle, label, type, owner, hsmIds, isDeleted } = row
  const name = nameOf(label, handle)
  return (
    <>
      <td class="wide cut">
        <KeyLink name={id}>{isDeleted ? <s>{name}</s> : name}</KeyLink>
      </td>
      <td>
        <button type="button" class="plain" onClick={choose}>
          {type || 'unknown'}
        </button>
      </td>
      <td class="opt">{row.class}</td>
      <td class="opt cut">{owner}</td>
      <td class="opt m">{id}</td>
      <td>
        <Holders hsms={holders.value} has={new Set(hsmIds)} />
      </td>
    </>
  )
}

const HEADS = [
  { text: 'Label' },
  { text: 'Type' },
  { text: 'Class', isOptional: true },
  { text: 'Owner', isOptional: true },
  { text: 'Reference', isOptional: true },
  { text: 'In zone' },
]

const KINDS: ReadonlyArray<Readonly<{ value: KeyKind; text: string }>> = [
  { value: 'all', text: 'All' },
  { value: 'partly', text: 'Not on every HSM' },
  { value: 'deleted', text: 'Deleted' },
]

const Summary = (): string => {
  if (page.value === undefined || historyView.value === undefined) return 'Reading the logs …'
  const { all, deleted } = page.value.counts
  const gone = `${counted(all - deleted, 'key')}, ${deleted.toLocaleString('en')} deleted.`
  const past = isReading.value ? ' The names of deleted keys appear when the history is loaded.' : ''
  return `${gone}${past}${unreadText.value}`
}

const Pane = ({ row, ask }: Readonly<{ row: KeyRow; ask: Ask }>): JSX.Element => (
  <section class="card pane" aria-label={nameOf(row.label, row.handle)}>
    <div>
      <h2>{nameOf(row.label, row.handle)}</h2>
      <p class="f m">{row.id}</p>
    </div>
    <p>{`${row.type} ${row.class} of ${row.owner}`.trim()}</p>
    <KeyLanes key={row.id} handle={row.handle} ask={ask} />
    <KeyLink name={row.id}>Its history, its attributes, and what depends on it</KeyLink>
  </section>
)

/** The list of keys, with the HSMs that hold them. */
export const Keys = ({ ask }: Readonly<{ ask: Ask }>): JSX.Element => (
  <>
    <Head title="Keys" command={commandOfMoment(REPLAY)}>
      <Summary />
    </Head>
    <PageList
      ask={(query) => ask({ kind: 'keys', ...query })}
      page={page}
      isReading={page.value === undefined}
      heads={HEADS}
      hint="Label, type, owner or reference"
      label="Keys"
      kinds={KINDS}
      chosen={subject}
      cells={(row, choose) => <Cells row={row} choose={choose} />}
      pane={(row) => <Pane row={row} ask={ask} />}
    />
  </>
)
