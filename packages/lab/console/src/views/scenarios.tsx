import type { JSX } from 'preact'
import { useEffect, useRef } from 'preact/hooks'
import { countText } from '@hsmlab/base'
import type { Leftovers, RunFootprint, ScenarioRun } from '@hsmlab/operator-api'
import { rulesOffText } from '@hsmlab/ports'
import type { Report } from '@hsmlab/scenario'
import { fixCommand, scenarioCommand } from '../commands.ts'
import type { Call } from '../operator/http-calls.ts'
import { connection } from '../live.ts'
import { Command } from '../components/command.tsx'
import { Head } from '../components/head.tsx'
import {
  clickProblem,
  isActive,
  lastReport,
  lastRun,
  listScenarios,
  onClicked,
  saveReport,
  scenarios,
  type Scenario,
  watchRun,
} from '../scenario-run.ts'
import { span } from '../time-text.ts'
import { isLive } from '../time.ts'
import { Loaded } from '../components/loaded.tsx'
import { LOADING, valueOf } from '../loadable.ts'
import { SmallCluster } from './small-cluster.tsx'

const TONES = {
  passed: '',
  failed: 'bad',
  inconclusive: 'mid',
  interrupted: 'mid',
  held: '',
  broken: 'bad',
  'not checked': 'mid',
  'not run': 'bad',
} as const

const milliseconds = (millis: number | undefined): string => (millis === undefined ? '–' : `${Math.round(millis)} ms`)

/** The result of a scenario. It has the same content as the HTML report, in the console's layout. */
const Found = ({ report }: Readonly<{ report: Report }>): JSX.Element => (
  <>
    {[...(report.unchecked ?? []), report.warning ?? [], rulesOffText(report.rulesOff) ?? []].flat().map((line) => (
      <p key={line}>{line}</p>
    ))}
    <table class="scenario-clients">
      <thead>
        <tr>
          <th scope="col">Programs</th>
          <th scope="col">Calls</th>
          <th scope="col">Retried</th>
          <th scope="col">Failed</th>
          <th scope="col">Longest pause</th>
        </tr>
      </thead>
      <tbody>
        {report.clients.map(({ name, calls, retried, failed, longestPauseMillis }) => (
          <tr key={name}>
            <td>{name}</td>
            <td>{calls.toLocaleString('en')}</td>
            <td>{retried.toLocaleString('en')}</td>
            <td class={failed > 0 ? 'bad' : ''}>{failed.toLocaleString('en')}</td>
            <td>{milliseconds(longestPauseMillis)}</td>
          </tr>
        ))}
      </tbody>
    </table>
    <ul class="checks">
      {report.assertions.map(({ text, holds, found }) => (
        <li key={text}>
          <span class={`dot ${holds ? '' : 'bad'}`}>{text}</span>
          <br />
          <small class="f lines">{found}</small>
        </li>
      ))}
      {report.promises.map(({ id, text, verdict, found }) => (
        <li key={id}>
          <span class={`dot ${TONES[verdict]}`}>{text}</span>
          <br />
          <small class="f lines">{`${verdict}: ${found}`}</small>
        </li>
      ))}
    </ul>
  </>
)

/** The keys, users and other effects that a run has left on this instance. */
const Left = ({
  footprint,
  leftovers,
}: Readonly<{ footprint: RunFootprint; leftovers: Leftovers | undefined }>): JSX.Element => {
  const { keyCount, users, commands = [], problem } = leftovers ?? { users: footprint.users }
  const isOffline = connection.value !== 'live'
  const keys = `${keyCount === undefined ? 'keys' : countText(keyCount, 'key')} with labels that start with ${footprint.keyPrefix}`
  const left = [...(keyCount === 0 ? [] : [keys]), ...users.map((name) => `the user ${name}`)].join(', ')
  return (
    <>
      <p>
        {isOffline ? 'Its faults end with the instance. ' : 'Its faults have ended. '}
        {left === ''
          ? problem === undefined && 'None of its keys and users is left.'
          : `It ${leftovers ? 'has' : 'may have'} left ${left}.`}
        {footprint.effects.length > 0 && ` It may have caused ${footprint.effects.join(', ')}.`}
        {commands.length > 0 && ' To remove its keys and users:'}
      </p>
      {commands.length > 0 && <Command text={fixCommand({ text: '', commands })} />}
      {problem !== undefined && <p class="bad">{`It may have left more. ${problem}`}</p>}
    </>
  )
}

