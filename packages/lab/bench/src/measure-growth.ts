import type { HistoryGrowth } from './figures.ts'
import type { LoadGenerator } from './load.ts'
import { runTool } from './run-tool.ts'
import { HSMLAB, startInstance } from './targets.ts'

const GROWTH = 10
const LISTED = 10

/** Times the short commands on a running instance, after `sessionKeys` session keys and after ten times as many. New keys end each history. */
export const measureGrowth = async (
  load: LoadGenerator,
  data: string,
  sessionKeys: number,
  rounds: number,
): Promise<HistoryGrowth> => {
  await using instance = await startInstance(data)
  const early = new Date().toISOString()
  const millisAfter = async (count: number): Promise<ReadonlyArray<readonly [command: string, millis: number]>> => {
    await load.churn(instance, count)
    const late = new Date().toISOString()
    await load.fill(instance, LISTED)
    const results: Array<readonly [string, number]> = []
    for (const command of [
      `events -n ${LISTED}`,
      `events --since ${late}`,
      `replay --at ${early}`,
      'backup list',
      'backup create',
    ]) {
      let fastest = Infinity
      for (let round = 0; round < rounds; round += 1) {
        const begun = performance.now()
        await runTool(process.execPath, [HSMLAB, ...command.split(' '), '--data', data])
        fastest = Math.min(fastest, performance.now() - begun)
      }
      results.push([command.split(' ', 2).join(' '), fastest])
    }
    return results
  }
  const [short, long] = [await millisAfter(sessionKeys), await millisAfter((GROWTH - 1) * sessionKeys)]
  const commands = short.map(([command, millis], index) => ({
    command,
    millis,
    largeMillis: long[index]?.[1] ?? NaN,
  }))
  return { sessionKeys, largeSessionKeys: GROWTH * sessionKeys, commands }
}
