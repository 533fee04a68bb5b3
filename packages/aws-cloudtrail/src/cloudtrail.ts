import type { CallService } from '@hsmlab/aws-front'
import { decisions, type ServiceLog } from '@hsmlab/aws-kit'
import type { HasClock, HasCryptoEngine, HasLogger, HasRandom } from '@hsmlab/ports'
import type { HasCompression } from './events/compression.ts'
import type { EventReader } from './events/event-reader.ts'
import type { TrailEvent } from './trails/events.ts'
import type { TrailState } from './trails/state.ts'

export type CloudTrailPorts = HasClock & HasRandom & HasLogger & HasCryptoEngine & HasCompression

/** What the operations of CloudTrail work with. */
export type CloudTrail = Readonly<{
  env: CloudTrailPorts
  /** Trails, and what they have delivered. */
  log: ServiceLog<TrailState, TrailEvent>
  events: EventReader
  /** The Region's time in microseconds. */
  now: () => number
  /** The age from which LookupEvents shows an event. */
  lookupDelayMicros: number
  /** `--strict`. */
  strict: boolean
  callService: CallService
  /** Seals the private keys that sign digests. */
  sealingKey: Uint8Array
  /** Looks soon whether there is something to deliver. */
  wake: () => void
}>

export const { change, decided } = decisions<TrailState, TrailEvent>()
