import type { JSX } from 'preact'
import { useEffect } from 'preact/hooks'
import { handleText } from '@hsmlab/domain'
import type { RecordedCall } from '@hsmlab/operator-api'
import { CALLS } from '../commands.ts'
import type { Call } from '../operator/http-calls.ts'
import { labelOf } from '../history/key-labels.ts'
import { Head } from '../components/head.tsx'
import { KeyLink, WithKeyLinks } from '../components/key-link.tsx'
import { microsText, titleOf, Waterfall } from '../components/waterfall.tsx'
import { programCalls, watchProgramCalls } from '../program-calls.ts'
import { subject } from '../route.ts'
import { isLive, viewedMicros } from '../time.ts'
import { nameOf } from '../texts.ts'
import { Loaded } from '../components/loaded.tsx'
import { valueOf } from '../loadable.ts'
import { regionClock } from '../region-time.ts'
import { CallList } from './call-list.tsx'

/** A row key that stays stable when a newer call of the same kind replaces this call. */
const keyOf = ({ kind, name, mechanism = '', code = '', id }: RecordedCall): string =>
  [kind, name, mechanism, code, kind === 'asked-again' ? id : ''].filter((part) => part !== '').join('-')

const kindText = ({ kind, code = '' }: RecordedCall): string => {
  if (kind === 'usual') return 'The usual call'
  return kind === 'refused' ? `Refused: ${code}` : 'Another HSM was asked'
}

/** The key, the user and the program of a call, as far as the client proxy knows them. */
const About = ({ call }: Readonly<{ call: RecordedCall }>): JSX.Element => {
  const { mechanism, keyHandle, username, program } = call
  const label = keyHandle === undefined ? '' : labelOf(keyHandle)
  return (
    <span class="f">
      {mechanism}
      {keyHandle !== undefined && (
        <>
          {' with '}
          <KeyLink name={handleText(keyHandle)}>{nameOf(label, keyHandle)}</KeyLink>
        </>
      )}
      {username !== undefined && ` by ${username}`}
      {program !== undefined && ` (${program})`}
    </span>
  )
}

const Steps = ({ steps }: RecordedCall): JSX.Element => (
  <table class="steps">
    <thead>
      <tr>
        <th scope="col">Step</th>
        <th scope="col" class="opt">
          Where
        </th>
        <th scope="col" class="figure">
          µs
        </th>
        <th scope="col">What happens</th>
      </tr>
    </thead>
    <tbody>
      {steps.map(({ place, text, fromMicros, toMicros, failure }, i) => (
        <tr key={fromMicros}>
          <td class="f">{i + 1}</td>
          <td class="opt">{titleOf(place)}</td>
          <td class="figure">{microsText(toMicros - fromMicros)}</td>
          <td>
            {text} {failure !== undefined && <span class="no">{failure}</span>}
          </td>
        </tr>
      ))}
    </tbody>
  </table>
)

const One = ({ call }: Readonly<{ call: RecordedCall }>): JSX.Element => (
  <section aria-label={call.name}>
    <div class="card pane">
      <div>
        <h2>
          {call.name} <About call={call} />
        </h2>
        <p class={call.kind === 'refused' ? 'bad' : 'f'}>
          <WithKeyLinks text={call.summary} />
        </p>
      </div>
      <Waterfall steps={call.steps} micros={call.micros} />
    </div>
    <Steps {...call} />
  </section>
)

const noneText = (count: number): string => {
  if (count === 0) return 'No program has used a key since hsmlab started.'
  return 'hsmlab keeps only the last calls of each kind, and all of them were made after this moment.'
}

const MILLIS_FROM_MICROS = 10_000

const durationText = (micros: number): string =>
  micros < MILLIS_FROM_MICROS ? `${microsText(micros)} µs` : `${Math.round(micros / 1000).toLocaleString('en')} ms`

const leadText = (calls: ReadonlyArray<RecordedCall>): string => {
  const usual = calls.find(({ kind }) => kind === 'usual')
  if (usual === undefined) return 'No call has reached an HSM yet. These were refused.'
  return `The usual ${usual.name} takes ${durationText(usual.micros)} from the program into an HSM and back.`
}

/** The list of calls, and then samples step by step, with the time spent on the round trip to an HSM. */
export const Calls = ({ call }: Readonly<{ call: Call }>): JSX.Element => {
  useEffect(() => watchProgramCalls(call), [])
  const all = valueOf(programCalls.value)
  const calls = (all ?? []).filter(({ atMicros }) => isLive.value || atMicros <= viewedMicros.value)
  const chosen = calls.find((each) => keyOf(each) === subject.value) ?? calls[0]
  return (
    <>
      <Head title="HSM calls" command={CALLS}>
        Every call of your programs while this view is open, newest first.
      </Head>
      <CallList call={call} />
      <h2>Where calls spend their time</h2>
      <p class="f steps-lead">{all && (chosen === undefined ? noneText(all.length) : leadText(calls))}</p>
      <Loaded state={programCalls.value} name="the calls">
        {() =>
          chosen && (
            <div class="calls">
              <div class="picks" role="group" aria-label="Calls">
                {calls.map((each) => (
                  <button
                    key={keyOf(each)}
                    type="button"
                    aria-pressed={each === chosen}
                    onClick={() => (subject.value = keyOf(each))}
                  >
                    <span class="row">
                      <b class="m">{each.name}</b>
                      <b>{durationText(each.micros)}</b>
                    </span>
                    <span class="row">
                      <small class="cut">{kindText(each)}</small>
                      <small>{regionClock(each.atMicros)}</small>
                    </span>
                  </button>
                ))}
              </div>
              <One call={chosen} />
            </div>
          )
        }
      </Loaded>
    </>
  )
}
