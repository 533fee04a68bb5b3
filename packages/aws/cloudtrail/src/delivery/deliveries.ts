import * as E from 'fp-ts/lib/Either.js'
import { change, type CloudTrail, decided } from '../cloudtrail.ts'
import { chainOf } from '../trails/evolve.ts'
import type { Trail } from '../trails/state.ts'
import { deliverDigest } from './deliver-digest.ts'
import { deliverLogs } from './deliver-logs.ts'

/** The intervals between log files and between digests. */
export type Pace = Readonly<{
  logMillis: number
  digestMillis: number
  /** If true, a digest is delivered even for a period without log files. */
  hasEmptyDigests: boolean
}>

export const FAST: Pace = { logMillis: 2000, digestMillis: 4000, hasEmptyDigests: false }
/** As on AWS: about every five minutes, and every hour. */
export const REAL: Pace = { logMillis: 300_000, digestMillis: 3_600_000, hasEmptyDigests: true }

export interface Deliveries {
  /** Schedules a check for events to deliver. */
  readonly wake: () => void
  readonly close: () => Promise<void>
}

const SECOND = 1_000_000
/**
 * After a failed delivery, the interval grows by this factor. Any API call triggers an earlier retry, because it may have fixed the bucket.
 */
const RETRY_FACTOR = 10

/** Delivers the files of all trails that are logging. Sets no timer while there is nothing to deliver. */
export const deliveries = (cloudtrailOf: () => CloudTrail, pace: Pace): Deliveries => {
  let cancel: (() => void) | undefined
  let plannedAt = 0
  let running: Promise<void> | undefined
  let isClosed = false
  let isWoken = false
  /** By trail: the first batch that may have an event for the trail. Earlier batches have been read. */
  const looked = new Map<string, number>()

  const failed = async (trail: Trail, what: 'log' | 'digest', error: string): Promise<void> => {
    const cloudtrail = cloudtrailOf()
    const before = what === 'log' ? trail.logs : trail.digests
    // Report a repeated error only once, or a deleted bucket would fill the logs.
    if (before?.error === error) return
    cloudtrail.env.logger.log('info', 'CloudTrail: a delivery failed, trying again', { trail: trail.arn, what, error })
    // If this write fails, the next attempt reports the error again.
    void (await change(cloudtrail, () => decided([{ type: 'DeliveryFailed', arn: trail.arn, what, error }], undefined)))
  }

  const trailNow = (arn: string): Trail | undefined => {
    const trail = cloudtrailOf().log.state().trails.get(arn)
    return trail?.isLogging === true && !isClosed ? trail : undefined
  }

  const deliverEvents = async (arn: string): Promise<boolean> => {
    for (let trail = trailNow(arn); trail !== undefined; trail = trailNow(arn)) {
      const delivered = await deliverLogs(cloudtrailOf(), trail, Math.max(trail.next, looked.get(arn) ?? 0))
      if (E.isLeft(delivered)) {
        await failed(trail, 'log', delivered.left.code)
        return false
      }
      looked.set(arn, delivered.right.next)
      if (!delivered.right.more) return true
    }
    return true
  }

  /** Returns the milliseconds until the trail's next digest is due, or `undefined` if no digest is pending. */
  const deliverDigests = async (arn: string): Promise<number | undefined> => {
    const trail = trailNow(arn)
    if (trail === undefined || !trail.settings.isValidated) return undefined
    const cloudtrail = cloudtrailOf()
    let soonest: number | undefined
    const regions = pace.hasEmptyDigests ? new Set([trail.region, ...trail.chains.keys()]) : trail.chains.keys()
    for (const region of regions) {
      const chain = chainOf(trail, region)
      if (chain.files.length === 0 && !pace.hasEmptyDigests) continue
      const endAt = Math.floor(cloudtrail.now() / SECOND) * SECOND
      const wait = pace.digestMillis - (endAt - chain.beganAt) / 1000
      if (wait > 0) {
        soonest = Math.min(soonest ?? Infinity, wait)
        continue
      }
      const delivered = await deliverDigest(cloudtrail, trail, region, chain, endAt)
      if (E.isLeft(delivered)) {
        await failed(trail, 'digest', delivered.left.code)
        return pace.logMillis * RETRY_FACTOR
      }
      if (pace.hasEmptyDigests) soonest = Math.min(soonest ?? Infinity, pace.digestMillis)
    }
    return soonest
  }

  const look = async (): Promise<number | undefined> => {
    let soonest: number | undefined
    for (const arn of Array.from(cloudtrailOf().log.state().trails.keys())) {
      const isDelivered = await deliverEvents(arn)
      const waits = [isDelivered ? undefined : pace.logMillis * RETRY_FACTOR, await deliverDigests(arn)]
      for (const wait of waits) if (wait !== undefined) soonest = Math.min(soonest ?? Infinity, wait)
    }
    return soonest
  }

  /** Delivers the files that are due, and schedules the next run. */
  const run = async (): Promise<void> => {
    isWoken = false
    let next: number | undefined
    try {
      next = await look()
    } catch (cause) {
      cloudtrailOf().env.logger.log('error', 'CloudTrail: a delivery broke off', { cause: String(cause) })
      next = pace.logMillis
    }
    running = undefined
    if (isWoken) plan(pace.logMillis)
    else if (next !== undefined) plan(next)
  }
  /** Does not postpone a run that is already scheduled earlier. */
  const plan = (millis: number): void => {
    const { clock } = cloudtrailOf().env
    const at = clock.monotonicMillis() + millis
    if (isClosed || running !== undefined || (cancel !== undefined && plannedAt <= at)) return
    cancel?.()
    plannedAt = at
    cancel = clock.after(millis, () => {
      cancel = undefined
      running = run()
    })
  }

  return {
    wake: () => {
      if (isWoken) return
      isWoken = true
      plan(pace.logMillis)
    },
    close: async () => {
      isClosed = true
      cancel?.()
      await running
    },
  }
}
