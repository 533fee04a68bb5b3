import * as E from 'fp-ts/lib/Either.js'
import { computed, signal, useSignal } from '@preact/signals'
import type { JSX } from 'preact'
import { useEffect, useRef } from 'preact/hooks'
import { type AwsCall, shortNameOf } from '@hsmlab/aws-cloudtrail'
import { groupedCountText } from '@hsmlab/base'
import { type AwsCallFilter, hasWords, searchWords } from '@hsmlab/operator-api'
import { type AwsCalls, CALLS_MAX, withNewer, withOlder } from '../aws-calls.ts'
import { lookupEvents } from '../commands.ts'
import type { Ask } from '../history/ask.ts'
import { historyView, news } from '../history/past.ts'
import { askInstance } from '../history/ask-instance.ts'
import type { Answers } from '../history/questions.ts'
import { keepPolling } from '../keep-polling.ts'
import type { Call } from '../operator/http-calls.ts'
import { Losses } from '../components/action-parts.tsx'
import { Head } from '../components/head.tsx'
import { KeyLink } from '../components/key-link.tsx'
import { pastRegionMicros } from '../region-time.ts'
import { filter, setFilter } from '../route.ts'
import { clock, date } from '../time-text.ts'
import { afterFailure, type Loadable, loadable, LOADING, valueOf } from '../loadable.ts'
import { useAnswer } from '../use-answer.ts'
import { AwsCallPane } from './aws-call-pane.tsx'
import { ListFrame } from './list-frame.tsx'

const POLL_MILLIS = 1000
const BETWEEN_PAGES_MILLIS = 20

const aliases = signal<Answers['aliases']>([])
/** By key ARN and key id. A former alias may belong to another key now. */
const currentAliases = computed(
  () =>
    new Map(
      historyView.value?.kms?.keys.flatMap(({ arn, aliases: [alias] }) =>
        [arn, shortNameOf(arn)].map((name) => [name, alias]),
      ),
    ),
)

/** An alias also finds the calls that use its key's id or ARN. */
const callFilter = computed<AwsCallFilter>(() => ({
  words: searchWords(filter('search')).map((word) => ({
    word,
    keyArns: aliases.value.flatMap(([arn, names]) => (hasWords(names.join(' '), [word]) ? arn : [])),
  })),
  withOwn: filter('show') === 'own',
  isRefused: filter('kind') === 'refused',
  ...(pastRegionMicros.value !== undefined && { toMicros: pastRegionMicros.value }),
}))

/** Polls for new matches, and for older ones while the end of the list is visible. */
const useCalls = (call: Call, wanted: AwsCallFilter, isAtEnd: () => boolean): Loadable<AwsCalls> => {
  const question = JSON.stringify(wanted)
  const last = useSignal<Readonly<{ question: string; state: Loadable<AwsCalls> }> | undefined>(undefined)
  useEffect(() => {
    let state: Loadable<AwsCalls> = LOADING
    return keepPolling(async (isWatched) => {
      const known = valueOf(state)
      const newer = await withNewer(call, wanted, known)
      const read = E.isRight(newer) && known && isAtEnd() ? await withOlder(call, wanted, newer.right) : newer
      if (!isWatched()) return 0
      state = E.isRight(read) ? loadable(read.right) : afterFailure(state, read.left.message)
      last.value = { question, state }
      return E.isRight(read) && read.right.before !== known?.before ? BETWEEN_PAGES_MILLIS : POLL_MILLIS
    })
  }, [question])
  return last.value?.question === question ? last.value.state : LOADING
}

const HEADS = [
  { text: 'Time' },
  { text: 'Operation' },
  { text: 'Service', isOptional: true },
  { text: 'Caller', isOptional: true },
  { text: 'Key', isOptional: true },
  { text: 'Answer' },
]

const summary = ({ calls, before }: AwsCalls): string => {
  const count = `${groupedCountText(calls.length, 'call')} of CloudHSM, KMS, S3 and other services`
  if (before === undefined) return `${count}.`
  return `The newest ${count}. ${calls.length < CALLS_MAX ? 'Older ones come when you scroll to them.' : 'For older ones, search or go back with the time bar.'}`
}

const Keys = ({ keys }: Pick<AwsCall, 'keys'>): JSX.Element => (
  <>
    {keys.map((key, i) => (
      <span key={key}>
        {i > 0 && ', '}
        <KeyLink name={key}>{currentAliases.value.get(key) ?? shortNameOf(key)}</KeyLink>
      </span>
    ))}
  </>
)

const Cells = ({ row, choose }: Readonly<{ row: AwsCall; choose: () => void }>): JSX.Element => {
  const { regionMicros, eventName, errorCode, service, caller, keys } = row
  return (
    <>
      <td class="m">
        <span class="opt f">{date(regionMicros)} </span>
        {clock(regionMicros)}
      </td>
      <td class="wide">
        <button type="button" class="plain cut" onClick={choose} title={eventName}>
          {eventName}
        </button>
        <small class="narrow f cut">{caller}</small>
      </td>
      <td class="opt">{service}</td>
      <td class="opt cut action" title={caller}>
        {caller}
      </td>
      <td class="opt cut">
        <Keys keys={keys} />
      </td>
      <td class="answer cut">
        {errorCode === undefined ? <span class="f">success</span> : <span class="no">{errorCode}</span>}
      </td>
    </>
  )
}

/** The calls of the AWS endpoint, as CloudTrail records them. */
export const Aws = ({ call, ask }: Readonly<{ call: Call; ask: Ask }>): JSX.Element => {
  useEffect(() => void ask({ kind: 'aliases' }).then((all) => (aliases.value = all)), [news.value])
  const { answer: coverage } = useAnswer('gaps', (until) => askInstance({ call, ask }, 'actions', { count: 0 }, until))
  const isAtEnd = useRef(false)
  const chosenId = useSignal('')
  const { withOwn = false } = callFilter.value
  const state = useCalls(call, callFilter.value, () => isAtEnd.current)
  const read = valueOf(state)
  const { calls = [] } = read ?? {}
  return (
    <>
      <Head title="AWS calls" command={lookupEvents()}>
        {read && summary(read)}
      </Head>
      <ListFrame
        slice={{ items: calls, from: 0, total: calls.length }}
        chosen={calls.find(({ id }) => id === chosenId.value) ?? calls[0]}
        choose={(id) => (chosenId.value = id)}
        see={(first, count) => (isAtEnd.current = first + count >= calls.length)}
        state={state}
        notes={<Losses gaps={coverage?.page.gaps.filter(({ log }) => log === 'cloudtrail') ?? []} />}
        isReading={read?.before !== undefined}
        name="the calls"
        heads={HEADS}
        hint="Operation, service, caller, key, alias or error"
        label="AWS calls"
        kinds={[
          { value: 'all', text: 'All' },
          { value: 'refused', text: 'Refused' },
        ]}
        besideSearch={
          <button type="button" aria-pressed={withOwn} onClick={() => setFilter('show', withOwn ? '' : 'own')}>
            Show hsmlab's own
          </button>
        }
        cells={(row, choose) => <Cells row={row} choose={choose} />}
        pane={(row) => <AwsCallPane row={row} keys={<Keys keys={row.keys} />} call={call} />}
      />
    </>
  )
}
