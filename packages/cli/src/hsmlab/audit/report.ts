import { basename } from 'node:path'
import * as E from 'fp-ts/lib/Either.js'
import { type InstanceAddress, writeNamedFile } from '@hsmlab/adapter-node/local'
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
import { countText } from '@hsmlab/event-sourcing'
import type { AsyncResult } from '@hsmlab/protocol/local'
import { EXIT, type Outcome, commandResult } from '../outcome.ts'
import { inChunks } from './history-text.ts'
import { exitOfHistory } from './history.ts'

export type ReportOptions = Period & Readonly<{ out?: string; key?: string }>

const dayOf = (micros: number): string => timeText(micros).slice(0, 10)

const csvBeside = (page: string, suffix = ''): string => `${page.replace(/\.html?$/i, '')}${suffix}.csv`

const writeAll = async (files: ReadonlyArray<readonly [string, Iterable<string>]>): AsyncResult<void> => {
  for (const [path, texts] of files) {
    const written = await writeNamedFile(path, inChunks(texts))
    if (E.isLeft(written)) return E.left({ code: 'ReportUnwritten', message: written.left })
  }
  return E.right(undefined)
}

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
  const page = options.out ?? `audit-key-${name.replaceAll(/[^\w-]+/g, '-').slice(-60)}.html`
  const csv = csvBeside(page)
  const written = await writeAll([
    [csv, actionsCsv(lines, dependants)],
    [page, [keyPage(history, name, basename(csv), evidence.right)]],
  ])
  if (E.isLeft(written)) return written
  const records = lines.length
  const refusals = countOf(history.lines, 'refusal')
  const text = [
    `Wrote ${page} and ${csv}: ${countText(records, 'record')}, ${countText(refusals, 'refusal')}`,
    ...clockNotes(history),
    ...resetNotes(history),
    ...lackTexts(history),
    ...(isWhole ? [] : evidence.right.lines),
  ].join('\n')
  const exit = isWhole ? exitOfHistory(history) : EXIT.differs
  return E.right(
    commandResult(
      { page, csv, records, refusals, sound: exit === EXIT.done, resets: history.resets, gaps: history.gaps },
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
  if (options.key !== undefined) return keyReport(instance, options.key, options, progress)
  const period = await auditPeriod(instance, options, progress)
  if (E.isLeft(period)) return period
  const { records, logs, verified, activity, summary, fromMicros, toMicros } = period.right
  const page = options.out ?? `audit-${dayOf(fromMicros)}-to-${dayOf(toMicros - 1)}.html`
  const [csv, usesCsv, allCsv] = [csvBeside(page), csvBeside(page, '-uses'), csvBeside(page, '-actions')]
  const { actions } = activity
  const uses = usesAmong(activity)
  const written = await writeAll([
    [csv, auditCsv(period.right)],
    [usesCsv, actionsCsv(uses)],
    [allCsv, actionsCsv(actions, [], activity.namesOf)],
    [page, [auditPage(period.right, { records: basename(csv), uses: basename(usesCsv), actions: basename(allCsv) })]],
  ])
  if (E.isLeft(written)) return written
  const refusals = countOf(actions, 'refusal')
  const counts = (['change', 'use', 'refusal'] as const).map((kind) => countText(countOf(summary.actions, kind), kind))
  const ofSessionKeys = countOf(summary.actions, 'session')
  if (ofSessionKeys > 0) counts.push(`${countText(ofSessionKeys, 'action')} on session keys`)
  const broken = logs.filter(({ findings }) => findings.length > 0).map(({ name }) => name)
  const contradicted = contradictions(logs)
  const gaps = [...activity.gaps, ...unobservedIn(period.right)]
  const text = [
    `Wrote ${page}: ${counts.join(', ')}`,
    `Wrote ${allCsv}: ${countText(actions.length, 'line')}`,
    `Wrote ${csv}: ${countText(records.length, 'record')} of the HSMs`,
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
    records: records.length,
    refusals,
    uses: uses.length,
    actions: actions.length,
    sound: exit === EXIT.done,
    resets: activity.resets,
    gaps,
  }
  return E.right(commandResult(json, text, exit))
}
