import type { ChildProcess } from 'node:child_process'
import { randomUUID } from 'node:crypto'
import { createReadStream } from 'node:fs'
import { mkdir } from 'node:fs/promises'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import * as E from 'fp-ts/lib/Either.js'
import * as t from 'io-ts'
import { systemClock } from '@hsmlab/adapter-node'
import { readOptionalRecord, tryFile, writeWholeFile } from '@hsmlab/adapter-node/local'
import { parseJson } from '@hsmlab/base'
import { LocalError, RunFootprint, SCENARIO_METHODS, ScenarioRun } from '@hsmlab/operator-api'
import { SCENARIO_RUN_FOLDER } from '../data-folder/own-files.ts'
import { leftoversIn } from './scenario-leftovers.ts'
import { type RunListener, type RunProcess, type ScenarioRuns, scenarioRuns } from './scenario-runs.ts'
import { outputOf, startHsmlab } from './start-hsmlab.ts'

const Reported = t.type({ runs: t.tuple([t.type({ json: t.string })]) })
const Refused = t.union([t.type({ error: LocalError }), t.type({ runs: t.tuple([t.type({ problem: LocalError })]) })])

/** Resolves to the JSON that a command has printed, and to how its process ended. */
const resultOf = async (child: ChildProcess): Promise<Readonly<{ json: unknown; end: string }>> => {
  const ended = new Promise<string>((resolve) => {
    child.on('error', ({ message }) => resolve(`has failed (${message})`))
    child.once('exit', (code, signal) => resolve(`ended with ${signal ?? `exit code ${code}`}`))
  })
  const [output, end] = await Promise.all([outputOf(child).catch(() => ''), ended])
  return { json: parseJson(output), end }
}

const follow = (child: ChildProcess, { onLine, onBegin }: RunListener): RunProcess => {
  if (child.stderr !== null) createInterface({ input: child.stderr }).on('line', onLine)
  child.on('message', (message) => void (RunFootprint.is(message) && onBegin(message)))
  return {
    ended: resultOf(child).then(({ json, end }) => {
      if (Reported.is(json)) return E.right(undefined)
      if (Refused.is(json)) return E.left('error' in json ? json.error : json.runs[0].problem)
      return E.left({ code: 'Interrupted', message: `The process of the scenario ${end}.` })
    }),
    stop: () => void child.send('stop', () => undefined),
    // A temporary instance and its NATS servers end with their parent. The pipes close first, because those processes may share them.
    kill: () => {
      child.kill('SIGKILL')
      child.stdout?.destroy()
      child.stderr?.destroy()
    },
  }
}

const asProblem = E.mapLeft((message: string) => ({ code: 'ScenarioFileFailed', message }))

/**
 * Runs scenarios against the instance of a data folder, each in its own process. A fresh instance gets the same home Region. The files
 * of the last run are not part of a saved state or a checkpoint.
 */
export const scenarioRunner = (root: string, region: string): ScenarioRuns => {
  const folder = join(root, SCENARIO_RUN_FOLDER)
  const recordPath = join(folder, 'run.json')
  const reportPath = (format: string): string => join(folder, `report.${format}`)
  const queries = new Set<ChildProcess>()
  const query = async (...args: ReadonlyArray<string>): Promise<unknown> => {
    const child = startHsmlab([...args, '--json'])
    child.stderr?.resume()
    queries.add(child)
    const { json } = await resultOf(child)
    queries.delete(child)
    return json
  }
  let listed: unknown
  const runs = scenarioRuns({
    clock: systemClock,
    newId: randomUUID,
    list: async () => {
      const decoded = SCENARIO_METHODS.scenarios.result.decode(listed ?? (await query('chaos', 'scenarios')))
      if (E.isLeft(decoded))
        return E.left({ code: 'NoScenarios', message: 'The scenarios of hsmlab cannot be listed.' })
      listed = decoded.right
      return decoded
    },
    launch: (name, isFresh, listener) => {
      const where = isFresh ? ['--fresh'] : ['--data', root]
      const reports = ['--json-report', reportPath('json'), '--html', reportPath('html')]
      const args = ['chaos', 'run', '--from-console', name, ...where, '--json', ...reports]
      return follow(startHsmlab(args, { HSMLAB_REGION: region }), listener)
    },
    load: () =>
      readOptionalRecord(recordPath, ScenarioRun, {
        code: 'ScenarioFileFailed',
        message: `${recordPath}, the record of the last run, cannot be read. The next run replaces it.`,
      }),
    store: async (run) =>
      asProblem(
        await tryFile(`Cannot write ${recordPath}`, async () => {
          // Without `recursive`, a data folder that was removed is not created again.
          await mkdir(folder).catch((cause: NodeJS.ErrnoException) => cause.code === 'EEXIST' || Promise.reject(cause))
          await writeWholeFile(recordPath, JSON.stringify(run))
        }),
      ),
    sendReport: async ({ format }, { emit }) =>
      asProblem(
        await tryFile(`Cannot read ${reportPath(format)}`, async () => {
          for await (const text of createReadStream(reportPath(format), 'utf8'))
            if (!(await emit({ text: text as string }))) break
          return {}
        }),
      ),
    findLeftovers: async (footprint) => leftoversIn(await query('replay', '--data', root), footprint),
  })
  return {
    ...runs,
    close: () => {
      for (const child of queries) child.kill('SIGKILL')
      return runs.close()
    },
  }
}
