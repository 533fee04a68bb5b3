import type { JSX } from 'preact'
import type { Finding, FindingsReport, Remediation } from '@hsmlab/audit/replay'
import { groupedCountText } from '@hsmlab/event-sourcing'
import { listFindings, fixCommand, prove } from '../commands.ts'
import type { Call } from '../operator/http-calls.ts'
import { Command } from '../components/command.tsx'
import { Head } from '../components/head.tsx'
import { KeyLink, WithKeyLinks } from '../components/key-link.tsx'
import { pastRegionMicros } from '../region-time.ts'
import { useAnswer } from '../use-answer.ts'
import { ClusterCell, clusterHeads, ClusterLine, NarrowCluster } from '../components/cluster-name.tsx'
import { isInSelectedCluster } from '../selected-cluster.ts'
import { dateAndClock } from '../time-text.ts'
import { type SearchableItem, SearchList } from './search-list.tsx'

const HEADS = [{ text: 'Severity' }, { text: 'Finding' }, { text: 'About', isOptional: true }]
const SEVERITIES = ['high', 'medium', 'low'] as const
const TONES = { high: 'bad', medium: 'mid', low: 'low' } as const

const rowOf = (finding: Finding): Finding & SearchableItem => {
  const { id, title, severity, subject, who } = finding
  return { ...finding, text: [id, title, severity, subject.name, subject.clusterId, who].join(' ').toLowerCase() }
}

const About = ({ subject: { key, name }, discarded }: Pick<Finding, 'subject' | 'discarded'>): JSX.Element =>
  key === undefined ? <>{discarded ? `${name} (before a reset)` : name}</> : <KeyLink name={key}>{name}</KeyLink>

const FixPane = ({ mend: fix }: Readonly<{ mend: Remediation }>): JSX.Element => {
  const command = fixCommand(fix)
  const variables = new Set(command.match(/\b(NEW_)?PASSWORD(?=:\?)/g))
  return (
    <section class="card pane" aria-label="How to fix it">
      <h2>How to fix it</h2>
      <p>
        <WithKeyLinks text={fix.text} />
      </p>
      {variables.size > 0 && <p class="f">{`Set ${[...variables].join(' and ')} in the shell first.`}</p>}
      {command !== '' && <Command text={command} />}
      {fix.typed !== undefined && (
        <>
          <p class="f">Then type at its prompt:</p>
          <pre tabIndex={0}>{fix.typed.join('\n')}</pre>
        </>
      )}
    </section>
  )
}

const Pane = ({ title, subject, message, who, evidence, mend: fix, discarded }: Finding): JSX.Element => (
  <>
    <section class="card pane" aria-label="Finding">
      <h2>
        {title}: <About subject={subject} discarded={discarded} />
      </h2>
      <ClusterLine clusterId={subject.clusterId} />
      <p>
        <WithKeyLinks text={message} />
      </p>
      <p>
        <span class="f">Who:</span> {who}
      </p>
      <ul class="entries">
        {evidence.map(({ text, atMicros, reference }, i) => (
          <li key={i}>
            {atMicros !== undefined && <span class="m f">{dateAndClock(atMicros)} </span>}
            <WithKeyLinks text={text} />
            {reference !== undefined && <Command text={prove(reference)} />}
          </li>
        ))}
      </ul>
    </section>
    <FixPane mend={fix} />
  </>
)

const summaryOf = ({ findings, notes }: FindingsReport, listed: number, omitted: number): string =>
  [
    findings.length === 0
      ? 'Nothing unsafe was found.'
      : `${groupedCountText(findings.length + omitted, 'finding')}, from the whole history.`,
    ...(listed < findings.length ? [`The list has the ${listed.toLocaleString('en')} of this cluster.`] : []),
    ...(omitted > 0 ? [`The command also has the ${omitted.toLocaleString('en')} least severe.`] : []),
    ...notes,
  ].join(' ')

/** The security findings, each with its evidence and the command that fixes it. */
export const Findings = ({ call }: Readonly<{ call: Call }>): JSX.Element => {
  const atMicros = pastRegionMicros.value
  const { answer, state, isReading, askAgain } = useAnswer(String(atMicros), (until) =>
    call('findings', atMicros === undefined ? {} : { atMicros: Math.round(atMicros) }, undefined, until),
  )
  const report = answer?.report as FindingsReport | undefined
  const rows = report?.findings.filter(({ subject }) => isInSelectedCluster(subject)).map(rowOf) ?? []
  return (
    <>
      <Head title="Findings" command={listFindings(atMicros)}>
        {report && summaryOf(report, rows.length, answer?.omitted.findings ?? 0)}
      </Head>
      {report?.broken.map(({ log, message }) => (
        <p key={log} class="notice">{`Findings may be missing. ${message}`}</p>
      ))}
      <SearchList
        items={rows}
        state={state}
        name="the findings"
        heads={[...HEADS, ...clusterHeads()]}
        hint="Rule, key or user"
        label="Findings"
        kinds={[
          { value: 'all', text: 'All', count: rows.length },
          ...SEVERITIES.map((value) => ({
            value,
            text: value,
            count: rows.filter(({ severity }) => severity === value).length,
          })),
        ]}
        isOf={({ severity }, kind) => severity === kind}
        besideSearch={
          <button type="button" onClick={askAgain} disabled={isReading}>
            Read again
          </button>
        }
        cells={({ severity, title, subject, discarded }, choose) => (
          <>
            <td>
              <span class={`dot ${TONES[severity]}`}>{severity}</span>
            </td>
            <td class="wide deed">
              <button type="button" class="plain cut title" onClick={choose} title={title}>
                {title}
              </button>
              <small class="narrow f cut">{subject.name}</small>
              {subject.kind !== 'cluster' && <NarrowCluster clusterId={subject.clusterId} />}
            </td>
            <td class="opt answer cut">
              <About subject={subject} discarded={discarded} />
            </td>
            <ClusterCell clusterId={subject.clusterId} />
          </>
        )}
        pane={(row) => <Pane {...row} />}
      />
    </>
  )
}
