import { cp, readFile } from 'node:fs/promises'
import { delimiter, join } from 'node:path'
import type { ExecutionContext } from 'ava'
import type { RanIncidents } from '@hsmlab/explore'
import type { Report } from '@hsmlab/scenario'
import { root } from '../support/repository.ts'
import { type PrivateHome, privateHome } from './private-home.ts'

/** A folder with a copy of an example, in which commands find hsmlab's programs. */
export const homeWith = async (t: ExecutionContext, example: string): Promise<PrivateHome> => {
  const PATH = [join(root, 'node_modules/.bin'), process.env['PATH'], '/usr/sbin'].join(delimiter)
  const home = await privateHome(t, { PATH })
  await cp(join(root, 'examples', example), home.folder, { recursive: true })
  return home
}

/** The number of lost requests depends on their timing, and the widths of the columns follow from it. */
export const withoutCounts = (text: string): string =>
  text.replaceAll(/lost \d+ requests?/g, 'lost requests').replaceAll(/ {2,}/g, '  ')

/** Runs `hsmlab chaos run incidents`. `table` is the printed table. */
export const runIncidents = async (home: PrivateHome, ...args: ReadonlyArray<string>) => {
  const result = await home.hsmlab('chaos', 'run', 'incidents', ...args)
  const read = (ending: string) => readFile(home.file(`hsmlab-reports/incidents.${ending}`), 'utf8').catch(() => '')
  const { incidents = [] } = JSON.parse((await read('json')) || '{}') as Partial<RanIncidents>
  return {
    ...result,
    table: /^Incident +Result[^]*?(?=\n\n)/m.exec(result.stdout.toString())?.[0] ?? 'no table',
    outcomes: Object.fromEntries(incidents.map(({ name, outcome }): [string, string] => [name, outcome])),
    page: await read('html'),
    junit: await read('xml'),
  }
}

/** Runs one incident. */
export const incidentOf = async (home: PrivateHome, name: string, ...args: ReadonlyArray<string>) => {
  const { text } = await home.hsmlab('chaos', 'run', name, '--json-report', 'one.json', ...args)
  const { incident } = JSON.parse(await readFile(home.file('one.json'), 'utf8')) as Report
  return { ...incident, text }
}
