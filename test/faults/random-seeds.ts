import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import type { ExecutionContext } from 'ava'
import { SEED } from '@hsmlab/ports/seed'
import type { Report } from '@hsmlab/scenario'
import type { CommandResult } from '../support/run.ts'

export const seeds = (count: number): ReadonlyArray<string> =>
  Array.from({ length: count }, (_, i) => String((SEED + i) % 2 ** 32))

/** Asserts that a random run has passed with evidence, and returns its report. */
export const passedRun = async (
  t: ExecutionContext,
  result: CommandResult,
  folder: string,
  name = 'random',
): Promise<Report> => {
  t.is(result.status, 0, result.text)
  const report = JSON.parse(await readFile(join(folder, `${name}.json`), 'utf8')) as Report
  t.log(`seed ${report.seed}: ${report.verdict}, ${report.faults.length} faults. ${report.warning ?? ''}`)
  t.true(report.faults.length > 0)
  for (const { id, verdict } of report.promises)
    if (['P1', 'P3', 'P4', 'P6'].includes(id)) t.is(verdict, 'held', `${id} with seed ${report.seed}`)
  return report
}
