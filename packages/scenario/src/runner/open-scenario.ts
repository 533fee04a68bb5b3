import { existsSync } from 'node:fs'
import { readdir } from 'node:fs/promises'
import { basename, join } from 'node:path'
import * as E from 'fp-ts/lib/Either.js'
import { findAbove, readNamedFile, withHome } from '@hsmlab/adapter-node/local'
import type { Problem } from '@hsmlab/protocol/local'
import { problemText } from '@hsmlab/user-files'
import { doubtsAbout, readScenario } from '../file/read-scenario.ts'
import type { Scenario } from '../file/scenario.ts'
import { needsFresh } from '../file/uses.ts'

const SHIPPED = join(findAbove(import.meta.url, 'chaos/az-outage.yaml'), '..')
const ENDING = '.yaml'

export type ScenarioFile = Readonly<{ file: string; source: string; scenario: Scenario }>

/** The path of a scenario file, or of the scenario with that name that comes with hsmlab. */
const pathOf = (word: string): string => {
  if (existsSync(withHome(word))) return withHome(word)
  const shipped = join(SHIPPED, `${basename(word, ENDING)}${ENDING}`)
  return existsSync(shipped) ? shipped : word
}

/** Reads and validates a scenario. Left: its mistakes, line by line. */
export const openScenario = async (word: string): Promise<E.Either<Problem, ScenarioFile>> => {
  const file = pathOf(word)
  if (!existsSync(file)) {
    return E.left({
      code: 'NoSuchScenario',
      message: `${word} is neither a file nor a scenario of: hsmlab chaos scenarios`,
    })
  }
  const source = await readNamedFile(file)
  if (E.isLeft(source)) return E.left({ code: 'ScenarioUnreadable', message: source.left })
  const scenario = readScenario(source.right)
  if (E.isRight(scenario)) return E.right({ file, source: source.right, scenario: scenario.right })
  return E.left({ code: 'ScenarioInvalid', message: problemText(file, scenario.left) })
}

/** The mistakes with which a scenario would run and not test what was meant, line by line. `undefined`: it has none. */
export const warningsText = async ({ file, source, scenario }: ScenarioFile): Promise<string | undefined> => {
  const { surroundings } = await import('./surroundings.ts')
  const doubts = doubtsAbout(source, scenario, await surroundings())
  return doubts.length === 0 ? undefined : problemText(file, doubts)
}

const firstSentence = (text: string): string => text.split(/(?<=\.)\s/)[0]?.replaceAll(/\s+/g, ' ') ?? ''

export const TOPICS = ['Zones and HSMs', 'Network', 'Disks and clocks', 'KMS key stores', 'NATS'] as const

/** The name of a shipped scenario tells its service. Among the others the first fault decides. */
const topicOf = ({ name, timeline = [] }: Scenario): (typeof TOPICS)[number] => {
  if (/^(kms|rds)-/.test(name)) return 'KMS key stores'
  if (name.startsWith('nats-')) return 'NATS'
  const first = String(timeline.find((step) => step._tag === 'fault')?.fault['fault'])
  if (/^(cut|flap|latency|loss)$/.test(first)) return 'Network'
  return /^(disk-\w+|flip-bit|lose-storage|roll-back|torn-write|clock-skew)$/.test(first)
    ? 'Disks and clocks'
    : 'Zones and HSMs'
}

/** `duration` is in milliseconds. `isFresh`: the scenario needs a new instance. */
export type ShippedScenario = Readonly<{
  name: string
  file: string
  description: string
  duration: number
  requires: Scenario['requires']
  topic: (typeof TOPICS)[number]
  isFresh: boolean
}>

/** The scenarios that come with hsmlab, by name. */
export const listShippedScenarios = async (): Promise<E.Either<Problem, ReadonlyArray<ShippedScenario>>> => {
  const names = (await readdir(SHIPPED)).filter((name) => name.endsWith(ENDING)).toSorted()
  const opened = await Promise.all(names.map((name) => openScenario(join(SHIPPED, name))))
  const scenarios: ShippedScenario[] = []
  for (const one of opened) {
    if (E.isLeft(one)) return one
    const { file, scenario } = one.right
    const { description = '', duration, requires } = scenario
    const [name, topic] = [basename(file, ENDING), topicOf(scenario)]
    scenarios.push({
      name,
      file,
      description: firstSentence(description),
      duration,
      requires,
      topic,
      isFresh: needsFresh(scenario) !== undefined,
    })
  }
  return E.right(scenarios)
}
