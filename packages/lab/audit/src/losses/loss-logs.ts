import * as E from 'fp-ts/lib/Either.js'
import { type ControlClient, withControl } from '@hsmlab/adapter-node/local'
import type { AsyncResult, Loss, Problem } from '@hsmlab/operator-api'
import { HASHES } from '../hashes.ts'
import type { Logs } from '../logs/log-source.ts'
import { runningLogs } from '../logs/running-logs.ts'
import { verifyBackups } from '../open/verify-backups.ts'
import { completedFrom } from '../open/with-logs.ts'

export type Losses = Readonly<{ losses: ReadonlyArray<Loss> }>

/** A response must fit into one line of the socket protocol. */
const LOSSES_BYTES_MAX = 800_000

export const unchecked = ({ message }: Pick<Problem, 'message'>): Loss => ({ kind: 'unchecked', reason: message })

/** Keys and objects can be many, so they come last, and only they are cut off. */
const bounded = (all: ReadonlyArray<Loss>): Losses => {
  const rank = ({ kind }: Loss): number => Number(kind.startsWith('key') || kind === 'object')
  let bytes = 0
  const losses = all
    .toSorted((a, b) => rank(a) - rank(b))
    .filter((loss) => (bytes += Buffer.byteLength(JSON.stringify(loss))) <= LOSSES_BYTES_MAX)
  const count = all.length - losses.length
  return { losses: count === 0 ? losses : [...losses, { kind: 'more', count }] }
}

/** Runs a forecast on the logs of a running instance. It makes no cut, which would wait for every paused service. */
export const forecast = (
  dataDirectory: string,
  lossesIn: (logs: Logs, control: ControlClient) => AsyncResult<ReadonlyArray<Loss>>,
): AsyncResult<Losses> =>
  withControl(dataDirectory, async (control) => {
    const logs = await runningLogs(control, HASHES, false)
    if (E.isLeft(logs)) return logs
    const found = await completedFrom(dataDirectory, logs.right)
    return E.map(bounded)(
      await lossesIn({ ...found, verifyBackups: () => verifyBackups(dataDirectory, found, control) }, control),
    )
  })
