import * as E from 'fp-ts/lib/Either.js'
import { type Signal, useSignal } from '@preact/signals'
import type { JSX } from 'preact'
import { countOf, type KeyHistory } from '@hsmlab/audit/replay'
import { groupedCountText } from '@hsmlab/base'
import type { HistoryMethods, LocalError, ParamsOf, ResultOf } from '@hsmlab/operator-api'
import { auditKey } from '../commands.ts'
import type { Ask } from '../history/ask.ts'
import type { Call } from '../operator/http-calls.ts'
import { Head } from '../components/head.tsx'
import { KeyLink } from '../components/key-link.tsx'
import { pastRegionMicros } from '../region-time.ts'
import { useAnswer } from '../use-answer.ts'
import { isLive } from '../time.ts'
import { Loaded } from '../components/loaded.tsx'
import { Losses } from '../components/action-parts.tsx'
import { KeyCard } from './key-card.tsx'
import { Access, Custody, Lines, Uses } from './key-history.tsx'
import { KeyTimeline } from './key-timeline.tsx'

type HistoryQuery = ParamsOf<HistoryMethods['keyStory']>
type HistoryResult = Readonly<{ story: KeyHistory; omitted: ResultOf<HistoryMethods['keyStory']>['omitted'] }>

const NOTHING_OMITTED: HistoryResult['omitted'] = { keys: 0, grants: 0, lines: 0, totals: 0, dependants: 0 }

/** The playground has no server, so the page reads the HSM logs itself. */
const historyOf = async (
  call: Call,
  ask: Ask,
  requested: HistoryQuery,
  until: AbortSignal,
): Promise<E.Either<LocalError, HistoryResult>> => {
  const result = await call('keyStory', requested, undefined, until)
  if (E.isRight(result)) return E.right({ ...result.right, story: result.right.story as KeyHistory })
  if (result.left.code !== 'NoServer') return result
  const own = await ask({ kind: 'keyStory', ...requested })
  return E.isLeft(own) ? own : E.right({ story: own.right, omitted: NOTHING_OMITTED })
}

const titleOf = ({ keys: [key] }: KeyHistory): string | undefined =>
  key?.kind === 'kms' ? (key.aliases[0] ?? key.name.replace(/^.*\//, '')) : key?.label || key?.name

const summaryOf = ({ story: { keys, lines, dependants }, omitted }: HistoryResult): string => {
  const isDeleted = keys.every(({ deletedAtMicros }) => deletedAtMicros !== undefined)
  const counts = `${groupedCountText(countOf(lines, 'all') + omitted.lines, 'action')}, ${groupedCountText(dependants.length + omitted.dependants, 'dependant')}.`
  return `${isDeleted ? 'This key is deleted. ' : ''}${counts}${isLive.value ? '' : ' Attributes and dependants are those of now.'}`
}

const TimeField = ({ label, text }: Readonly<{ label: string; text: Signal<string> }>): JSX.Element => (
  <label>
    {label}{' '}
    <input
      type="datetime-local"
      value={text.value}
      onChange={({ currentTarget }) => (text.value = currentTarget.value)}
    />
  </label>
)

/** Parses the value of a `TimeField`, which is on the Region's clock. */
const microsIn = (text: string): number | undefined => {
  const millis = Date.parse(text)
  return Number.isNaN(millis) ? undefined : Math.max(0, millis * 1000)
}

/** Notes on gaps in the history, and on other keys with the same name. */
const Remarks = ({ story: { namesakes, ...coverage }, omitted }: HistoryResult): JSX.Element => (
  <>
    <Losses {...coverage} />
    {omitted.keys + omitted.grants > 0 && (
      <p class="notice">{`The command has ${groupedCountText(omitted.keys, 'more key')} and ${groupedCountText(omitted.grants, 'more grant')}.`}</p>
    )}
    {namesakes.length > 0 && (
      <p class="notice">
        Other keys have or had this name:{' '}
        {namesakes.map((name) => (
          <span key={name}>
            <KeyLink name={name} />{' '}
          </span>
        ))}
      </p>
    )}
  </>
)

/** One HSM key or KMS key, which may be deleted, with its attributes, dependants and history. */
export const Key = ({ name, call, ask }: Readonly<{ name: string; call: Call; ask: Ask }>): JSX.Element => {
  const [from, to] = [useSignal(''), useSignal('')]
  const fromMicros = microsIn(from.value)
  const end = Math.min(microsIn(to.value) ?? Infinity, pastRegionMicros.value ?? Infinity)
  const toMicros = end === Infinity ? undefined : Math.round(end)
  const asked = { name, ...(fromMicros !== undefined && { fromMicros }), ...(toMicros !== undefined && { toMicros }) }
  const { answer, state, isReading, askAgain } = useAnswer(JSON.stringify(asked), (until) =>
    historyOf(call, ask, asked, until),
  )
  return (
    <div class="key" aria-busy={isReading}>
      <Head title={`Key ${(answer && titleOf(answer.story)) ?? name}`} command={auditKey(name, fromMicros, toMicros)}>
        {answer && summaryOf(answer)}
      </Head>
      <div class="bar period">
        <TimeField label="From" text={from} />
        <TimeField label="To" text={to} />
        <button type="button" onClick={askAgain} disabled={isReading}>
          Read again
        </button>
      </div>
      <Loaded state={state} name="the key's history">
        {({ story, omitted }) => (
          <>
            <Remarks story={story} omitted={omitted} />
            <Custody history={story} />
            <Access history={story} />
            <Uses
              history={{ ...story, totals: story.totals.filter(({ kind }) => kind !== 'session') }}
              omitted={omitted.totals}
            />
            <KeyTimeline lines={story.lines} />
            <div class="split">
              <Lines history={story} omitted={omitted.lines} />
              <KeyCard history={story} omittedDependants={omitted.dependants} />
            </div>
          </>
        )}
      </Loaded>
    </div>
  )
}
