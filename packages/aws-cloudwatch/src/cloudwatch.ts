import { decisions, type ServiceLog } from '@hsmlab/aws-kit'
import type { AlarmEvent } from './alarms/events.ts'
import type { AlarmsState } from './alarms/state.ts'
import type { History } from './metrics/history.ts'

/** What the operations of CloudWatch work with. */
export type CloudWatch = Readonly<{
  log: ServiceLog<AlarmsState, AlarmEvent>
  /** The Region's time in microseconds. */
  now: () => number
  /** The data points. Those of AWS's services are at most a second old. */
  history: () => Promise<History>
  /** Changes the data points. False: the change is not on the disk. */
  store: (change: (history: History) => void) => Promise<boolean>
}>

export const { change, decided, settled } = decisions<AlarmsState, AlarmEvent>()
