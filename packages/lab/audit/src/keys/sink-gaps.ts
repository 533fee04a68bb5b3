import { SINK_LOG } from '../logs/log-identity.ts'
import type { Logs } from '../logs/log-source.ts'
import { momentAtMachineTime, type TimeMove } from '../replay/moment.ts'

const WHY = "The audit log was rebuilt from the HSMs, so an earlier rollback of an HSM's log may hide actions."

/** The period, on the Region's clock, for which the audit sink is no witness of the HSMs' logs. */
export const sinkGaps = (
  { sinkRebuiltAtMicros: at }: Logs,
  moves: ReadonlyArray<TimeMove>,
): ReadonlyArray<Readonly<{ log: string; why: string; fromMicros: number; toMicros: number }>> =>
  at === undefined
    ? []
    : [{ log: SINK_LOG, why: WHY, fromMicros: 0, toMicros: momentAtMachineTime(moves, at).regionMicros }]
