import { type Markup, NOTHING, html as xml } from '@hsmlab/inspect/html'
import type { Report } from './report.ts'
import { aboutSubject, failureLines, historyLines, quoted } from './text.ts'

/** The report of a scenario, or the reason why it could not run. */
export type JunitRun = Readonly<{ file: string; report?: Report; problem?: Readonly<{ message: string }> }>

type Case = Readonly<{ name: string; outcome?: 'failure' | 'error' | 'skipped'; message: string }>

const casesOf = ({ report, problem }: JunitRun): ReadonlyArray<Case> => {
  if (report === undefined) return [{ name: 'the scenario runs', outcome: 'error', message: problem?.message ?? '' }]
  const { verdict, assertions, promises, events, hits } = aboutSubject(report)
  const unexpected = events.filter(({ isUnexpected }) => isUnexpected === true).map(({ text }) => text)
  const checked = (name: string, holds: boolean, message: string): Case => ({
    name,
    message,
    ...(!holds && { outcome: 'failure' }),
  })
  return [
    ...(verdict === 'interrupted' ? [{ name: 'the scenario runs', outcome: 'error', message: verdict } as const] : []),
    ...assertions.map(({ text, holds, found }) => checked(text, holds, found)),
    ...(hits === undefined
      ? []
      : [
          {
            name: 'a fault hits a call of the program',
            message: hits.text,
            ...(hits.calls === 0 && { outcome: 'skipped' as const }),
          },
        ]),
    checked('every step has the expected result', unexpected.length === 0, unexpected.join('; ')),
    ...promises.map(({ id, text, verdict: each, found }): Case => ({
      ...checked(`${id}: ${text}`, each !== 'broken', found),
      ...(each === 'not checked' && { outcome: 'skipped' }),
    })),
  ]
}

const caseOf = (suite: string, { name, outcome, message }: Case, reasons: string): Markup => {
  const text = outcome === 'failure' ? `${message}\n${reasons}` : message
  const inner = outcome === undefined ? NOTHING : xml`<${outcome} message="${message}">${text}</${outcome}>`
  return xml`    <testcase classname="${suite}" name="${name}">${inner}</testcase>\n`
}

const suiteOf = (run: JunitRun): Markup => {
  const { file, report } = run
  const name = report?.scenario.name ?? file
  const cases = casesOf(run)
  const count = (wanted: Case['outcome']): number => cases.filter(({ outcome }) => outcome === wanted).length
  const reasons =
    report === undefined
      ? ''
      : [...report.events.flatMap(({ output }) => quoted(output)), ...failureLines(report)].join('\n')
  const counts = xml`tests="${cases.length}" failures="${count('failure')}" errors="${count('error')}" skipped="${count('skipped')}"`
  const history = report === undefined ? '' : historyLines(report).join('\n')
  return xml`  <testsuite name="${name}" ${counts} time="${(report?.loadMillis ?? 0) / 1000}">
${cases.map((one) => caseOf(name, one, reasons))}    <system-out>${history}</system-out>
  </testsuite>\n`
}

/** Characters that XML 1.0 does not allow (§2.2). */
const NO_XML = /[^\t\n\r\u0020-\ud7ff\ue000-\ufffd\u{10000}-\u{10ffff}]/gu

/** The runs in JUnit's XML, for CI: a suite for each scenario, and a test for each assertion and promise. */
export const junitXml = (runs: ReadonlyArray<JunitRun>): string =>
  xml`<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="hsmlab">
${runs.map(suiteOf)}</testsuites>
`.markup.replaceAll(NO_XML, '\ufffd')
