import { appendFileSync } from 'node:fs'
import type { ExecutionContext } from 'ava'

/** Logs a finding of a long test, and records it for the summary that `npm run test:long` prints. */
export const finding = (t: ExecutionContext, what: string): void => {
  t.log(what)
  const file = process.env['HSMLAB_FINDINGS']
  if (file !== undefined) appendFileSync(file, `${what}\n`)
}
