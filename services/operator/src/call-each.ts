import * as E from 'fp-ts/lib/Either.js'
import type { CallResult, LocalError } from '@hsmlab/operator-api'

export type EachResult<Target, A> = Readonly<{
  results: ReadonlyArray<A>
  failures: ReadonlyArray<Readonly<{ target: Target; error: LocalError }>>
}>

/** Calls all targets concurrently, and separates the results from the failures. */
export const callEach = async <Target, A>(
  targets: ReadonlyArray<Target>,
  call: (target: Target) => CallResult<A>,
): Promise<EachResult<Target, A>> => {
  const results: A[] = []
  const failures: Array<Readonly<{ target: Target; error: LocalError }>> = []
  for (const [target, result] of await Promise.all(targets.map(async (each) => [each, await call(each)] as const))) {
    if (E.isRight(result)) results.push(result.right)
    else failures.push({ target, error: result.left })
  }
  return { results, failures }
}

/** Returns the results of the targets that answer. Fails only if none answers. */
export const callAny = async <Target, A>(
  targets: ReadonlyArray<Target>,
  call: (target: Target) => CallResult<A>,
): CallResult<ReadonlyArray<A>> => {
  const { results, failures } = await callEach(targets, call)
  const [first] = failures
  return results.length === 0 && first !== undefined ? E.left(first.error) : E.right(results)
}
