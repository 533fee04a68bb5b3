import { countText } from '@hsmlab/base'
import { seconds } from '@hsmlab/html-report'
import { isFailure, programName } from '@hsmlab/operator-api'
import { rulesOffText } from '@hsmlab/ports'
import { type CheckedLimit, PER_OPERATION } from '../rules/limits.ts'
import type { ProfileFigures, Profile } from '../rules/profile.ts'
import { sumOf } from '../rules/usage.ts'

/** The first row has the heads. The first column has names, and the others have figures. */
export type Table = Readonly<{ title: string; rows: ReadonlyArray<ReadonlyArray<string>> }>

const figure = (value: number): string =>
  value.toLocaleString('en', value < 1 ? { maximumSignificantDigits: 2 } : { maximumFractionDigits: 2 })
const millis = (micros: number): string =>
  (micros / 1000).toLocaleString('en', { minimumFractionDigits: 2, maximumFractionDigits: 2 })

/** `count` includes the errors that are no failures. */
const failuresText = (call: string, count: number, errors: Readonly<Record<string, number>>): string => {
  const codes = Object.keys(errors).filter((code) => isFailure({ call, code }))
  const failed = Object.entries(errors).reduce(
    (left, [code, each]) => (codes.includes(code) ? left : left - each),
    count,
  )
  return failed === 0 ? '0' : `${figure(failed)} (${codes.join(', ')})`
}

const callRows = ({ calls }: ProfileFigures): Table['rows'] => [
  ['Call', 'Count', 'Total ms', 'Mean ms', 'Max ms', 'Failed'],
  ...calls.map(({ name, count, micros, microsMax, failed, errors }) => [
    name,
    figure(count),
    ...[micros, micros / count, microsMax].map(millis),
    failuresText(name, failed, errors),
  ]),
]

const programRows = ({ programs }: ProfileFigures): Table['rows'] => [
  ['Program', 'Operations', 'Searches', 'Logins', 'Sessions', 'Sessions left', 'Session keys left'],
  ...programs.map((usage) => [
    programName(usage),
    figure(usage.operations),
    ...PER_OPERATION.map(
      (kind) => figure(usage[kind]) + (usage.operations === 0 ? '' : ` (${figure(usage[kind] / usage.operations)})`),
    ),
    figure(usage.heldSessions.left),
    figure(usage.heldSessionKeys.left),
  ]),
]

const quotaRows = ({ quotas }: ProfileFigures): Table['rows'] => [
  ['Quota', 'Busiest second', 'Allowed by default'],
  ...quotas.map(({ name, peak, perSecond }) => [name, figure(peak), figure(perSecond)]),
]

/** The tables that have rows, for the terminal and the page. */
export const profileTables = (profile: ProfileFigures): ReadonlyArray<Table> =>
  [
    { title: 'Calls, with their time in hsmlab', rows: callRows(profile) },
    { title: 'PKCS#11 programs, in total and (per operation)', rows: programRows(profile) },
    { title: 'KMS request quotas', rows: quotaRows(profile) },
  ].filter(({ rows }) => rows.length > 1)

const verdictLine = (profile: Profile): string => {
  if (profile.verdict === 'not-recorded') return `There is no profile, so nothing was checked. ${profile.reason}`
  if (profile.verdict === 'no-calls')
    return 'The command made no PKCS#11, JCE or AWS call, so none was checked. It must load the module in HSMLAB_PKCS11_MODULE, or call the endpoint in AWS_ENDPOINT_URL.'
  const { warnings, calls, micros } = profile
  const count = sumOf(calls, (each) => each.count)
  return `${warnings.length === 0 ? 'No warnings' : countText(warnings.length, 'warning')} about ${figure(count)} call${count === 1 ? '' : 's'} in ${seconds(micros / 1000)}.`
}

const limitLine = ({ name, max, value, outcome }: CheckedLimit): string =>
  value === undefined
    ? `--max ${name}=${max} was not checked, because the profile has no data for it.`
    : `--max ${name}=${max} ${outcome === 'held' ? 'holds' : 'is exceeded'}: the value is ${figure(value)}.`

/** The verdict, with what limits it, and the outcome of each `--max`. */
export const summaryLines = (profile: Profile): ReadonlyArray<string> => [
  verdictLine(profile),
  ...(profile.exitCode === 0
    ? []
    : [`The command ended with exit code ${profile.exitCode}, so it may not have made all its calls.`]),
  ...[rulesOffText(profile.rulesOff) ?? []].flat(),
  ...profile.limits.map(limitLine),
]
