import * as E from 'fp-ts/lib/Either.js'
import type { Problem } from '@hsmlab/operator-api'
import { type JunitCase, junitDocument } from '@hsmlab/scenario/engine'
import type { Report, ReportedFinding } from './report.ts'
import { coverageText, findingLines, reportText } from './text.ts'

const NAME = 'chaos explore'
const COMPLETES = 'chaos explore reaches a verdict'

const caseOf = (finding: ReportedFinding, outcome: 'failure' | 'skipped', prefix = ''): JunitCase => ({
  name: finding.id,
  outcome,
  message: prefix + finding.sentence,
  details: [...findingLines(finding), ...finding.output].join('\n'),
})

/** A test for each finding, and one for the search. Findings that are accepted or below `--fail-on` are skipped tests. */
export const exploreJunit = (found: E.Either<Problem, Report>): string => {
  if (E.isLeft(found)) {
    const cases = [{ name: COMPLETES, outcome: 'error', message: found.left.message } as const]
    return junitDocument([{ name: NAME, cases, millis: 0, output: '' }])
  }
  const { verdict, findings, accepted, failOn, millis, shard } = found.right
  const cases: ReadonlyArray<JunitCase> = [
    { name: COMPLETES, message: coverageText(found.right), ...(verdict === 'inconclusive' && { outcome: 'error' }) },
    ...findings.map((each) =>
      each.rank <= failOn ? caseOf(each, 'failure') : caseOf(each, 'skipped', 'Below --fail-on. '),
    ),
    ...found.right.possibleLosses.map((message): JunitCase => ({
      name: `possible data loss: ${message}`,
      outcome: 'skipped',
      message,
    })),
    ...accepted.map((each) => caseOf(each, 'skipped', 'Accepted. ')),
  ]
  const name = shard === undefined ? NAME : `${NAME} ${shard.index}/${shard.count}`
  return junitDocument([{ name, cases, millis, output: reportText(found.right) }])
}
