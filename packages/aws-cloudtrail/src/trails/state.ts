import type { Tag } from '@hsmlab/domain/cluster'
import type { DeliveredDigest, DeliveredFile, Loss, Repair, TrailEventOf, TrailSettings } from './events.ts'

/** The files of one Region that a trail delivers, and the digests that name them. */
export type Chain = Readonly<{
  /** Where the next digest begins. */
  beganAt: number
  /** Log files that no digest names yet. */
  files: ReadonlyArray<DeliveredFile>
  /** `undefined`: the first digest since logging started is still to come. */
  last?: DeliveredDigest | undefined
}>

/** The newest delivery, good or bad. */
export type Delivery = Readonly<{ succeededAt?: number; attemptedAt: number; error?: string | undefined }>

export type Trail = Omit<TrailEventOf<'TrailCreated'>, 'type' | 'tags'> &
  Readonly<{
    settings: TrailSettings
    tags: ReadonlyArray<Tag>
    /** JSON, as the user gave it. `undefined`: all management events. */
    selectors?: Readonly<{ isAdvanced: boolean; text: string }> | undefined
    /** It is shown, and gets no events. */
    logGroup?: Readonly<{ groupArn: string; roleArn: string }> | undefined
    isLogging: boolean
    startedAt?: number
    stoppedAt?: number
    /** The first batch of events that no file has yet. */
    next: number
    /** When digests began; they end with logging, and when the user wants none. */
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
  /** What the history has lost, and when that was noticed. */
  readonly losses: Array<Loss & Readonly<{ atMicros: number }>>
  /** The logs of services that were repaired or reset. */
  readonly repairs: Array<Repair & Readonly<{ atMicros: number }>>
  /** Batches that the history had at the last stop. */
  historyLength: number
}

export const emptyState = (): TrailState => ({
  trails: new Map(),
  signingKeys: new Map(),
  losses: [],
  repairs: [],
  historyLength: 0,
})

/** Whether a trail may select data events: without selectors it does not. */
export const someWantsData = ({ trails }: TrailState): boolean => {
  for (const { isLogging, selectors } of trails.values()) if (isLogging && selectors !== undefined) return true
  return false
}

/** So many batches the history has had at least. */
export const historyLengthKnown = ({ trails, historyLength }: TrailState): number =>
  Math.max(historyLength, ...[...trails.values()].map(({ next }) => next))
