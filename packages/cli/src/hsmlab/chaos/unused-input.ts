import { isOwnClient, isShipped, type Recipe, type ScenarioFile, type ScenarioOptions } from '@hsmlab/scenario'
import { type ProgramFlags, setupOptionsError } from './read-recipe.ts'

/** What `chaos run` was given. `files` are the valid scenarios, and `hasIncident` is also true for "incidents". */
export type RunInput = Readonly<{
  files: ReadonlyArray<ScenarioFile>
  hasIncident: boolean
  flags: ProgramFlags
  options: Pick<ScenarioOptions, 'recipe' | 'check' | 'configure' | 'html' | 'jsonReport'>
}>

const unusedOfFile = ({ word, scenario }: ScenarioFile, recipe: Recipe | undefined): string | undefined => {
  const names = (scenario.load ?? []).filter(isOwnClient).map(({ name }) => name)
  return recipe !== undefined && names.length > 1
    ? `Your program would replace the clients ${names.join(', ')} of ${word}. To test them, run that file without a command and without --scenario.`
    : setupOptionsError(word, scenario)
}

/** Explains which option or key of a scenario the run would not use. */
export const unusedInput = ({ files, hasIncident, flags, options }: RunInput): string | undefined => {
  const { recipe, html, jsonReport } = options
  const given = (['timeout', 'lease', 'watch'] as const).filter((name) => flags[name] !== undefined)
  if (recipe === undefined && given[0] !== undefined)
    return `--${given[0]} is for your program. Name it after --, or with --scenario.`
  const ofIncidents = given.find((name) => name !== 'timeout')
  if (ofIncidents !== undefined && !hasIncident) return `--${ofIncidents} is for incidents. Remove it.`
  if (recipe?.clients !== undefined && files.length > 0 && (html ?? jsonReport) !== undefined)
    return '--html and --json-report work with one client only. For several, use --report DIR'
  return files.map((file) => unusedOfFile(file, recipe)).find(Boolean)
}

/** Names what the command line replaces in the user's own scenario files. */
export const replacementNotices = ({ files, options }: RunInput): ReadonlyArray<string> =>
  files.flatMap(({ word, file, scenario: { load = [], program, check, setup } }) => {
    if (isShipped(file)) return []
    const { recipe } = options
    const given = recipe?.subject ?? options
    const replaced = [
      ...load
        .filter(({ kind }) => recipe !== undefined && kind !== 'write-rows')
        .map(({ name }) => `the client ${name}`),
      ...(program && recipe?.subject.request ? ['program'] : []),
      ...(check && given.check ? ['check'] : []),
      ...(setup?.configure && given.configure ? ['setup.configure'] : []),
    ]
    return replaced.length === 0 ? [] : [`${word}: the command line replaces ${replaced.join(', ')}.`]
  })
