import { type Markup, multiline, NOTHING, html as xml } from '@hsmlab/html-report'
import { incidentLines, isHarmful } from './incident.ts'
import type { Report } from './report.ts'
import { aboutSubject, clientLines, failureLines, headline, historyLines, quoted } from './text.ts'

/** The report of a scenario, or the reason why it could not run. */
export type JunitRun = Readonly<{ file: string; report?: Report; problem?: Readonly<{ message: string }> }>

/** A test without `outcome` has passed. `details` follow the message of a test that has not. */
export type JunitCase = Readonly<{
  name: string
  outcome?: 'failure' | 'error' | 'skipped'
  message: string
  details?: string
}>

type Suite = Readonly<{ name: string; cases: ReadonlyArray<JunitCase>; millis: number; output: string }>

const NOT_RUN = 'the scenario runs'

/** A run that has not passed always has a failure or an error. */
const verdictCases = ({ verdict, unchecked = [], warning, incident }: Report): ReadonlyArray<JunitCase> => {
  if (verdict === 'interrupted') return [{ name: NOT_RUN, outcome: 'error', message: verdict }]
  if (incident?.outcome === 'not run') return [{ name: NOT_RUN, outcome: 'error', message: incident.found }]
  if (verdict === 'inconclusive')
    return [{ name: 'the run is conclusive', outcome: 'error', message: `inconclusive: ${unchecked.join('; ')}` }]
  return warning === undefined ? [] : [{ name: 'the run has no warning', outcome: 'skipped', message: warning }]
}

const casesOf = (report: Report): ReadonlyArray<JunitCase> => {
  const { assertions, promises, events, hits, incident } = aboutSubject(report)
  const unexpected = events.filter(({ isUnexpected }) => isUnexpected === true).map(({ text }) => text)
  const checked = (name: string, holds: boolean, message: string): JunitCase => ({
    name,
    message,
    ...(!holds && { outcome: 'failure' }),
  })
  return [
    ...verdictCases(report),
    ...assertions.map(({ text, holds, isUnchecked, found }): JunitCase => ({
      ...checked(text, holds, found),
      ...(isUnchecked && { outcome: 'error' }),
    })),
    ...(hits === undefined
      ? []
      : [
          {
            name: 'a fault hits a call of the program',
            message: hits.text,
            ...(hits.calls === 0 && { outcome: 'skipped' as const }),
          },
        ]),
    ...(incident !== undefined && isHarmful(incident)
      ? [checked('the incident does no harm', false, incidentLines(incident).join(' '))]
      : []),
    checked('every step has the expected result', unexpected.length === 0, unexpected.join('; ')),
    ...promises.map(({ id, text, verdict: each, found }): JunitCase => ({
      ...checked(`${id}: ${text}`, each !== 'broken', found),
      ...(each === 'not checked' && { outcome: 'skipped' }),
    })),
  ]
}

const suiteOfRun = ({ file, report, problem }: JunitRun): Suite => {
  if (report === undefined)
    return {
      name: file,
      cases: [{ name: NOT_RUN, outcome: 'error', message: problem?.message ?? '' }],
      millis: 0,
      output: '',
    }
  const details = [...report.events.flatMap(({ output }) => quoted(output)), ...failureLines(report)].join('\n')
  const cases = casesOf(report).map((each) => (each.outcome === 'failure' ? { ...each, details } : each))
  const output = [headline(report), ...report.clients.flatMap(clientLines), ...historyLines(report)].join('\n')
  return { name: report.scenario.name, cases, millis: report.loadMillis, output }
}

const caseMarkup = (suite: string, { name, outcome, message, details }: JunitCase): Markup => {
  const text = details === undefined ? message : `${message}\n${details}`
  const inner =
    outcome === undefined
      ? NOTHING
      : xml`<${outcome} message="${message.replaceAll(/\s*\n\s*/g, ' ')}">${multiline(text)}</${outcome}>`
  return xml`    <testcase classname="${suite}" name="${name}">${inner}</testcase>\n`
}

const suiteMarkup = ({ name, cases, millis, output }: Suite): Markup => {
  const count = (wanted: JunitCase['outcome']): number => cases.filter(({ outcome }) => outcome === wanted).length
  const counts = xml`tests="${cases.length}" failures="${count('failure')}" errors="${count('error')}" skipped="${count('skipped')}"`
  return xml`  <testsuite name="${name}" ${counts} time="${millis / 1000}">
${cases.map((one) => caseMarkup(name, one))}    <system-out>${multiline(output)}</system-out>
  </testsuite>\n`
}

/** Characters that XML 1.0 does not allow (§2.2). */
const NO_XML = /[^\t\n\r\u0020-\ud7ff\ue000-\ufffd\u{10000}-\u{10ffff}]/gu

export const junitDocument = (suites: ReadonlyArray<Suite>): string =>
  xml`<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="hsmlab">
${suites.map(suiteMarkup)}</testsuites>
`.markup.replaceAll(NO_XML, '\ufffd')

/** The runs in JUnit's XML, for CI: a suite for each scenario, and a test for each assertion and promise. */
export const junitXml = (runs: ReadonlyArray<JunitRun>): string => junitDocument(runs.map(suiteOfRun))
