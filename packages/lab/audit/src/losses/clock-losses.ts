import * as E from 'fp-ts/lib/Either.js'
import { foldOf } from '@hsmlab/aws-kit'
import { allClusters, type Cluster, hsmsOf, isClone } from '@hsmlab/domain/cluster'
import type { AsyncResult, Loss } from '@hsmlab/operator-api'
import { serviceNamed } from '@hsmlab/region/services'
import { foldController } from '../backups/list-backups.ts'
import { endOf } from '../keys/backups.ts'
import { foldLog } from '../replay/fold.ts'
import { forecast, type Losses, unchecked } from './loss-logs.ts'

/** Only an ACTIVE HSM delivers the daily backup, which lets the newest backup expire. */
const withActiveHsms = (cluster: Cluster): Cluster =>
  hsmsOf(cluster).some(({ state }) => state === 'ACTIVE') ? cluster : { ...cluster, hsms: {} }

/** What a running instance has now, and would delete permanently if the Region's time moved forward by `millis`. */
export const clockLosses = (dataDirectory: string, millis: number): AsyncResult<Losses> =>
  forecast(dataDirectory, async (logs, { call }) => {
    const time = await call('clock', {})
    if (E.isLeft(time)) return time
    const [controller, settings] = [await foldController(logs), await call('backupSettings', {})]
    if (E.isLeft(controller)) return controller
    if (E.isLeft(settings)) return settings
    const [{ nowMicros }, dayMicros] = [time.right, settings.right.dayMillis * 1000]
    const untilMicros = nowMicros + millis * 1000
    const backups = allClusters(controller.right.plane).flatMap((cluster) =>
      cluster.backups
        // A restore has deleted the backups of its temporary clone, which were never the user's.
        .filter(({ state }) => state !== 'DELETED' && !(state === 'PENDING_DELETION' && isClone(cluster)))
        .filter(
          (each) => (endOf(withActiveHsms(cluster), each, nowMicros, dayMicros).untilMicros ?? Infinity) <= untilMicros,
        )
        .map(({ backupId: id, clusterId: name }): Loss => ({ kind: 'backup', id, name })),
    )
    const losses: Array<ReadonlyArray<Loss>> = [backups]
    for (const source of logs.sources) {
      const service = serviceNamed(source.log)
      if (service?.endingBy === undefined) continue
      const read = await foldLog(foldOf(service), source)
      losses.push(E.isLeft(read) ? [unchecked(read.left)] : [...service.endingBy(read.right.state, untilMicros)])
    }
    return E.right(losses.flat())
  })
