import type { JSX } from 'preact'
import { useEffect, useRef } from 'preact/hooks'
import { rulesOffText } from '@hsmlab/ports'
import type { Report } from '@hsmlab/scenario'
import { scenarioCommand } from '../commands.ts'
import type { Call } from '../operator/http-calls.ts'
import { connection } from '../live.ts'
import { Head } from '../components/head.tsx'
import {
  isRunning,
  lastRun,
  listScenarios,
  type ScenarioRun,
  runScenario,
  scenarios,
  type Scenario,
} from '../scenario-run.ts'
import { span } from '../time-text.ts'
import { isLive } from '../time.ts'
import { Loaded } from '../components/loaded.tsx'
import { valueOf } from '../loadable.ts'
import { SmallCluster } from './small-cluster.tsx'

const TONES = {
  passed: '',
  failed: 'bad',
  inconclusive: 'mid',
  interrupted: 'mid',
  held: '',
  broken: 'bad',
  'not checked': 'mid',
} as const

const milliseconds = (millis: number | undefined): string => (millis === undefined ? '–' : `${Math.round(millis)} ms`)

/** The result of a scenario. It has the same content as the HTML report, in the console's layout. */
const Found = ({ report }: Readonly<{ report: Report }>): JSX.Element => (
  <>
    {[...(report.unchecked ?? []), report.warning ?? [], rulesOffText(report.rulesOff) ?? []].flat().map((line) => (
      <p key={line}>{line}</p>
    ))}
    <table>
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

const Result = ({ run }: Readonly<{ run: ScenarioRun }>): JSX.Element => {
  const { name, lines, report, problem } = run
  const box = useRef<HTMLElement>(null)
  // Scroll to the run, because its start button may be far down the list.
  useEffect(() => {
    box.current?.scrollIntoView({ block: 'nearest' })
  }, [name])
  return (
    <section class="card pane" aria-label={name} aria-live="polite" ref={box}>
      <div class="row">
        <h2>{name}</h2>
        {report === undefined ? (
          <span class="f">{problem === undefined ? 'running …' : 'not run'}</span>
        ) : (
          <span class={`dot ${TONES[report.verdict]}`}>{report.verdict}</span>
        )}
      </div>
      {problem !== undefined && <p class="bad lines">{problem}</p>}
      {report && <Found report={report} />}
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
              onClick={() => void runScenario(call, name)}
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
  const run = lastRun.value
  const isBusy = run !== undefined && isRunning(run)
  return (
    <>
      <Head
        title="Scenarios"
        command={scenarioCommand(run?.name, valueOf(scenarios.value)?.find(({ name }) => name === run?.name)?.isFresh)}
      >
        Programs sign while something breaks, and a report says what they saw. A scenario disturbs this instance, unless
        it has a cluster of its own. To use a temporary instance, run its command with --fresh.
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
          {run && <Result run={run} />}
          <SmallCluster call={call} />
        </div>
      </div>
    </>
  )
}
