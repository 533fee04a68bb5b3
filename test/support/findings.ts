import type { ExecutionContext } from 'ava'

/** Logs a finding of a long test. The runner repeats it in its summary. */
export const finding = (t: ExecutionContext, what: string): void => t.log(`finding: ${what}`)
