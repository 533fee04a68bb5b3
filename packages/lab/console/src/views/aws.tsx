import { computed, signal } from '@preact/signals'
import type { JSX } from 'preact'
import { useEffect, useRef } from 'preact/hooks'
import { shortNameOf } from '@hsmlab/aws-cloudtrail'
import { groupedCountText } from '@hsmlab/base'
import { aliasesOfKeys, type AwsCall } from '../aws-call.ts'
import { type AwsCalls, awsCalls, CALLS_MAX, watchAwsCalls } from '../aws-calls.ts'
import { lookupEvents } from '../commands.ts'
import { historyView } from '../history/past.ts'
import type { Call } from '../operator/http-calls.ts'
import { Head } from '../components/head.tsx'
import { KeyLink } from '../components/key-link.tsx'
import { viewedRegionMicros } from '../region-time.ts'
import { clock, date } from '../time-text.ts'
import { isLive } from '../time.ts'
import { valueOf } from '../loadable.ts'
import { AwsCallPane } from './aws-call-pane.tsx'
import { SearchList } from './search-list.tsx'

const showsOwn = signal(false)

const calls = computed(() => {
  const all = valueOf(awsCalls.value)?.calls ?? []
  if (isLive.value) return all
  const until = viewedRegionMicros.value
  return all.filter(({ regionMicros }) => regionMicros <= until)
})
const own = computed(() => calls.value.filter(({ isOwn }) => isOwn).length)
const aliases = computed(() => aliasesOfKeys(historyView.value?.kms?.keys ?? [], calls.value))

/** Adds the key's aliases to the searchable text, so that an alias finds calls that use the key's id or ARN. */
const withAliases = (call: AwsCall): AwsCall => {
  const names = call.keys.flatMap((key) => aliases.value.get(key) ?? [])
  return names.length === 0 ? call : { ...call, text: `${call.text} ${names.join(' ').toLowerCase()}` }
}

const rows = computed(() => calls.value.filter(({ isOwn }) => showsOwn.value || !isOwn).map(withAliases))

const isRefused = ({ errorCode }: AwsCall): boolean => errorCode !== undefined
const refused = computed(() => rows.value.filter(isRefused).length)

const HEADS = [
  { text: 'Time' },
  { text: 'Operation' },
  { text: 'Service', isOptional: true },
  { text: 'Caller', isOptional: true },
  { text: 'Key', isOptional: true },
  { text: 'Answer' },
]

const summary = ({ calls: read, before }: AwsCalls): string => {
  const summaryText = `${groupedCountText(rows.value.length, 'call')} of CloudHSM, KMS, S3 and other services, ${refused.value.toLocaleString('en')} refused.`
  if (before === undefined) return summaryText
  return `${summaryText} ${read.length < CALLS_MAX ? 'Older ones come when you scroll to them or search.' : 'The command finds older ones.'}`
}

const Keys = ({ keys }: Pick<AwsCall, 'keys'>): JSX.Element => (
  <>
    {keys.map((key, i) => (
      <span key={key}>
        {i > 0 && ', '}
        <KeyLink name={key}>{aliases.value.get(key)?.[0] ?? shortNameOf(key)}</KeyLink>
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
export const Aws = ({ call }: Readonly<{ call: Call }>): JSX.Element => {
  const isAtEnd = useRef(false)
  const read = valueOf(awsCalls.value)
  useEffect(() => watchAwsCalls(call, () => isAtEnd.current), [call])
  return (
    <>
      <Head title="AWS calls" command={lookupEvents()}>
        {read && summary(read)}
      </Head>
      <SearchList
        items={rows.value}
        state={awsCalls.value}
        name="the calls"
        heads={HEADS}
        hint="Operation, service, caller, key, alias or error"
        label="AWS calls"
        kinds={[
          { value: 'all', text: 'All', count: rows.value.length },
          { value: 'refused', text: 'Refused', count: refused.value },
        ]}
        isOf={isRefused}
        besideSearch={
          <button type="button" aria-pressed={showsOwn.value} onClick={() => (showsOwn.value = !showsOwn.value)}>
            Show hsmlab's own {read && <span class="f">{own.value.toLocaleString('en')}</span>}
          </button>
        }
        seeEnd={(isSeen) => (isAtEnd.current = isSeen)}
        cells={(row, choose) => <Cells row={row} choose={choose} />}
        pane={(row) => <AwsCallPane row={row} keys={<Keys keys={row.keys} />} call={call} />}
      />
    </>
  )
}
