import type { ScenarioFile } from './open-scenario.ts'
import type { ScenarioOptions } from './run-opened.ts'

/** One run of the scenario `file`. `opened` has the name under which the run is reported. */
export type ClientRun = Readonly<{
  file: ScenarioFile
  opened: ScenarioFile
  options: ScenarioOptions
  client?: string
}>

/** A fault may hit only one call, so each client of the user's program gets its own run of every scenario. */
export const runsOf = (files: ReadonlyArray<ScenarioFile>, options: ScenarioOptions): ReadonlyArray<ClientRun> =>
  files.flatMap((file): ReadonlyArray<ClientRun> => {
    const { recipe } = options
    if (recipe?.clients === undefined) return [{ file, opened: file, options }]
    return recipe.clients.map(({ name, subject }) => ({
      file,
      client: name,
      opened: { ...file, scenario: { ...file.scenario, name: `${file.scenario.name}-${name}` } },
      options: { ...options, recipe: { ...recipe, subject } },
    }))
  })
