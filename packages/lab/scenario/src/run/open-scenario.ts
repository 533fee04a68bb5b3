import { existsSync, statSync } from 'node:fs'
import { readdir } from 'node:fs/promises'
import { basename, join, resolve } from 'node:path'
import * as E from 'fp-ts/lib/Either.js'
import { findAbove, readNamedFile, withHome } from '@hsmlab/adapter-node/local'
import type { Problem } from '@hsmlab/operator-api'
import { problemText } from '@hsmlab/user-files'
import { firstSentence } from '../evaluate/format.ts'
import { lastingEffectsOf } from '../file/footprint.ts'
import { warningsAbout, readScenario } from '../file/read-scenario.ts'
import type { Scenario } from '../file/scenario.ts'
import { needsFresh } from '../file/uses.ts'

const SHIPPED = join(findAbove(import.meta.url, 'chaos/az-outage.yaml'), '..')
const ENDING = '.yaml'

/** `word`: the name or path as the user gave it. */
export type ScenarioFile = Readonly<{ word: string; file: string; source: string; scenario: Scenario }>

export const isShipped = (file: string): boolean => resolve(file, '..') === SHIPPED

/** Resolves a file path, or the name of a scenario that ships with hsmlab. */
const pathOf = (nameOrPath: string): string => {
  const own = withHome(nameOrPath)
  const shipped = join(SHIPPED, `${basename(nameOrPath, ENDING)}${ENDING}`)
  // A folder may have the name of a shipped scenario.
  const isFile = existsSync(own) && !statSync(own).isDirectory()
  return !isFile && existsSync(shipped) ? shipped : own
}

/** Reads and validates a scenario. Left: its errors, one per line. */
export const openScenario = async (nameOrPath: string): Promise<E.Either<Problem, ScenarioFile>> => {
  const file = pathOf(nameOrPath)
  if (!existsSync(file)) {
    return E.left({
      code: 'NoSuchScenario',
      message: `${nameOrPath} is neither a file nor a scenario of: hsmlab chaos scenarios${nameOrPath === 'incident' ? '. Did you mean incidents?' : ''}`,
    })
  }
  const source = await readNamedFile(file)
  if (E.isLeft(source)) return E.left({ code: 'ScenarioUnreadable', message: source.left })
  const scenario = readScenario(source.right, process.env)
  if (E.isRight(scenario)) return E.right({ word: nameOrPath, file, source: source.right, scenario: scenario.right })
  return E.left({ code: 'ScenarioInvalid', message: problemText(file, scenario.left) })
}

/** Formats the warnings about a scenario, one per line. `undefined`: there are no warnings. */
export const warningsText = async ({ file, source, scenario }: ScenarioFile): Promise<string | undefined> => {
  const { surroundings } = await import('./surroundings.ts')
  const warnings = warningsAbout(source, scenario, await surroundings())
  return warnings.length === 0 ? undefined : problemText(file, warnings)
}

export const TOPICS = [
  'Incidents',
  'Random faults',
  'Zones and HSMs',
  'Network',
  'Disks and clocks',
  'KMS key stores',
  'NATS',
] as const

/** A shipped scenario's topic is the service in its name. If the name has no service, the first fault decides. */
const topicOf = ({ name, incident, timeline = [] }: Scenario): (typeof TOPICS)[number] => {
  if (incident !== undefined) return 'Incidents'
  if (timeline.some(({ _tag }) => _tag === 'random')) return 'Random faults'
  if (/^(kms|rds)-/.test(name)) return 'KMS key stores'
  if (name.startsWith('nats-')) return 'NATS'
  const first = String(timeline.find((step) => step._tag === 'fault')?.fault['fault'])
  if (/^(cut|flap|latency|loss)$/.test(first)) return 'Network'
  return /^(disk-\w+|flip-bit|lose-storage|roll-back|torn-write|clock-skew)$/.test(first)
    ? 'Disks and clocks'
    : 'Zones and HSMs'
}

/** `duration` is in milliseconds. `isFresh`: the scenario needs a new instance. `lasting`: what it leaves on a permanent one. */
export type ShippedScenario = Readonly<{
  name: string
  file: string
  description: string
  duration: number
  requires: Scenario['requires']
  topic: (typeof TOPICS)[number]
  isFresh: boolean
  lasting: ReadonlyArray<string>
}>

/** Reads the scenarios that come with hsmlab, in the order of their names. */
export const openShippedScenarios = async (): Promise<E.Either<Problem, ReadonlyArray<ScenarioFile>>> => {
  const names = (await readdir(SHIPPED)).filter((name) => name.endsWith(ENDING)).toSorted()
  return E.sequenceArray(await Promise.all(names.map((name) => openScenario(join(SHIPPED, name)))))
}

const summaryOf = ({ file, scenario }: ScenarioFile): ShippedScenario => ({
  name: basename(file, ENDING),
  file,
  description: firstSentence(scenario.description ?? ''),
  duration: scenario.duration,
  requires: scenario.requires,
  topic: topicOf(scenario),
  isFresh: needsFresh(scenario) !== undefined,
  lasting: lastingEffectsOf(scenario),
})

/** Summarizes the scenarios that come with hsmlab. */
export const listShippedScenarios = async (): Promise<E.Either<Problem, ReadonlyArray<ShippedScenario>>> =>
  E.map((files: ReadonlyArray<ScenarioFile>) => files.map(summaryOf))(await openShippedScenarios())
