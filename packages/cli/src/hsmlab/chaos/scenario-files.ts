import * as E from 'fp-ts/lib/Either.js'
import type { Problem } from '@hsmlab/operator-api'
import { warningsText, listShippedScenarios, openScenario, TOPICS } from '@hsmlab/scenario'
import { EXIT, type Outcome, commandResult } from '../outcome.ts'
import { textTable } from '../table.ts'

const checkScenario = async (nameOrPath: string): Promise<Readonly<{ file: string; problem: Problem | undefined }>> => {
  const opened = await openScenario(nameOrPath)
  if (E.isLeft(opened)) return { file: nameOrPath, problem: opened.left }
  const message = await warningsText(opened.right)
  return { file: opened.right.file, problem: message === undefined ? undefined : { code: 'ScenarioInvalid', message } }
}

/** `chaos check`: validates scenario files. */
export const checkScenarios = async (args: ReadonlyArray<string>): Promise<Outcome> => {
  const checked = await Promise.all(args.map(checkScenario))
  const text = checked.map(({ file, problem }) => problem?.message ?? `${file}: can be run`).join('\n')
  const isWrong = checked.some(({ problem }) => problem !== undefined)
  return E.right(commandResult({ scenarios: checked }, text, isWrong ? EXIT.usage : EXIT.done))
}

/** `chaos scenarios`: lists the scenarios that ship with hsmlab. The text output groups them by topic. */
export const shippedScenarios = async (): Promise<Outcome> => {
  const listed = await listShippedScenarios()
  if (E.isLeft(listed)) return listed
  const scenarios = listed.right
  const rows = scenarios.map(({ name, duration, description, requires }) => [
    name,
    `${Math.round(duration / 1000)} s`,
    `${description}${requires === undefined ? '' : ` (needs ${requires})`}`,
  ])
  const lines = textTable(rows, '  ').split('\n')
  const topics = scenarios.map(({ topic }) => topic)
  const groups = TOPICS.map((topic) => [topic, ...lines.filter((_, i) => topics[i] === topic)].join('\n'))
  return E.right(commandResult({ scenarios }, `${groups.join('\n\n')}\n\nRun one with: hsmlab chaos run NAME --fresh`))
}
