import type { Clock } from '@hsmlab/ports'
import type { Api, FaultCount } from './call-faults.ts'
import { type CallRecorder, callRecorder } from './call-recorder.ts'

/** What hsmlab remembers about the calls of one API. It outlives the service, which a reset replaces. */
export interface CallMemory {
  readonly recorder: CallRecorder
  /** True while hsmlab makes calls of its own, which are not recorded. */
  readonly isStarting: () => boolean
  /** The counts that the faults of a closed service had reached, by their arguments. The next service continues from those that are left. */
  readonly counts: Map<string, FaultCount>
}

export const callMemory = (api: Api, clock: Clock, isStarting = (): boolean => false): CallMemory => ({
  recorder: callRecorder(api, clock),
  isStarting,
  counts: new Map(),
})
