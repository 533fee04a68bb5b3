import * as E from 'fp-ts/lib/Either.js'
import type { Clock, Leniency, Strictness } from '@hsmlab/ports'
import type { AwsError } from './aws-error.ts'
import type { Service } from './service.ts'

/** Beyond this number, all token buckets are reset to full. */
const BUCKETS_MAX = 10_000

/** Counts a call under a name. Returns false if the name has exceeded its rate. */
export type RateLimit = (name: string, perSecond: number) => boolean

/** Token buckets with a capacity of one second of calls. */
const rateLimit = ({ monotonicMillis }: Pick<Clock, 'monotonicMillis'>): RateLimit => {
  const buckets = new Map<string, Readonly<{ tokens: number; atMillis: number }>>()
  return (name, perSecond) => {
    const atMillis = monotonicMillis()
    const before = buckets.get(name) ?? { tokens: perSecond, atMillis }
    const tokens = Math.min(perSecond, before.tokens + ((atMillis - before.atMillis) * perSecond) / 1000)
    if (tokens < 1) return false
    if (buckets.size > BUCKETS_MAX) buckets.clear()
    buckets.set(name, { tokens: tokens - 1, atMillis })
    return true
  }
}

/** A rate limit that refuses calls only in strict mode. */
export const strictRateLimit = (
  clock: Pick<Clock, 'monotonicMillis'>,
  strictness: Strictness,
  leniency: Leniency,
): RateLimit => {
  const admits = rateLimit(clock)
  return (name, perSecond) => !strictness.isChecked() || admits(name, perSecond) || !strictness.refuses(leniency)
}

/**
 * Returns `throttled` if an account calls an operation too often in a Region. `rates` has the calls per second for each operation. Calls by
 * other services are not counted.
 */
export const withRates = (
  service: Service,
  admits: RateLimit,
  rates: Readonly<Record<string, number>>,
  throttled: AwsError,
): Service => {
  const rows = Object.entries(service.rows).map(([name, row]) => {
    const rate = rates[name]
    if (rate === undefined) return [name, row] as const
    const run: typeof row.run = (input, call) => {
      const { account, region } = call.caller.accountRegion
      const isAdmitted = call.via !== undefined || admits(`${account} ${region} ${name}`, rate)
      return isAdmitted ? row.run(input, call) : E.left(throttled)
    }
    return [name, { ...row, run }] as const
  })
  return { ...service, rows: Object.fromEntries(rows) }
}
