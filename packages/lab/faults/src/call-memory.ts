import type { Clock } from '@hsmlab/ports'
import type { Api, FaultCount } from './call-faults.ts'
import { type CallFeed, callFeed, type CallScope } from './call-feed.ts'
import { type CallRecorder, callRecorder } from './call-recorder.ts'
import type { FaultHits } from './fault-hits.ts'

/** What hsmlab remembers about the calls of one API. It outlives the service, which a reset replaces. */
export interface CallMemory {
  readonly recorder: CallRecorder
  readonly feed: CallFeed
  /** True while hsmlab makes calls of its own, which are not recorded. */
  readonly isStarting: () => boolean
  /** The counts that the faults of a closed service had reached, by their arguments. The next service continues from those that are left. */
  readonly counts: Map<string, FaultCount>
  /** Set if the instance reports the faults that hit no call. */
  readonly hits: FaultHits | undefined
}

export const callMemory = (
  api: Api,
  clock: Clock,
  isStarting = (): boolean => false,
  hits?: FaultHits,
  scope?: CallScope,
): CallMemory => ({
  recorder: callRecorder(api, clock),
  feed: callFeed(api, clock, scope),
  isStarting,
  hits,
  counts: new Map(),
})
