import type { Tag } from '@hsmlab/domain/cluster'
import type { DeliveredDigest, DeliveredFile, Loss, Repair, TrailEventOf, TrailSettings } from './events.ts'

/** The files of one Region that a trail delivers, and the digests that name them. */
export type Chain = Readonly<{
  /** The start time of the next digest. */
  beganAt: number
  /** Log files that no digest names yet. */
  files: ReadonlyArray<DeliveredFile>
  /** `undefined` until the first digest after the start of logging. */
  last?: DeliveredDigest | undefined
}>

/** The latest delivery attempt, successful or not. */
export type Delivery = Readonly<{ succeededAt?: number; attemptedAt: number; error?: string | undefined }>

export type Trail = Omit<TrailEventOf<'TrailCreated'>, 'type' | 'tags'> &
  Readonly<{
    settings: TrailSettings
    tags: ReadonlyArray<Tag>
    /** JSON, as the user gave it. `undefined`: all management events. */
    selectors?: Readonly<{ isAdvanced: boolean; text: string }> | undefined
    /** The API returns this setting, but no events are sent to the log group. */
    logGroup?: Readonly<{ groupArn: string; roleArn: string }> | undefined
    isLogging: boolean
    startedAt?: number
    stoppedAt?: number
    /** The first batch of events that is not delivered yet. */
    next: number
    /** When the digest chains began. They end when logging stops or validation is disabled. */
    digestsFrom: number
    /** By Region. */
    chains: ReadonlyMap<string, Chain>
    logs?: Delivery | undefined
    digests?: Delivery | undefined
  }>

export type SigningKey = Omit<TrailEventOf<'SigningKeyMade'>, 'type'> & Readonly<{ madeAt: number }>

/** All trails, in all accounts and Regions. */
export type TrailState = {
  readonly trails: Map<string, Trail>
  /** By Region. */
  readonly signingKeys: Map<string, SigningKey>
  /** The losses in the event history, and when each was detected. */
  readonly losses: Array<Loss & Readonly<{ atMicros: number }>>
  /** The logs of services that were repaired or reset. */
  readonly repairs: Array<Repair & Readonly<{ atMicros: number }>>
  /** The number of batches in the history at the last shutdown. */
  historyLength: number
}

export const emptyState = (): TrailState => ({
  trails: new Map(),
  signingKeys: new Map(),
  losses: [],
  repairs: [],
  historyLength: 0,
})

/** Whether any trail may select data events. A trail without selectors does not. */
export const someWantsData = ({ trails }: TrailState): boolean => {
  for (const { isLogging, selectors } of trails.values()) if (isLogging && selectors !== undefined) return true
  return false
}

/** The minimum number of batches that the history has had. */
export const historyLengthKnown = ({ trails, historyLength }: TrailState): number =>
  Math.max(historyLength, ...[...trails.values()].map(({ next }) => next))
