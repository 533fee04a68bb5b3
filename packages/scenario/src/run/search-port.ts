import type { Host, PrivateOptions } from '@hsmlab/instance'
import type { AsyncResult } from '@hsmlab/protocol/local'
import type { Recipe } from '../file/recipe.ts'
import type { RunningInstance } from '../ports/instance.ts'

/** The saved state that the setup of the user's program has left, and the variables that it has set. */
type SetupResult = Readonly<{ instance: PrivateOptions; variables: Readonly<Record<string, string>> }>

/** What a scenario needs from `@hsmlab/explore`. That package builds on this one, so the caller passes it in. */
export interface SearchPort {
  /** Implements the step `do: explore` for the instance in `dataDirectory`, which was started with `options`. */
  readonly exploreStepOn: (
    dataDirectory: string,
    options: PrivateOptions,
    warn: (text: string) => void,
  ) => NonNullable<RunningInstance['explore']>
  /** Starts an instance on `host`, runs the setup of the recipe, and saves the state. */
  readonly prepare: (
    host: Host,
    options: PrivateOptions,
    recipe: Recipe,
    signal: AbortSignal,
  ) => AsyncResult<SetupResult>
}
