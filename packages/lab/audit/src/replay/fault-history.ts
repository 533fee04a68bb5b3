import * as E from 'fp-ts/lib/Either.js'
import { type AsyncResult, type FaultHistory, historyAt, OPERATOR_LOG } from '@hsmlab/operator-api'
import { journalFold, type JournalState } from '@hsmlab/operator/journal'
import type { Logs } from '../logs/log-source.ts'
import { foldLog } from './fold.ts'
import { momentAtMachineTime, momentAtRegionTime, timeMovesIn } from './moment.ts'

export const NO_FAULT_RECORD =
  'This data folder has no record of faults and outages. Either a version before 0.9.0 wrote the folder, or the record was removed.'

/** The faults and outages of one moment, on the Region's clock. `unknown`: why the lists may be incomplete or empty. */
export type Disruptions = Omit<FaultHistory, 'unobserved'> &
  Readonly<{
    unknown?: Readonly<{ reason: 'no-record' | 'unreadable' | 'not-observed' | 'records-lost'; message: string }>
  }>

export const hasFaultRecord = ({ sources }: Logs): boolean => sources.some(({ log }) => log === OPERATOR_LOG)

/** Folds the whole log of the operator. Right `undefined`: the data folder has no such log. */
export const faultHistoryIn = async ({ sources }: Logs): AsyncResult<JournalState | undefined> => {
  const source = sources.find(({ log }) => log === OPERATOR_LOG)
  const folded = source && (await foldLog(journalFold(Infinity), source))
  return folded === undefined || E.isLeft(folded) ? (folded ?? E.right(undefined)) : E.right(folded.right.state)
}

const unknown = (
  reason: NonNullable<Disruptions['unknown']>['reason'],
  message: string,
): Pick<Disruptions, 'unknown'> => ({
  unknown: { reason, message },
})

const MAYBE_RUNNING = 'The operator stopped without a record, so this time may not have been observed.'

/** `regionMicros` is on the Region's clock, and defaults to now. */
export const disruptionsAt = async (logs: Logs, regionMicros?: number): Promise<Disruptions> => {
  const [read, none] = [await faultHistoryIn(logs), { faults: [], outages: [] }]
  if (E.isLeft(read))
    return { ...none, ...unknown('unreadable', `INCOMPLETE: Faults and outages are unknown. ${read.left.message}`) }
  if (read.right === undefined) return { ...none, ...unknown('no-record', NO_FAULT_RECORD) }
  const { isRunning, lastMicros, losses } = read.right
  const moves = await timeMovesIn(logs)
  const atMicros =
    regionMicros === undefined ? Date.now() * 1000 : momentAtRegionTime(moves, regionMicros).machineMicros
  const { faults, outages, unobserved } = historyAt(read.right, atMicros)
  const inRegion = <A extends object>(entry: A): A =>
    Object.fromEntries(
      Object.entries(entry).map(([name, value]) => [
        name,
        name.endsWith('Micros') ? momentAtMachineTime(moves, Number(value)).regionMicros : value,
      ]),
    ) as A
  const found = { faults: faults.map(inRegion), outages: outages.map(inRegion) }
  if (losses.some(({ fromMicros, toMicros }) => fromMicros <= atMicros && atMicros <= toMicros))
    return {
      ...found,
      ...unknown(
        'records-lost',
        "INCOMPLETE: The operator's log has lost records of this time. See: hsmlab events --log operator",
      ),
    }
  const isAfterEnd = !logs.isRunning && atMicros > lastMicros
  if (unobserved.length === 0 && !isAfterEnd) return found
  const isDoubtful = isAfterEnd ? isRunning : unobserved.every(({ isStartUnknown }) => isStartUnknown)
  if (unobserved[0]?.fromMicros === 0)
    return { ...found, ...unknown('no-record', 'Not observed: the record of faults and outages begins later.') }
  return {
    ...found,
    ...unknown('not-observed', isDoubtful ? MAYBE_RUNNING : 'Not observed: the operator did not run at this time.'),
  }
}
