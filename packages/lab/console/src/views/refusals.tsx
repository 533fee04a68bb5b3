import * as E from 'fp-ts/lib/Either.js'
import { useSignal } from '@preact/signals'
import type { JSX } from 'preact'
import { useEffect } from 'preact/hooks'
import { groupedCountText } from '@hsmlab/base'
import type { EmptySearch, OutageCause, Refusal, RefusalRestart } from '@hsmlab/operator-api'
import { WHY } from '../commands.ts'
import { historyView } from '../history/past.ts'
import { keepPolling } from '../keep-polling.ts'
import type { Call } from '../operator/http-calls.ts'
import { Causes } from '../components/causes.tsx'
import { Head } from '../components/head.tsx'
import { WithKeyLinks } from '../components/key-link.tsx'
import { isLive, viewedMicros } from '../time.ts'
import { afterFailure, type Loadable, loadable, LOADING, valueOf } from '../loadable.ts'
import { regionClock } from '../region-time.ts'
import { personName } from '../texts.ts'
import { useAnswer } from '../use-answer.ts'
import { type SearchableItem, SearchList } from './search-list.tsx'

const POLL_MILLIS = 1000
const SEARCHES_MAX = 100
/** The cause of a repeated search is read again at this interval, because that replays all logs. */
const EXPLAIN_MICROS = 10_000_000

type Row = Refusal & SearchableItem

/** A repeated refusal keeps the same row. */
const rowOf = (refusal: Refusal): Row => {
  const { client, call, code, caller = '', resource = '', cause, program = '', keyLabel = '' } = refusal
  const id = [client, call, code, caller, resource, cause, program, keyLabel].join(' ')
  return { ...refusal, id, text: [id, ...(refusal.outages ?? [])].join(' ').toLowerCase() }
}

/** A search finds a refusal by the aliases of its KMS key, too. */
const withAliases = (row: Row): Row => {
  const keys = (historyView.value?.kms?.keys ?? []).filter(
    ({ arn, aliases }) => aliases.length > 0 && row.id.includes(arn),
  )
  return { ...row, text: [row.text, ...keys.flatMap(({ aliases }) => aliases)].join(' ').toLowerCase() }
}

const searchId = (search: EmptySearch): string => JSON.stringify({ ...search, atMicros: 0, count: 0 })

/** The searches that found no key, with the causes that `hsmlab why` gives. */
const useSearchRows = (call: Call, searches: ReadonlyArray<EmptySearch>): ReadonlyArray<Row> => {
  const explain = async (until: AbortSignal) => {
    const read =
      searches.length === 0 ? E.right({ causes: [] }) : await call('searchCauses', { searches }, undefined, until)
    return E.isLeft(read) ? read : E.right(new Map(searches.map((each, i) => [searchId(each), read.right.causes[i]])))
  }
  const version = searches.map((each) => searchId(each) + Math.floor(each.atMicros / EXPLAIN_MICROS)).join()
  const { answer, problem } = useAnswer('', explain, version)
  return searches.map((search) => {
    const { atMicros, count, program, user } = search
    const { sought, ...why } = answer?.get(searchId(search)) ?? {
      sought: 'a key',
      cause: problem ?? 'Reading the cause …',
    }
    const found = { atMicros, count, program, ...(user && { caller: user }), resource: sought, ...why }
    return { ...rowOf({ client: 'PKCS#11', call: 'Search', code: 'no key found', ...found }), id: searchId(search) }
  })
}

const HEADS = [
  { text: 'Time' },
  { text: 'Call' },
  { text: 'Caller', isOptional: true },
  { text: 'Client', isOptional: true },
  { text: 'Answer' },
]

