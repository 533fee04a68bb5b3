import { useSignal } from '@preact/signals'
import { useEffect } from 'preact/hooks'
import type { JSX } from 'preact'
import { handleText } from '@hsmlab/domain'
import { exerciseProblem, isOwnInstance, preparation, type Progress, type Step, type StepDone } from '@hsmlab/learn'
import type { ClusterLogins } from '@hsmlab/operator-api'
import { learn, learnElsewhere, ofStep, prepareExercise } from '../commands.ts'
import type { Call } from '../operator/http-calls.ts'
import type { Ask } from '../history/ask.ts'
import { progress, actionsInView, watchActions } from '../learning.ts'
import { status } from '../live.ts'
import { Command } from '../components/command.tsx'
import { Head } from '../components/head.tsx'
import { KeyLink } from '../components/key-link.tsx'
import { regionClock } from '../region-time.ts'
import { hrefOf, subject } from '../route.ts'
import { Responsibilities } from './responsibilities.tsx'
import { SmallCluster } from './small-cluster.tsx'

const RESPONSIBILITIES = 'responsibilities'

type State = 'done' | 'next' | 'later'
const STATES: Readonly<Record<State, string>> = { done: 'done', next: 'to do now', later: 'to do' }

const Tick = ({ state }: Readonly<{ state: State }>): JSX.Element => (
  <i class={`tick-off ${state}`} role="img" aria-label={STATES[state]} />
)

const stateOf = ({ exercise, done }: Progress, isShown: boolean): State => {
  if (done.length === exercise.steps.length) return 'done'
  return isShown ? 'next' : 'later'
}

const List = ({ selected }: Readonly<{ selected: string }>): JSX.Element => (
  <nav class="exercises" aria-label="Exercises">
    <h2>Exercises</h2>
    {progress.value.map((each) => {
      const { name, title, steps } = each.exercise
      return (
        <a key={name} href={hrefOf('learn', name)} {...(name === selected && { 'aria-current': 'true' })}>
          <Tick state={stateOf(each, name === selected)} />
          <span>{title}</span>
          <small class="f">{`${each.done.length}/${steps.length}`}</small>
        </a>
      )
    })}
    <h2>Background</h2>
    <a href={hrefOf('learn', RESPONSIBILITIES)} {...(selected === RESPONSIBILITIES && { 'aria-current': 'true' })}>
      Who is responsible for what
    </a>
  </nav>
)

/** The note of a completed step, with links to the keys that it mentions. */
const Note = ({ atMicros, note }: StepDone): JSX.Element => {
  const what = actionsInView.value.find((action) => action.atMicros === atMicros)?.what
  const key = what && ('handle' in what ? handleText(what.handle) : 'arn' in what ? what.arn : undefined)
  return <small class="f">{key === undefined ? note : <KeyLink name={key}>{note}</KeyLink>}</small>
}

const StepRow = ({ step, done, isNext }: Readonly<{ step: Step; done?: StepDone; isNext: boolean }>): JSX.Element => (
  <li class={done === undefined && !isNext ? 'later' : ''} {...(isNext && { 'aria-current': 'step' })}>
    <Tick state={done !== undefined ? 'done' : isNext ? 'next' : 'later'} />
    <div>
      <div class="row">
        <h2>{step.title}</h2>
        {done && <small class="f">{regionClock(done.atMicros)}</small>}
      </div>
      {done ? <Note {...done} /> : <p class="f">{step.text}</p>}
      {isNext && <Command text={ofStep(step, 'command')} />}
      {done && (
        // Another program may have done the step, and later commands need its variables.
        <details>
          <summary>Command</summary>
          <Command text={ofStep(step, 'command', 'look')} />
        </details>
      )}
      {isNext && step.look !== undefined && (
        <>
          <small class="f">Then look:</small>
          <Command text={ofStep(step, 'look')} />
        </>
      )}
    </div>
  </li>
)

const ExerciseView = ({ selected, call }: Readonly<{ selected: Progress; call: Call }>): JSX.Element => {
  const { exercise, done } = selected
  const dataDirectory = status.value?.dataDirectory ?? '.hsmlab'
  const logins = useSignal<ReadonlyArray<ClusterLogins> | undefined>(undefined)
  useEffect(() => {
    // Without an answer, as in the playground, the commands cannot be run either.
    void call('readyMadeLogins', {}).then(
      (result) => (logins.value = result._tag === 'Right' ? result.right.clusters : undefined),
    )
  }, [exercise.name, done.length])
  const isForHere = exercise.own === undefined || isOwnInstance(exercise, dataDirectory)
  const problem =
    isForHere && status.value && logins.value ? exerciseProblem(selected, status.value, logins.value) : undefined
  return (
    <>
      <Head title={exercise.title} command={learn(exercise)}>
        {exercise.about} <span role="status">{`${done.length} of ${exercise.steps.length} steps done.`}</span>
      </Head>
      <div class="learn">
        <List selected={exercise.name} />
        <div>
          <section class="own" aria-label="Before the first step">
            <p class="f lines">{problem ?? preparation(exercise, dataDirectory).text}</p>
            <Command
              text={problem === undefined ? prepareExercise(exercise, dataDirectory) : learnElsewhere(exercise)}
            />
          </section>
          <ol class="steps">
            {exercise.steps.map((step, i) => (
              <StepRow
                key={step.title}
                step={step}
                isNext={i === done.length && problem === undefined}
                {...(done[i] !== undefined && { done: done[i] })}
              />
            ))}
          </ol>
        </div>
        <SmallCluster call={call} />
      </div>
    </>
  )
}

/** Exercises whose steps are completed automatically, shown next to the running cluster. */
export const Learn = ({ call, ask }: Readonly<{ call: Call; ask: Ask }>): JSX.Element | undefined => {
  /** The open exercise if the URL names none. It stays open after its last step is completed. */
  const opened = useSignal('')
  const first = progress.value.find((each) => stateOf(each, false) !== 'done') ?? progress.value[0]
  const isKnown = actionsInView.value.length > 0
  useEffect(() => watchActions(ask), [ask])
  useEffect(() => {
    if (isKnown) opened.value ||= first?.exercise.name ?? ''
  }, [isKnown])
  if (subject.value === RESPONSIBILITIES) {
    return <Responsibilities call={call} ask={ask} list={<List selected={RESPONSIBILITIES} />} />
  }
  const named = (name: string): Progress | undefined => progress.value.find(({ exercise }) => exercise.name === name)
  const selected = named(subject.value) ?? named(opened.value) ?? first
  return selected && <ExerciseView selected={selected} call={call} />
}
