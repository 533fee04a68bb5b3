import { decisions, type ServiceLog } from '@hsmlab/aws-kit'
import type { AlarmEvent } from './alarms/events.ts'
import type { AlarmsState } from './alarms/state.ts'
import type { History } from './metrics/history.ts'

/** The dependencies of CloudWatch's operations. */
export type CloudWatch = Readonly<{
  log: ServiceLog<AlarmsState, AlarmEvent>
  /** The Region's time in microseconds. */
  now: () => number
  /** The data points. Each call first collects the metrics of AWS services. */
  history: () => Promise<History>
  /** Changes the data points. Returns false if the change could not be written to the disk. */
  store: (change: (history: History) => void) => Promise<boolean>
}>

export const { change, decided, settled } = decisions<AlarmsState, AlarmEvent>()
