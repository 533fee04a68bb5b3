import type { AnsweredCall } from '@hsmlab/aws-front'
import { type AwsProgram, isFailure } from '@hsmlab/operator-api'
import type { Clock } from '@hsmlab/ports'

/** Counts the requests of each program and caller. A row ends after five minutes without a call. */
export interface AwsPrograms {
  readonly count: (call: AnsweredCall) => void
  readonly rows: () => ReadonlyArray<AwsProgram>
}

const RECENT_MILLIS = 5 * 60_000
/** Further callers share one row. Each session of a role is a caller. */
const ROWS_MAX = 32
const OTHERS = 'other programs'

export const awsPrograms = ({ monotonicMillis }: Pick<Clock, 'monotonicMillis'>): AwsPrograms => {
  const all = new Map<string, Readonly<{ row: AwsProgram; atMillis: number }>>()
  const expire = (): void => {
    const since = monotonicMillis() - RECENT_MILLIS
    for (const [key, { atMillis }] of all) if (atMillis < since) all.delete(key)
  }
  return {
    count: ({ program, caller, call, code }) => {
      const own = `${program} ${caller}`
      if (!all.has(own)) expire()
      const key = all.has(own) || all.size < ROWS_MAX ? own : OTHERS
      const row: AwsProgram = all.get(key)?.row ?? {
        ...(key === own ? { name: program, ...(caller && { caller }) } : { name: key }),
        calls: 0,
        failed: 0,
      }
      all.set(key, { row, atMillis: monotonicMillis() })
      row.calls += 1
      if (code === undefined || !isFailure({ call, code })) return
      row.failed += 1
      row.lastFailure = { call, code }
    },
    rows: () => {
      expire()
      return [...all.values()].map(({ row }) => ({ ...row }))
    },
  }
}
