import { useSignal } from '@preact/signals'
import type { JSX } from 'preact'
import {
  type Finding,
  type FindingGroup,
  findingGroups,
  type FindingsReport,
  type Remediation,
} from '@hsmlab/audit/replay'
import { groupedCountText } from '@hsmlab/base'
import { hasWords, searchWords } from '@hsmlab/operator-api'
import { listFindings, fixCommand, prove } from '../commands.ts'
import type { Call } from '../operator/http-calls.ts'
import { Command } from '../components/command.tsx'
import { Head } from '../components/head.tsx'
import { KeyLink, WithKeyLinks } from '../components/key-link.tsx'
import { pastRegionMicros } from '../region-time.ts'
import { useAnswer } from '../use-answer.ts'
import { ClusterCell, clusterHeads, ClusterLine, NarrowCluster } from '../components/cluster-name.tsx'
import { ReadAgain } from '../components/read-again.tsx'
import { filter } from '../route.ts'
import { isInSelectedCluster } from '../selected-cluster.ts'
import { dateAndClock } from '../time-text.ts'
import { ListFrame } from './list-frame.tsx'

const HEADS = [{ text: 'Severity' }, { text: 'Finding' }, { text: 'About', isOptional: true }]
const SEVERITIES = ['high', 'medium', 'low'] as const
const TONES = { high: 'bad', medium: 'mid', low: 'low' } as const

type Row = Readonly<{ id: string; group: FindingGroup }>

const textOf = ({ id, title, severity, subject, who }: Finding): string =>
  [id, title, severity, subject.name, subject.clusterId, who].join(' ').toLowerCase()

const namesOf = (group: FindingGroup): string =>
  `${group[0].subject.name}${group.length === 1 ? '' : ` and ${(group.length - 1).toLocaleString('en')} more`}`

/** One row for each rule and cluster. */
const rowsOf = (findings: ReadonlyArray<Finding>): ReadonlyArray<Row> =>
  findingGroups(findings).flatMap((ofRule) =>
    [...new Set(ofRule.map(({ subject }) => subject.clusterId))].flatMap((clusterId) =>
      findingGroups(ofRule.filter(({ subject }) => subject.clusterId === clusterId)).map((group) => ({
        id: `${group[0].severity} ${group[0].rule} ${clusterId}`,
        group,
      })),
    ),
  )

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

/** One finding of a rule, with a choice of the others. */
const GroupPane = ({ group }: Pick<Row, 'group'>): JSX.Element => {
  const chosenId = useSignal('')
  const chosen = group.find(({ id }) => id === chosenId.value) ?? group[0]
  return (
    <>
      {group.length > 1 && (
        <select
          aria-label="Subject"
          value={chosen.id}
          onChange={({ currentTarget }) => (chosenId.value = currentTarget.value)}
        >
          {group.map(({ id, subject }, i) => (
            <option key={id} value={id}>{`${i + 1} of ${group.length}: ${subject.name}`}</option>
          ))}
        </select>
      )}
      <Pane {...chosen} />
    </>
  )
}

const summaryOf = ({ findings, notes }: FindingsReport, listed: number, omitted: number): string =>
  [
    findings.length === 0
      ? 'Nothing unsafe was found.'
      : `${groupedCountText(findings.length + omitted, 'finding')}, from the whole history.`,
    ...(listed < findings.length ? [`The list has the ${listed.toLocaleString('en')} of this cluster.`] : []),
    ...(omitted > 0 ? [`The command also has the ${omitted.toLocaleString('en')} least severe.`] : []),
    ...notes,
  ].join(' ')

/** The security findings by rule, each with its evidence and the command that fixes it. */
export const Findings = ({ call }: Readonly<{ call: Call }>): JSX.Element => {
  const atMicros = pastRegionMicros.value
  const { answer, state, ...reading } = useAnswer(String(atMicros), (until) =>
    call('findings', atMicros === undefined ? {} : { atMicros: Math.round(atMicros) }, undefined, until),
  )
  const report = answer?.report as FindingsReport | undefined
  const rows = report?.findings.filter(({ subject }) => isInSelectedCluster(subject)) ?? []
  const chosenId = useSignal('')
  const [words, severity] = [searchWords(filter('search')), SEVERITIES.find((each) => each === filter('kind'))]
  const found = rows.filter((each) => (severity ?? each.severity) === each.severity && hasWords(textOf(each), words))
  const items = rowsOf(found)
  return (
    <>
      <Head title="Findings" command={listFindings(atMicros)}>
        {report && summaryOf(report, rows.length, answer?.omitted.findings ?? 0)}
      </Head>
      {report?.broken.map(({ log, message }) => (
        <p key={log} class="notice lines">{`Findings may be missing. ${message}`}</p>
      ))}
      <ListFrame
        slice={{ items, from: 0, total: items.length }}
        chosen={items.find(({ id }) => id === chosenId.value) ?? items[0]}
        choose={(id) => (chosenId.value = id)}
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
            count: rows.filter((each) => each.severity === value).length,
          })),
        ]}
        besideSearch={<ReadAgain {...reading} />}
        cells={({ group, group: [{ severity, title, subject, discarded }] }, choose) => (
          <>
            <td>
              <span class={`dot ${TONES[severity]}`}>{severity}</span>
            </td>
            <td class="wide deed">
              <button type="button" class="plain cut title" onClick={choose} title={title}>
                {title}
              </button>
              <small class="narrow f cut">{namesOf(group)}</small>
              {subject.kind !== 'cluster' && <NarrowCluster clusterId={subject.clusterId} />}
            </td>
            <td class="opt answer cut">
              {group.length === 1 ? <About subject={subject} discarded={discarded} /> : namesOf(group)}
            </td>
            <ClusterCell clusterId={subject.clusterId} />
          </>
        )}
        pane={({ id, group }) => <GroupPane key={id} group={group} />}
      />
    </>
  )
}
