import { type FaultHistory, isServiceName, type RecordedFault } from '@hsmlab/operator-api'
import { spanText } from '../format.ts'
import { momentAtMachineTime, type TimeMove } from './moment.ts'

/**
 * A period on the Region's clock that contains the real and the recorded time of each misdated record. `clock` is `machine`, a service or a
 * zone. `isSkipped`: the clock jumped over the period, so no record is out of order.
 */
export type ClockError = Readonly<{
  clock: string
  why: string
  fromMicros: number
  toMicros: number
  isSkipped?: true
}>

export const MACHINE = 'machine'

const EFFECT = 'so the times and the order of records may be wrong.'

const clockOf = ({ fault }: RecordedFault): string | undefined =>
  fault.fault === 'clock-skew' || fault.fault === 'clock-freeze' ? fault.place : undefined

/** The offsets of simultaneous faults add up. */
const ofFault = (each: RecordedFault, all: ReadonlyArray<RecordedFault>): ClockError => {
  const { id, text, sinceMicros, endedMicros = Infinity } = each
  const offsets = all
    .filter((other) => clockOf(other) === clockOf(each))
    .filter((other) => other.sinceMicros <= endedMicros && (other.endedMicros ?? Infinity) >= sinceMicros)
    .map(({ fault }) => (fault.fault === 'clock-skew' ? fault.millis * 1000 : 0))
  return {
    clock: clockOf(each) ?? '',
    why: `The fault ${id} (${text}) changed a clock, ${EFFECT}`,
    fromMicros: offsets.reduce((sum, offset) => sum + Math.min(0, offset), sinceMicros),
    toMicros: offsets.reduce((sum, offset) => sum + Math.max(0, offset), endedMicros),
  }
}

const ofChange = ({ fromMicros, toMicros }: Readonly<{ fromMicros: number; toMicros: number }>): ClockError => {
  const span = spanText(Math.abs(toMicros - fromMicros))
  if (toMicros > fromMicros) {
    const why = `The machine's clock jumped forward by ${span}, or the machine slept, so no record has a time of this period.`
    return { clock: MACHINE, why, fromMicros, toMicros, isSkipped: true }
  }
  const why = `The machine's clock was set back by about ${span}, and this period occurs twice, ${EFFECT}`
  return { clock: MACHINE, why, fromMicros: toMicros, toMicros: fromMicros }
}

/** The periods with wrong times, according to the operator's log. The period of an active fault ends at `Infinity`. */
export const clockErrors = (
  { faults, clockChanges = [] }: Pick<FaultHistory, 'faults' | 'clockChanges'>,
  moves: ReadonlyArray<TimeMove>,
): ReadonlyArray<ClockError> => {
  const ofClocks = faults.filter((each) => clockOf(each) !== undefined)
  const inRegion = (micros: number): number => Math.max(0, momentAtMachineTime(moves, micros).regionMicros)
  return [...clockChanges.map(ofChange), ...ofClocks.map((each) => ofFault(each, ofClocks))].map((error) => ({
    ...error,
    fromMicros: inRegion(error.fromMicros),
    toMicros: inRegion(error.toMicros) + 1,
  }))
}

export const isDuring = ({ fromMicros, toMicros }: ClockError, regionMicros: number | undefined): boolean =>
  regionMicros !== undefined && fromMicros <= regionMicros && regionMicros < toMicros

/** An HSM logs its events with the correct time. Only its raw audit records have the time of its zone's clock. */
export const isOfZone = ({ clock }: ClockError): boolean => clock !== MACHINE && !isServiceName(clock)

/** Whether an error can change the state that a replay shows. */
export const misdatesState = ({ clock }: ClockError): boolean => [MACHINE, 'controller', 'region'].includes(clock)
