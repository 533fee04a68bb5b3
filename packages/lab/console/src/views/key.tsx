import * as E from 'fp-ts/lib/Either.js'
import type { JSX } from 'preact'
import { countOf, keyTitleOf } from '@hsmlab/audit/replay'
import { groupedCountText } from '@hsmlab/base'
import { auditKey } from '../commands.ts'
import type { Ask } from '../history/ask.ts'
import { askInstance } from '../history/ask-instance.ts'
import { news, timeMoves } from '../history/past.ts'
import type { InstanceAnswers } from '../history/questions.ts'
import type { Call } from '../operator/http-calls.ts'
import { PeriodFields } from '../components/filter-field.tsx'
import { Head } from '../components/head.tsx'
import { ReadAgain } from '../components/read-again.tsx'
import { period, spanOf } from '../period.ts'
import { hrefOf } from '../route.ts'
import { useAnswer } from '../use-answer.ts'
import { isLive } from '../time.ts'
import { Loaded } from '../components/loaded.tsx'
import { Losses, Namesakes } from '../components/action-parts.tsx'
import { ActionList } from './action-list.tsx'
import { KeyCard } from './key-card.tsx'
import { Access, Custody, Lines, Uses } from './key-history.tsx'
import { KeyTimeline } from './key-timeline.tsx'

type HistoryResult = InstanceAnswers['keyStory']

const summaryOf = ({ story: { keys, lines, dependants }, omitted }: HistoryResult): string => {
  const isDeleted = keys.every(({ deletedAtMicros }) => deletedAtMicros !== undefined)
  const counts = `${omitted.lines > 0 ? 'At least ' : ''}${groupedCountText(countOf(lines, 'all') + omitted.lines, 'action')}, ${groupedCountText(dependants.length + omitted.dependants, 'dependant')}.`
  return `${isDeleted ? 'This key is deleted. ' : ''}${counts}${isLive.value ? '' : ' Attributes and dependants are those of now.'}`
}

/** Notes on gaps in the history, and on other keys with the same name. */
const Remarks = ({ story: { namesakes, ...coverage }, omitted }: HistoryResult): JSX.Element => (
  <>
    <Losses {...coverage} />
    {omitted.keys + omitted.grants > 0 && (
      <p class="notice">{`The command has ${groupedCountText(omitted.keys, 'more key')} and ${groupedCountText(omitted.grants, 'more grant')}.`}</p>
    )}
    <Namesakes names={namesakes} hrefOf={(other) => hrefOf('key', other)} />
  </>
)

/** One HSM key or KMS key, which may be deleted, with its attributes, dependants and history. */
export const Key = ({ name, call, ask }: Readonly<{ name: string; call: Call; ask: Ask }>): JSX.Element => {
  const question = JSON.stringify([name, period.value, timeMoves.value.length])
  const { answer, state, ...reading } = useAnswer(
    question,
    async (until) => {
      const span = spanOf(period.peek())
      return E.isLeft(span) ? span : askInstance({ call, ask }, 'keyStory', { name, ...span.right }, until)
    },
    news.value,
  )
  return (
    <div class="key" aria-busy={reading.isReading}>
      <Head title={`Key ${answer ? keyTitleOf(answer.story) : name}`} command={auditKey(name, period.value)}>
        {answer && summaryOf(answer)}
      </Head>
      <div class="bar period">
        <PeriodFields />
        <ReadAgain {...reading} />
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
            {omitted.lines > 0 ? (
              <section>
                <h2>History</h2>
                <ActionList call={call} ask={ask} keyName={name} />
              </section>
            ) : (
              <KeyTimeline lines={story.lines} />
            )}
            <div class="split">
              {omitted.lines === 0 && <Lines history={story} />}
              <KeyCard history={story} omittedDependants={omitted.dependants} />
            </div>
          </>
        )}
      </Loaded>
    </div>
  )
}
