import * as E from 'fp-ts/lib/Either.js'
import type { InstanceAddress } from '@hsmlab/adapter-node/local'
import type { AsyncResult } from '@hsmlab/operator-api'
import { HASHES } from '../hashes.ts'
import { runningControllerLog } from '../logs/read-running-log.ts'
import { withRunningOrStopped } from '../logs/running-or-stopped.ts'
import { clockOf, readTimeMoves, type TimeMove } from './moment.ts'
import { type RegionClock, regionClock } from './when.ts'

/** `aheadMicros` is missing if the clock was never moved. */
type InstanceClock = RegionClock & Readonly<{ aheadMicros?: number }>

/** How long to wait for the controller, which may be paused. */
const TIMEOUT_MILLIS = 2000
const SILENT = E.left({ code: 'ServiceAway', message: 'The controller does not answer.' })

const inTime = <A>(work: AsyncResult<A>): AsyncResult<A> =>
  new Promise((resolve, reject) => {
    const timer = setTimeout(() => resolve(SILENT), TIMEOUT_MILLIS)
    void work.then(resolve, reject).finally(() => clearTimeout(timer))
  })

/** Reads the Region's clock of a running or stopped instance. Fails if the controller's log cannot be read. */
export const instanceClock = async (instance: InstanceAddress): AsyncResult<InstanceClock> => {
  const moves = await withRunningOrStopped(
    instance,
    (control) => inTime(readTimeMoves([runningControllerLog(control, HASHES)], [])),
    async (dataDirectory) => {
      // Imported lazily, so that commands for a running instance do not load LevelDB.
      const { storedLogs } = await import('../logs/stored-logs.ts')
      const stored = await storedLogs(dataDirectory, HASHES)
      return E.isLeft(stored) ? stored : readTimeMoves(stored.right.sources, [])
    },
  )
  return E.map((all: ReadonlyArray<TimeMove>) => ({ ...regionClock(all), ...clockOf(all) }))(moves)
}
