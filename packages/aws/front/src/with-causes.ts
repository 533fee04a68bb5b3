import type { CauseOf } from '@hsmlab/event-sourcing'
import type { Service } from './service.ts'

/**
 * Builds a service whose events record the call that caused them. `make` must return the service on a log that adds `cause` to every event.
 * It runs for each call that may change state, so it must be fast and stateless.
 */
export const withCauses = (make: (cause: CauseOf | undefined) => Service): Service => {
  const plain = make(undefined)
  const rows = Object.entries(plain.rows).map(([name, row]) => {
    const run: typeof row.run = (input, call) =>
      (call.cause === undefined ? row : (make(call.cause).rows[name] ?? row)).run(input, call)
    return [name, { ...row, run }] as const
  })
  return { ...plain, rows: Object.fromEntries(rows) }
}
