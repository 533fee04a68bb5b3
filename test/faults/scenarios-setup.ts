import { readFile, writeFile } from 'node:fs/promises'
import type { ExecutionContext } from 'ava'
import type { Report } from '@hsmlab/scenario'
import type { Home } from '../support/instance.ts'
import type { CommandResult } from '../support/run.ts'

/** Runs a scenario, and reads both of its reports. */
export const runScenario = async (
  t: ExecutionContext,
  home: Home,
  source: string,
  ...args: ReadonlyArray<string>
): Promise<CommandResult & Readonly<{ report: Report; page: string }>> => {
  await writeFile(home.file('scenario.yaml'), source)
  const paths = ['--html', home.file('report.html'), '--json-report', home.file('report.json')]
  const result = await home.hsmlab('chaos', 'run', home.file('scenario.yaml'), ...paths, ...args)
  t.log(result.text)
  const report = JSON.parse(await readFile(home.file('report.json'), 'utf8')) as Report
  return { ...result, report, page: await readFile(home.file('report.html'), 'utf8') }
}

export const promiseOf = ({ promises }: Report, id: string): string | undefined =>
  promises.find((promise) => promise.id === id)?.verdict
