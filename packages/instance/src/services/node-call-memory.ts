import { AsyncLocalStorage } from 'node:async_hooks'
import { callMemory } from '@hsmlab/faults'

/** A `CallMemory` that can tell which HSM a call went to. */
export const nodeCallMemory: typeof callMemory = (api, clock, isStarting, hits) =>
  callMemory(api, clock, isStarting, hits, new AsyncLocalStorage())