/** The cause of a refusal and its fix. `shown` is a message that need not be repeated. */
export const Cause = ({
  cause,
  outages,
  cure,
  shown,
}: Refusal & Readonly<{ shown?: string | undefined }>): JSX.Element => (
  <>
    {cause !== shown && (
      <p class="bad">
        <WithKeyLinks text={cause} />
      </p>
    )}
    {outages && <b class="bad">{`Outage: ${outages.join(' ')}`}</b>}
    {cure !== undefined && (
      <p>
        Fix: <WithKeyLinks text={cure} />
      </p>
    )}
  </>
)

const Reason = ({
  row,
  row: { call, code, count, caller, resource, program, keyLabel, faults },
}: Readonly<{ row: Row }>): JSX.Element => (
  <section class="card pane" aria-label="Reason">
    <h2>
      {call} <span class="f">{count === 1 ? code : `${code}, ${groupedCountText(count, 'time')}`}</span>
    </h2>
    <Cause {...row} />
    {Object.entries({ Program: program, Caller: caller, Key: keyLabel, Faults: faults?.join('; ') }).map(
      ([name, text]) => text !== undefined && <p key={name} class="f">{`${name}: ${text}`}</p>,
    )}
    {resource !== undefined && (
      <p class="f">
        About: <WithKeyLinks text={resource} />
      </p>
    )}
  </section>
)

/** The latest refused calls of programs and to the AWS endpoint, each with its cause and a fix. */
export const Refusals = ({ call }: Readonly<{ call: Call }>): JSX.Element => {
  const all = useSignal<Loadable<ReadonlyArray<Row>>>(LOADING)
  const causes = useSignal<ReadonlyArray<OutageCause>>([])
  const searches = useSignal<ReadonlyArray<EmptySearch>>([])
  const restart = useSignal<RefusalRestart | undefined>(undefined)
  useEffect(
    () =>
      keepPolling(async () => {
        const answer = await call('refusals', { withSearches: true })
        causes.value = E.isLeft(answer) ? [] : (answer.right.outages ?? [])
        if (E.isLeft(answer)) all.value = afterFailure(all.peek(), answer.left.message)
        else {
          const { refusals, silent, emptySearches = [] } = answer.right
          restart.value = answer.right.restarts?.at(-1)
          searches.value = emptySearches.slice(-SEARCHES_MAX)
          const problem = silent.length === 0 ? undefined : `There is no response from ${silent.join(', ')}.`
          all.value = loadable(refusals.map(rowOf).reverse(), problem)
        }
        return POLL_MILLIS
      }),
    [call],
  )
  const rows = [...(valueOf(all.value) ?? []), ...useSearchRows(call, searches.value)]
    .sort((a, b) => b.atMicros - a.atMicros)
    .map(withAliases)
    .filter(({ atMicros }) => isLive.value || atMicros <= viewedMicros.value)
  return (
    <>
      <Head title="Refusals" command={WHY}>
        The latest refused calls and searches that found no key, each with its cause and a fix.
      </Head>
      {restart.value && (
        <p class="notice">{`A restart or a reset has emptied this list at ${regionClock(restart.value.atMicros)}. ${restart.value.text}`}</p>
      )}
      {causes.value.length > 0 && <Causes causes={causes.value} />}
      <SearchList
        items={rows}
        state={all.value}
        name="the refusals"
        heads={HEADS}
        hint="Call, code, caller, key or cause"
        label="Refusals"
        kinds={[{ value: 'all', text: 'All', count: rows.length }]}
        isOf={() => true}
        cells={(row, choose) => (
          <>
            <td class="m">{regionClock(row.atMicros)}</td>
            <td class="wide">
              <button type="button" class="plain cut" onClick={choose}>
                {row.call}
              </button>
              <small class="narrow f cut">{personName(row.caller ?? '')}</small>
            </td>
            <td class="opt cut" title={row.caller}>
              {personName(row.caller ?? '')}
            </td>
            <td class="opt cut">{row.program ?? row.client}</td>
            <td class="answer cut">
              <span class="no">{row.code}</span>
            </td>
          </>
        )}
        pane={(row) => <Reason row={row} />}
      />
    </>
  )
}
