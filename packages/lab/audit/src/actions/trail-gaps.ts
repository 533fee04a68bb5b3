import * as E from 'fp-ts/lib/Either.js'
import { CLOUDTRAIL, EVENTS_LOG } from '@hsmlab/aws-cloudtrail'
import { hostGaps } from '../keys/host-gaps.ts'
import { gapsOf } from '../keys/uses.ts'
import type { Logs } from '../logs/log-source.ts'
import { readDecoded } from '../logs/scan-log.ts'
import { unreadableRecord } from '../replay/fold.ts'
import { momentAtMachineTime, timeMovesIn } from '../replay/moment.ts'
import type { Coverage, LogGap } from './action.ts'

const UNCLEAN_STOP =
  'The region service did not stop cleanly, so AWS calls that only read data or use a KMS key may be missing. Changes are not affected.'

const WRONG_CLOCK =
  'A fault changed the clock of the region service, so the times and the order of AWS calls may be wrong.'

/** The periods in which CloudTrail lost or misdated events. `stops` are those of `gaps` that unclean stops have caused. */
export const trailGaps = async (
  logs: Logs,
): Promise<Pick<Coverage, 'gaps' | 'broken'> & Readonly<{ stops: Coverage['gaps'] }>> => {
  const log = CLOUDTRAIL.name
  const [trails, events] = [log, EVENTS_LOG].map((name) => logs.sources.find((source) => source.log === name))
  const [losses, stops]: [LogGap[], LogGap[]] = [[], []]
  const broken: Array<Coverage['broken'][number]> = []
  const wrong = { fromMicros: Infinity, toMicros: 0 }
  const read =
    trails &&
    (await readDecoded(trails, CLOUDTRAIL.facts.decode, (position, fact) => {
      if (E.isLeft(fact)) {
        broken.push({ log, ...unreadableRecord(log, position) })
        return false
      }
      const { event } = fact.right
      if (event.type === 'ClockWasWrong') {
        wrong.fromMicros = Math.max(0, Math.min(wrong.fromMicros, event.fromMicros))
        wrong.toMicros = Math.max(wrong.toMicros, event.toMicros)
      }
      if (event.type !== 'HistoryLost' && event.type !== 'StoppedUncleanly') return true
      const { fromMicros, toMicros } = event
      if (event.type === 'HistoryLost') losses.push({ log, why: event.why, fromMicros, toMicros })
      else stops.push({ log, why: UNCLEAN_STOP, fromMicros, toMicros })
      return true
    }))
  if (read !== undefined && E.isLeft(read)) broken.push({ log, ...read.left })
  if (wrong.toMicros > 0) losses.push({ log, why: WRONG_CLOCK, ...wrong, isMisdated: true })

  const [ofHosts, fromMicros] = [hostGaps(logs, log), events?.openSinceMicros]
  const moves = ofHosts.length === 0 && fromMicros === undefined ? [] : await timeMovesIn(logs)
  const inRegion = (machineMicros: number): number => momentAtMachineTime(moves, machineMicros).regionMicros
  if (fromMicros !== undefined)
    stops.push({ log, why: UNCLEAN_STOP, fromMicros, toMicros: inRegion(Date.now() * 1000) })
  return { gaps: [...losses, ...stops, ...gapsOf(ofHosts, inRegion)], stops, broken }
}
