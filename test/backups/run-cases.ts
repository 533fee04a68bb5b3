import type { ExecutionContext } from 'ava'
import type { Owner } from '../support/instance.ts'

/** A case returns its outcome, or throws. */
export type Case = readonly [title: string, run: (owner: Owner) => Promise<string>]

/** Stops everything that `run` has started as soon as it ends. */
export const withOwner = async <A>(run: (owner: Owner) => Promise<A>): Promise<A> => {
  const teardowns: Array<() => unknown> = []
  try {
    return await run({ teardown: (end) => void teardowns.push(end) })
  } finally {
    for (const end of teardowns.toReversed()) await end()
  }
}

/** Runs cases that are known only at run time, logs their outcomes, and reports all failures together. */
export const runCases = async (t: ExecutionContext, cases: ReadonlyArray<Case>): Promise<void> => {
  t.not(cases.length, 0)
  const failures: string[] = []
  for (const [title, run] of cases) {
    try {
      t.log(`${title}: ${await withOwner(run)}`)
    } catch (error) {
      t.log(`${title}: FAILED: ${String(error)}`)
      failures.push(title)
    }
  }
  t.deepEqual(failures, [])
}
