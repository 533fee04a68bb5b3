import * as E from 'fp-ts/lib/Either.js'
import { withHosts } from '@hsmlab/instance'
import type { AsyncResult } from '@hsmlab/operator-api'
import { quotaArguments } from './fresh-instance.ts'
import type { RunIo, ScenarioOptions } from './run-opened.ts'
import { withComposition } from './with-composition.ts'

/**
 * Runs the setup of the user's program once, and calls `use` with options that start every instance from the resulting state. With
 * `docker`, the options lead to the composition instead.
 */
export const withSetup = async <A>(
  options: ScenarioOptions,
  io: RunIo,
  signal: AbortSignal,
  use: (options: ScenarioOptions) => AsyncResult<A>,
): AsyncResult<A> => {
  const { recipe, docker, hsms = recipe?.setup.hsms } = options
  if (docker !== undefined)
    return withComposition(docker, recipe, io, signal, (onComposition) => use({ ...options, hsms, onComposition }))
  const { options: upArguments = [], ...state } = recipe?.setup ?? {}
  if (recipe === undefined || recipe.steps.length + Object.keys(state).length === 0) return use(options)
  const instance = await io.parseUpArguments([...quotaArguments(recipe), ...upArguments], true)
  if (E.isLeft(instance)) return instance
  return withHosts(async (open) => {
    const host = open()
    const prepared = await io.search.prepare(host, instance.right, recipe, signal)
    if (E.isLeft(prepared)) return prepared
    await host.stop()
    return use({ ...options, startingState: prepared.right })
  })
}
