import { basename } from 'node:path'
import * as E from 'fp-ts/lib/Either.js'
import { type ProductAddress, writeNamedFile } from '@hsmlab/adapter-node/local'
import {
  type AsyncResult,
  auditCsv,
  auditPage,
  auditPeriod,
  keyPage,
  keyHistory,
  lackTexts,
  type Period,
  type Progress,
  timeText,
} from '@hsmlab/inspect'
import { EXIT, type Outcome, commandResult } from '../outcome.ts'
import { exitOfHistory } from './key/audit-key.ts'
import { inChunks, keyHistoryCsv } from './key/history-text.ts'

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
  product: ProductAddress,
  name: string,
  options: ReportOptions,
  progress?: Progress,
): Promise<Outcome> => {
  const found = await keyHistory(product, name, options, progress)
  if (E.isLeft(found)) return found
  const history = found.right
  const page = options.out ?? `audit-key-${name.replaceAll(/[^\w-]+/g, '-').slice(-60)}.html`
  const csv = csvBeside(page)
  const written = await writeAll([
    [csv, keyHistoryCsv(history)],
    [page, [keyPage(history, name, Date.now() * 1000, basename(csv))]],
  ])
  if (E.isLeft(written)) return written
  const records = history.lines.length
  const refusals = history.lines.filter(({ kind }) => kind === 'refusal').length
  const text = [`Wrote ${page} and ${csv}: ${records} records, ${refusals} refusals`, ...lackTexts(history)].join('\n')
  const exit = exitOfHistory(history)
  return E.right(commandResult({ page, csv, records, refusals, sound: exit === EXIT.done }, text, exit))
}

/** Implements `hsmlab audit report`: writes an HTML page, and CSV files in the same folder. */
export const auditReport = async (
  product: ProductAddress,
  options: ReportOptions,
  progress?: Progress,
): Promise<Outcome> => {
  if (options.key !== undefined) return keyReport(product, options.key, options, progress)
  const period = await auditPeriod(product, options, progress)
  if (E.isLeft(period)) return period
  const { acts, logs, uses, fromMicros, toMicros } = period.right
  const page = options.out ?? `audit-${dayOf(fromMicros)}-to-${dayOf(toMicros - 1)}.html`
  const [csv, usesCsv] = [csvBeside(page), csvBeside(page, '-uses')]
  const facts = {
    madeAt: Date.now() * 1000,
    csvName: basename(csv),
    usesCsvName: basename(usesCsv),
    folder: period.right.folder,
  }
  const written = await writeAll([
    [csv, [auditCsv(period.right)]],
    [usesCsv, keyHistoryCsv(uses)],
    [page, [auditPage(period.right, facts)]],
  ])
  if (E.isLeft(written)) return written
  const refusals = acts.filter(({ record }) => record.responseCode !== 0).length
  const broken = logs.filter(({ findings }) => findings.length > 0).map(({ name }) => name)
  const text = [
    `Wrote ${page} and ${csv}: ${acts.length} records, ${refusals} refusals`,
    `Wrote ${usesCsv}: ${uses.lines.length} records of KMS and PKCS#11`,
    ...broken.map((hsmId) => `NOT INTACT: ${hsmId}. See: hsmlab audit verify`),
    ...lackTexts(uses),
  ].join('\n')
  const exit = broken.length === 0 ? exitOfHistory(uses) : EXIT.differs
  const json = {
    page,
    csv,
    usesCsv,
    records: acts.length,
    refusals,
    uses: uses.lines.length,
    sound: exit === EXIT.done,
  }
  return E.right(commandResult(json, text, exit))
}
