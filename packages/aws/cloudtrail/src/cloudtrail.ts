import type { CallService } from '@hsmlab/aws-front'
import { decisions, type ServiceLog } from '@hsmlab/aws-kit'
import type { HasClock, HasCryptoEngine, HasLogger, HasRandom, Strictness } from '@hsmlab/ports'
import type { HasCompression } from './events/compression.ts'
import type { EventReader } from './events/event-reader.ts'
import type { TrailEvent } from './trails/events.ts'
import type { TrailState } from './trails/state.ts'

export type CloudTrailPorts = HasClock & HasRandom & HasLogger & HasCryptoEngine & HasCompression

/** The dependencies of CloudTrail's operations. */
export type CloudTrail = Readonly<{
  env: CloudTrailPorts
  /** The trails and their delivered files. */
  log: ServiceLog<TrailState, TrailEvent>
  events: EventReader
  /** The Region's time in microseconds. */
  now: () => number
  /** In strict mode, LookupEvents returns only events that are at least this old. */
  lookupDelayMicros: number
  strictness: Strictness
  callService: CallService
  /** Seals the private keys that sign digests. */
  sealingKey: Uint8Array
  /** Schedules a check for events to deliver. */
  wake: () => void
}>

export const { change, decided } = decisions<TrailState, TrailEvent>()
