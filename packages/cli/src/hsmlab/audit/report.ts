import { basename } from 'node:path'
import * as E from 'fp-ts/lib/Either.js'
import {
  checkOutputs,
  type InstanceAddress,
  limitHeapGrowth,
  type Output,
  writeOutput,
} from '@hsmlab/adapter-node/local'
import {
  actionsCsv,
  auditCsv,
  auditPage,
  auditPeriod,
  checkEvidence,
  clockNotes,
  contradictions,
  countOf,
  evidenceItems,
  holdersAmong,
  keyHistory,
  keyPage,
  lackTexts,
  type Period,
  type Progress,
  resetNotes,
  timeText,
  usesAmong,
  unobservedIn,
} from '@hsmlab/audit'
import { countText, isoTime } from '@hsmlab/base'
import type { AsyncResult } from '@hsmlab/operator-api'
import { EXIT, type Outcome, commandResult } from '../outcome.ts'
import { inChunks } from './history-text.ts'
import { exitOfHistory } from './history.ts'

export type ReportOptions = Period & Readonly<{ out?: string; key?: string }>

const DAY_MICROS = 86_400_000_000

/** A bound that the user has given within a day keeps its time, so that the reports of two periods have two names. */
const boundText = (micros: number, isEnd: boolean, isGiven: boolean): string =>
  isGiven && micros % DAY_MICROS !== 0
    ? isoTime(micros).replaceAll(/:|\.000/g, '')
    : timeText(isEnd ? micros - 1 : micros).slice(0, 10)

const csvBeside = (page: string, suffix = ''): string => `${page.replace(/\.html?$/i, '')}${suffix}.csv`

const keyOutputs = (page: string) =>
  [
    [csvBeside(page), 'actions-csv'],
    [page, 'key-page'],
  ] as const

const periodOutputs = (page: string) =>
  [
    [csvBeside(page), 'records-csv'],
    [csvBeside(page, '-uses'), 'actions-csv'],
    [csvBeside(page, '-actions'), 'actions-csv'],
    [csvBeside(page, '-holders'), 'actions-csv'],
    [page, 'audit-page'],
  ] as const

const unwritten = E.mapLeft((message: string) => ({ code: 'ReportUnwritten', message }))

/** `contents` are in the order of `outputs`. If one of the paths is refused, no file is written. */
const writeAll = async (
  outputs: ReadonlyArray<Output>,
  contents: ReadonlyArray<Iterable<string>>,
): AsyncResult<void> => {
  let result = await checkOutputs(outputs)
  for (const [index, output] of outputs.entries())
    if (E.isRight(result)) result = await writeOutput(output, inChunks(contents[index] ?? []))
  return unwritten(result)
}

const failureTexts = (count: number): ReadonlyArray<string> =>
  count === 0 ? [] : [`${countText(count, 'call')} that failed in an outage`]

const keyReport = async (
  instance: InstanceAddress,
  name: string,
  options: ReportOptions,
  progress?: Progress,
): Promise<Outcome> => {
  const found = await keyHistory(instance, name, { ...options, withUncounted: true }, progress)
  if (E.isLeft(found)) return found
  const history = found.right
  const { lines, dependants } = history.uncounted ?? history
  const evidence = await checkEvidence(instance, progress)
  if (E.isLeft(evidence)) return evidence
  const isWhole = evidence.right.state === 'intact'
  const { fromMicros, toMicros } = history
  const from = fromMicros === undefined ? '' : `-from-${boundText(fromMicros, false, true)}`
  const to = toMicros === undefined ? '' : `-to-${boundText(toMicros, true, true)}`
  const page = options.out ?? `audit-key-${name.replaceAll(/[^\w-]+/g, '-').slice(-60)}${from}${to}.html`
  const outputs = keyOutputs(page)
  const [[csv]] = outputs
  const written = await writeAll(outputs, [
    actionsCsv(lines, { dependants, access: history.access }),
    [keyPage(history, name, basename(csv), evidence.right)],
  ])
  if (E.isLeft(written)) return written
  const records = lines.length
  const [refusals, failures] = [countOf(history.lines, 'refusal'), countOf(history.lines, 'failure')]
  const text = [
    `Wrote ${page} and ${csv}: ${countText(records, 'record')}, ${[countText(refusals, 'refusal'), ...failureTexts(failures)].join(', ')}`,
    ...clockNotes(history),
    ...resetNotes(history),
    ...lackTexts(history),
    ...(isWhole ? [] : evidence.right.lines),
  ].join('\n')
  const exit = isWhole ? exitOfHistory(history) : EXIT.differs
  return E.right(
    commandResult(
      { page, csv, records, refusals, failures, sound: exit === EXIT.done, resets: history.resets, gaps: history.gaps },
      text,
      exit,
    ),
  )
}