const Result = ({ run, call }: Readonly<{ run: ScenarioRun; call: Call }>): JSX.Element => {
  const { id, name, lines } = run
  const isOffline = connection.value !== 'live'
  const { state, problem } =
    isActive(run) && isOffline
      ? ({ state: 'interrupted', problem: 'The instance stopped answering during the run.' } as const)
      : run
  const report = lastReport.value?.id === id ? lastReport.value.report : LOADING
  const verdict = state === 'interrupted' || state === 'not run' ? state : valueOf(report)?.verdict
  const box = useRef<HTMLElement>(null)
  // Scroll to the run, because its start button may be far down the list.
  useEffect(() => {
    box.current?.scrollIntoView({ block: 'nearest' })
  }, [id])
  return (
    <section class="card pane scenario-run" aria-label={name} aria-live="polite" ref={box}>
      <div class="row">
        <h2>{name}</h2>
        {verdict === undefined ? (
          <span class="f">{`${state} …`}</span>
        ) : (
          <span class={`dot ${TONES[verdict]}`}>{verdict}</span>
        )}
      </div>
      <div class="bar">
        {state === 'running' && (
          <button type="button" onClick={() => void onClicked(call('stopScenario', { id }))}>
            Stop
          </button>
        )}
        {state === 'finished' &&
          (['html', 'json'] as const).map((format) => (
            <button
              key={format}
              type="button"
              disabled={isOffline}
              onClick={() => void onClicked(saveReport(call, run, format))}
            >
              {`Save report as ${format.toUpperCase()}`}
            </button>
          ))}
      </div>
      {problem !== undefined && <p class="bad lines">{problem}</p>}
      {verdict !== undefined && run.footprint !== undefined && !run.isFresh && (
        <Left footprint={run.footprint} leftovers={run.leftovers} />
      )}
      {state === 'finished' && (
        <Loaded state={report} name="the report">
          {(value) => <Found report={value} />}
        </Loaded>
      )}
      {lines.length > 0 && <pre tabIndex={0}>{lines.join('\n')}</pre>}
    </section>
  )
}

const Topic = ({
  topic,
  all,
  isBusy,
  call,
}: Readonly<{ topic: string | undefined; all: ReadonlyArray<Scenario>; isBusy: boolean; call: Call }>): JSX.Element => (
  <>
    <h2>{topic}</h2>
    <ul>
      {all
        .filter((each) => each.topic === topic)
        .map(({ name, description, duration, isFresh, lasting = [] }) => (
          <li key={name}>
            <div>
              <b>{name}</b>{' '}
              {duration !== undefined && (
                <small class="f">{`${span(duration * 1000)}${isFresh === true ? ', on a cluster of its own' : ''}`}</small>
              )}
              <br />
              <small class="f lines">{description}</small>
              {isFresh !== true && lasting.length > 0 && (
                <>
                  <br />
                  <small class="f">{`If it passes, it leaves ${lasting.join(', ')}.`}</small>
                </>
              )}
            </div>
            <button
              type="button"
              disabled={isBusy || !isLive.value}
              onClick={() => void onClicked(call('runScenario', { name }))}
              aria-label={`Run ${name}`}
            >
              Run
            </button>
          </li>
        ))}
    </ul>
  </>
)

/** Runs scenarios and shows their reports on how an application is affected by faults. */
export const Scenarios = ({ call }: Readonly<{ call: Call }>): JSX.Element => {
  useEffect(() => void listScenarios(call), [connection.value])
  useEffect(() => watchRun(call), [call])
  const run = valueOf(lastRun.value)?.run
  const isBusy = isActive(run) || connection.value !== 'live'
  return (
    <>
      <Head title="Scenarios" command={scenarioCommand(run?.name, run?.isFresh)}>
        Programs sign while something breaks, and a report says what they saw. A scenario disturbs this instance, unless
        it needs a cluster of its own.
      </Head>
      <div class="split">
        <div>
          <Loaded state={scenarios.value} name="the scenarios">
            {(all) => (
              <div class="card scenarios">
                {[...new Set(all.map(({ topic }) => topic))].map((topic) => (
                  <Topic key={topic} topic={topic} all={all} isBusy={isBusy} call={call} />
                ))}
              </div>
            )}
          </Loaded>
        </div>
        <div class="panes result">
          {clickProblem.value !== undefined && (
            <p class="notice" role="alert">
              {clickProblem.value}
            </p>
          )}
          <Loaded state={lastRun.value} name="the last run">
            {() => run && <Result run={run} call={call} />}
          </Loaded>
          <SmallCluster call={call} />
        </div>
      </div>
    </>
  )
}
