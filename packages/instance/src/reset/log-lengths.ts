import * as E from 'fp-ts/lib/Either.js'
import { systemClock } from '@hsmlab/adapter-node'
import { withControl } from '@hsmlab/adapter-node/local'
import { inTime } from '@hsmlab/ports'

/** The number of records in each log. */
export type LogLengths = ReadonlyMap<string, number>

/** A fault can hold the write of buffered records. */
const LENGTHS_MILLIS_MAX = 2000

/** `undefined`: the lengths are unknown. With `cut`, buffered records are written first. */
export const logLengths = async (root: string, cut: boolean): Promise<LogLengths | undefined> => {
  const listed = await inTime(
    systemClock,
    LENGTHS_MILLIS_MAX,
    withControl(root, ({ call }) => call('logs', { cut })),
  )
  return listed === undefined || E.isLeft(listed)
    ? undefined
    : new Map(listed.right.logs.map(({ log, length }) => [log, length]))
}
