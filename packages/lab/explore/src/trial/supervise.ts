import { isOutageError, reachesHsm } from '@hsmlab/scenario/engine'
import { type Call, isPersistent, type RecordedCall } from '../plan/failure-modes.ts'
import { callFaultsOf, type Plan } from '../plan/plan.ts'
import { INTERRUPTION, type Lab, LabFailure } from './lab.ts'
import { type RetryStorm, retryStormIn } from './retry-storm.ts'

/** A persistent fault is healed after this time if the program still retries. boto3's five attempts take at most 15 s. */
const PERSISTENT_MILLIS = 20_000
/** An outage ends this long after the first call that fails. It does not count from the start, which a slow program would outlast. */
const OUTAGE_MILLIS = 3000
/** A retry storm is healed after this time. The first attempts of many workers look like one, until their backoff shows. */
const STORM_MILLIS = 2000
/** A call that follows a stalled one within this time may come from another thread. */
const CONCURRENT_MILLIS = 500
/** A program that backs off may pause this many times longer than it has so far. */
const BACKOFF_FACTOR = 4
const POLL_MILLIS = 50
const IDLE_POLL_MILLIS = 250

export type Supervision = Readonly<{
  plan: Plan
  /** The calls of the clean run. */
  clean: ReadonlyArray<Call>
  /** Milliseconds after which the work counts as hanging. */
  timeout: number
  /** Milliseconds for which a stalled call gets no response. */
  stall: number
  signal: AbortSignal
}>

/** `killed`: the point of a planned crash is reached. `no-timeout`: the program still waits for the stalled call. */
export type Cutoff = 'killed' | 'hung' | 'no-timeout'

export type SupervisionResult<A> = Readonly<{
  outcome: Readonly<{ value: A }> | Cutoff
  storm: RetryStorm | undefined
  /** How many milliseconds the program waited for the stalled call. */
  waited: number | undefined
  /** The faults were healed before the work ended. */
  isHealed: boolean
}>

const hasOutage = (plan: Plan): boolean => plan.some(({ _tag }) => _tag === 'outage')

/** Follows the calls of one run, and moves its deadline by what the faults make the program wait for. */
class Watch {
  private readonly supervision: Supervision
  private readonly begin: number
  private count = 0
  private lastCallAt: number
  private longestPause = 0
  private heldAt: number | undefined
  private gaveUpAt: number | undefined
  private struckAt: number | undefined
  private failedAt: number | undefined
  healedAt: number | undefined
  storm: RetryStorm | undefined

  constructor(supervision: Supervision, begin: number) {
    this.supervision = supervision
    this.begin = this.lastCallAt = begin
  }

  observe(calls: ReadonlyArray<RecordedCall>, dropped: number, now: number): void {
    const { plan, clean } = this.supervision
    if (calls.length + dropped > this.count) {
      if (this.struckAt !== undefined && this.healedAt === undefined)
        this.longestPause = Math.max(this.longestPause, now - this.lastCallAt)
      if (this.heldAt !== undefined && now > this.heldAt + CONCURRENT_MILLIS) this.gaveUpAt ??= now
      this.count = calls.length + dropped
      this.lastCallAt = now
    }
    if (calls.some(({ held }) => held === true)) this.heldAt ??= now
    if (hasOutage(plan)) {
      const exposed = calls.filter(reachesHsm)
      if (exposed.length > 0) this.struckAt ??= now
      if (exposed.some(isOutageError)) this.failedAt ??= now
    }
    if (!callFaultsOf(plan).some(({ mode }) => isPersistent(mode))) return
    if (calls.some(({ struck }) => struck === true)) this.struckAt ??= now
    this.storm = retryStormIn(calls, clean)
  }

  /** A program may retry for as long as a fault lasts. Healing the fault shows whether it then finishes its work. */
  needsHealing(now: number): boolean {
    if (this.struckAt === undefined || this.healedAt !== undefined || this.supervision.timeout === Infinity)
      return false
    if (now > (this.failedAt ?? Infinity) + OUTAGE_MILLIS) return true
    return now > this.struckAt + (this.storm === undefined ? PERSISTENT_MILLIS : STORM_MILLIS)
  }

  cutoff(now: number): Cutoff | undefined {
    const { plan, timeout, stall } = this.supervision
    if (this.heldAt !== undefined) {
      if (callFaultsOf(plan).some(({ mode }) => mode === 'crash')) return 'killed'
      if (now < this.heldAt + stall) return undefined
      if (this.gaveUpAt === undefined) return 'no-timeout'
      return now > Math.min(this.lastCallAt, this.heldAt + stall) + timeout ? 'hung' : undefined
    }
    if (this.struckAt === undefined) return now > this.begin + timeout ? 'hung' : undefined
    const allowance = timeout + BACKOFF_FACTOR * this.longestPause
    return now > Math.min(this.lastCallAt, (this.healedAt ?? now) + allowance) + allowance ? 'hung' : undefined
  }

  waited(now: number): number | undefined {
    return this.heldAt === undefined ? undefined : (this.gaveUpAt ?? now) - this.heldAt
  }
}

/** Waits for `work` under the faults of a plan. The caller stops the work after a cutoff. Rejects with `LabFailure`. */
export const supervise = async <A>(
  lab: Lab,
  work: Promise<A>,
  supervision: Supervision,
): Promise<SupervisionResult<A>> => {
  const { plan, signal } = supervision
  const isWatched =
    hasOutage(plan) || callFaultsOf(plan).some(({ mode }) => isPersistent(mode) || mode === 'stall' || mode === 'crash')
  const begin = lab.now()
  const watch = new Watch(supervision, begin)
  const over = new AbortController()
  const done = work.then((value) => ({ value }))
  let interval = POLL_MILLIS
  try {
    for (;;) {
      const ended = await Promise.race([done, lab.pause(interval, over.signal).then(() => undefined)])
      if (signal.aborted) throw new LabFailure(INTERRUPTION)
      const before = lab.now()
      if (isWatched) {
        const { calls, dropped } = await lab.recording()
        watch.observe(calls, dropped, before)
      }
      // Reading a long recording is costly, and a long wait needs no precision.
      interval = Math.max(before - begin > 2000 ? IDLE_POLL_MILLIS : POLL_MILLIS, 5 * (lab.now() - before))
      const outcome = ended ?? watch.cutoff(before)
      if (outcome !== undefined)
        return { outcome, storm: watch.storm, waited: watch.waited(before), isHealed: watch.healedAt !== undefined }
      if (!watch.needsHealing(before)) continue
      await lab.heal()
      watch.healedAt = lab.now()
    }
  } finally {
    over.abort()
  }
}