/** Implements `hsmlab audit report`: writes an HTML page, and CSV files in the same folder. */
export const auditReport = async (
  instance: InstanceAddress,
  options: ReportOptions,
  progress?: Progress,
): Promise<Outcome> => {
  const named = options.out === undefined ? [] : (options.key === undefined ? periodOutputs : keyOutputs)(options.out)
  const replaceable = unwritten(await checkOutputs(named))
  if (E.isLeft(replaceable)) return replaceable
  if (options.key !== undefined) return keyReport(instance, options.key, options, progress)
  const period = await auditPeriod(instance, options, (log, records, total) => {
    limitHeapGrowth(records)
    progress?.(log, records, total)
  })
  if (E.isLeft(period)) return period
  const { ranges, logs, verified, activity, summary, fromMicros, toMicros } = period.right
  const records = ranges.values().reduce((sum, { count }) => sum + count, 0)
  const from = boundText(fromMicros, false, options.from !== undefined)
  const page = options.out ?? `audit-${from}-to-${boundText(toMicros, true, options.to !== undefined)}.html`
  const outputs = periodOutputs(page)
  const [[csv], [usesCsv], [allCsv], [holdersCsv]] = outputs
  const { actions } = activity
  const [uses, access] = [usesAmong(activity), holdersAmong(period.right)]
  const written = await writeAll(outputs, [
    auditCsv(period.right),
    actionsCsv(uses),
    actionsCsv(actions, {}, activity.namesOf),
    actionsCsv([], { access }),
    [
      auditPage(period.right, {
        records: basename(csv),
        uses: basename(usesCsv),
        actions: basename(allCsv),
        holders: basename(holdersCsv),
      }),
    ],
  ])
  if (E.isLeft(written)) return written
  const [refusals, failures] = [countOf(actions, 'refusal'), countOf(actions, 'failure')]
  const counts = (['change', 'use', 'refusal'] as const).map((kind) => countText(countOf(summary.actions, kind), kind))
  counts.push(...failureTexts(failures))
  const ofSessionKeys = countOf(summary.actions, 'session')
  if (ofSessionKeys > 0) counts.push(`${countText(ofSessionKeys, 'action')} on session keys`)
  const broken = logs.filter(({ findings }) => findings.length > 0).map(({ name }) => name)
  const contradicted = contradictions(logs)
  const gaps = [...activity.gaps, ...unobservedIn(period.right)]
  const text = [
    `Wrote ${page}: ${counts.join(', ')}`,
    `Wrote ${allCsv}: ${countText(actions.length, 'line')}`,
    `Wrote ${holdersCsv}: ${countText(access.holders.length, 'period')} of access`,
    `Wrote ${csv}: ${countText(records, 'record')} of the HSMs`,
    `Wrote ${usesCsv}: ${countText(uses.length, 'record')} of KMS and PKCS#11`,
    ...clockNotes(activity),
    ...resetNotes(activity),
    ...broken.map((hsmId) => `NOT INTACT: ${hsmId}. See: hsmlab audit verify`),
    ...evidenceItems(verified).flatMap((item) => (item.state === 'intact' ? [] : item.text)),
    ...(verified.sound || broken.length > 0 ? [] : ['See: hsmlab audit verify']),
    ...contradicted,
    ...lackTexts({ ...activity, gaps }),
  ].join('\n')
  const exit = contradicted.length === 0 && verified.sound ? exitOfHistory(activity) : EXIT.differs
  const json = {
    page,
    csv,
    usesCsv,
    actionsCsv: allCsv,
    holdersCsv,
    records,
    refusals,
    failures,
    uses: uses.length,
    actions: actions.length,
    sound: exit === EXIT.done,
    resets: activity.resets,
    gaps,
  }
  return E.right(commandResult(json, text, exit))
}
