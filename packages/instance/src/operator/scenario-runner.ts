import { once } from 'node:events'
import { mkdtempDisposable, readFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import * as E from 'fp-ts/lib/Either.js'
import * as t from 'io-ts'
import { parseJson } from '@hsmlab/base'
import type { ScenarioRunner } from '@hsmlab/operator'
import { outputOf, startHsmlab } from './start-hsmlab.ts'

const Listed = t.type({
  scenarios: t.readonlyArray(
    t.strict({
      name: t.string,
      description: t.string,
      topic: t.string,
      duration: t.number,
      isFresh: t.boolean,
      lasting: t.readonlyArray(t.string),
    }),
  ),
})
const Problem = t.strict({ code: t.string, message: t.string })
const Refused = t.union([t.type({ error: Problem }), t.type({ runs: t.tuple([t.type({ problem: Problem })]) })])

/** Runs scenarios against the instance of a data folder, each in its own process. A fresh instance gets the same home Region. */
export const scenarioRunner = (root: string, region: string): ScenarioRunner => ({
  list: async () => {
    const listed = Listed.decode(parseJson(await outputOf(startHsmlab(['chaos', 'scenarios', '--json']))))
    return E.isRight(listed)
      ? E.right(listed.right.scenarios)
      : E.left({ code: 'NoScenarios', message: 'The scenarios of hsmlab cannot be listed.' })
  },
  run: async (name, onLine, onGone) => {
    await using folder = await mkdtempDisposable(join(tmpdir(), 'hsmlab-scenario-'))
    const report = join(folder.path, 'report.json')
    const paths = ['--json-report', report, '--html', join(folder.path, 'report.html')]
    const child = startHsmlab(['chaos', 'run', '--from-console', name, '--data', root, '--json', ...paths], {
      HSMLAB_REGION: region,
    })
    // The scenario heals its faults before it exits.
    onGone(() => void child.send('stop', () => undefined))
    if (child.stderr !== null) createInterface({ input: child.stderr }).on('line', onLine)
    const [output] = await Promise.all([outputOf(child), once(child, 'exit')])
    const written = await readFile(report, 'utf8').catch(() => undefined)
    if (written !== undefined) return E.right(parseJson(written))
    const refused = Refused.decode(parseJson(output))
    if (E.isLeft(refused)) return E.left({ code: 'ScenarioNotRun', message: `The scenario ${name} could not run.` })
    return E.left('error' in refused.right ? refused.right.error : refused.right.runs[0].problem)
  },
})
