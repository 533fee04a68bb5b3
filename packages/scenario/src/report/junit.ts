import { type Markup, multiline, NOTHING, html as xml } from '@hsmlab/html-report'
import { incidentLines, isHarmful } from './incident.ts'
import type { Report } from './report.ts'
import { aboutSubject, failureLines, historyLines, quoted } from './text.ts'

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

const casesOf = ({ report, problem }: JunitRun, isHitRequired: boolean): ReadonlyArray<JunitCase> => {
  if (report === undefined) return [{ name: 'the scenario runs', outcome: 'error', message: problem?.message ?? '' }]
  const { verdict, warning, assertions, promises, events, hits, incident } = aboutSubject(report)
  const unexpected = events.filter(({ isUnexpected }) => isUnexpected === true).map(({ text }) => text)
  const checked = (name: string, holds: boolean, message: string): JunitCase => ({
    name,
    message,
    ...(!holds && { outcome: 'failure' }),
  })
  return [
    ...(verdict === 'interrupted' ? [{ name: 'the scenario runs', outcome: 'error', message: verdict } as const] : []),
    ...(warning === undefined || hits?.calls === 0
      ? []
      : [{ name: 'the run has no warning', outcome: 'skipped', message: warning } as const]),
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
            ...(hits.calls === 0 && { outcome: isHitRequired ? ('error' as const) : ('skipped' as const) }),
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

const suiteOfRun = (run: JunitRun, isHitRequired: boolean): Suite => {
  const { file, report } = run
  if (report === undefined) return { name: file, cases: casesOf(run, isHitRequired), millis: 0, output: '' }
  const details = [...report.events.flatMap(({ output }) => quoted(output)), ...failureLines(report)].join('\n')
  const cases = casesOf(run, isHitRequired).map((each) => (each.outcome === 'failure' ? { ...each, details } : each))
  return { name: report.scenario.name, cases, millis: report.loadMillis, output: historyLines(report).join('\n') }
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
export const junitXml = (runs: ReadonlyArray<JunitRun>, isHitRequired = false): string =>
  junitDocument(runs.map((run) => suiteOfRun(run, isHitRequired)))
