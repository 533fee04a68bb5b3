import { join } from 'node:path'
import { median, type ReportSpeed } from './figures.ts'
import type { LoadGenerator } from './load.ts'
import { byMakers } from './measure-many-keys.ts'
import { HSMLAB, startInstance } from './targets.ts'
import { nodeMillis } from './time-commands.ts'

/** Creates `keys` keys, and times `audit report` and `replay` in turns on the stopped instance. Throws a `BenchFailure` if one fails. */
export const measureReport = async (
  load: LoadGenerator,
  folder: string,
  keys: number,
  rounds: number,
): Promise<ReportSpeed> => {
  const data = join(folder, 'data')
  const instance = await startInstance(data)
  try {
    await byMakers(keys, (share) => load.fill(instance, share))
  } finally {
    await instance.stop()
  }
  const [reports, replays]: [number[], number[]] = [[], []]
  for (let round = 0; round < rounds; round += 1) {
    replays.push(await nodeMillis(HSMLAB, 'replay', '--data', data))
    reports.push(await nodeMillis(HSMLAB, 'audit', 'report', '--data', data, '--out', join(folder, 'report.html')))
  }
  return { keys, reportMillis: median(reports), replayMillis: median(replays) }
}
