import type { ProgramCall } from '../methods/recording-methods.ts'

/**
 * Tells a retry storm from the retries of many workers that each back off.
 *
 * The attempts of 64 careful workers follow each other as closely as those of one careless worker, and a call does not say whose it is.
 * Threads share sessions and connections, a retry often opens new ones or starts a new process, and tasks and goroutines share threads.
 * The timing differs, though. No worker pauses before its first attempt, so a series starts at the highest rate that its workers reach.
 * A storm keeps that rate. With backoff the rate falls, or all workers fall silent together.
 */

/** AWS's SDKs make at most ten attempts by default. More attempts of one worker can be a retry storm. */
const RETRY_ATTEMPTS_MAX = 10
/** A shorter time between two attempts is no pause. It allows for the start of a small process. */
const PAUSE_MICROS = 30_000
/** The rate has fallen if it is lower by this factor, plus `CHANCE_FACTOR` divided by the number of attempts that the first rate rests on. */
const SLOWDOWN_FACTOR = 2
const CHANCE_FACTOR = 30
/** A silence lasts at least this many usual intervals, so that a slow process start is none. */
const SILENCE_INTERVALS = 5
/** The last silence of a backoff is at least this much longer than the first. */
const GROWTH_FACTOR = 1.3

export type RetryAttempt = Pick<ProgramCall, 'atMicros' | 'micros'>
type Attempts = ReadonlyArray<RetryAttempt>

const medianOf = (values: ReadonlyArray<number>): number => values.toSorted((a, b) => a - b)[values.length >> 1] ?? 0
const startOf = (attempts: Attempts, index: number): number => attempts.at(index)?.atMicros ?? 0
const spanOf = (attempts: Attempts): number => startOf(attempts, -1) - startOf(attempts, 0)

/** The time from the start of each attempt to the start of the next. */
const intervalsOf = (attempts: Attempts): ReadonlyArray<number> =>
  attempts.slice(1).map(({ atMicros }, index) => atMicros - startOf(attempts, index))

/** The time from the end of each attempt to the start of the next. */
const gapsOf = (attempts: Attempts): ReadonlyArray<number> =>
  intervalsOf(attempts).map((interval, index) => interval - (attempts[index]?.micros ?? 0))

/** The highest number of attempts that were in progress together. Each has a worker of its own. */
const overlapOf = (attempts: Attempts): number => {
  let ends: ReadonlyArray<number> = []
  let most = 0
  for (const { atMicros, micros = 0 } of attempts) {
    ends = [...ends.filter((end) => end > atMicros), atMicros + micros]
    most = Math.max(most, ends.length)
  }
  return most
}

/** Only the later half is measured, because backoff starts short. */
const lacksPauses = (attempts: Attempts): boolean =>
  medianOf(gapsOf(attempts.slice(attempts.length >> 1))) < PAUSE_MICROS

/** Whether, for some number of workers, their first attempts came much faster than the last ones, and a round now has time for a pause. */
const slowsDown = (attempts: Attempts): boolean => {
  const last = medianOf(intervalsOf(attempts.slice(-Math.max(RETRY_ATTEMPTS_MAX, attempts.length >> 3))))
  return attempts.some(({ atMicros }, index) => {
    const [workers, first] = [index + 1, (atMicros - startOf(attempts, 0)) / index]
    return last >= first * (SLOWDOWN_FACTOR + CHANCE_FACTOR / workers) && workers * (last - first) >= PAUSE_MICROS
  })
}

/** Workers without jitter retry in rounds. Either the silences between the rounds grow, or a round has few attempts for each worker. */
const pausesInRounds = (attempts: Attempts, workers: number): boolean => {
  const silenceMin = Math.max(PAUSE_MICROS, SILENCE_INTERVALS * medianOf(intervalsOf(attempts)))
  const silences = gapsOf(attempts).filter((gap) => gap >= silenceMin)
  const [first = 0, last = 0] = [silences[0], silences.at(-1)]
  if (silences.reduce((sum, gap) => sum + gap, 0) < spanOf(attempts) / 2) return false
  return last >= GROWTH_FACTOR * first || attempts.length <= RETRY_ATTEMPTS_MAX * workers * (silences.length + 1)
}

/**
 * Whether failed attempts, in the order of their start, are a storm. `workers` is the number of workers or items that are known to make the
 * call. A series that has just begun looks like a storm, because its workers have had no reason to pause yet.
 */
export const isRetryStorm = (attempts: Attempts, workers: number): boolean => {
  if (attempts.length <= RETRY_ATTEMPTS_MAX * workers || !lacksPauses(attempts)) return false
  if (slowsDown(attempts) || pausesInRounds(attempts, workers)) return false
  return attempts.length > RETRY_ATTEMPTS_MAX * overlapOf(attempts)
}

/** Whether this many workers could have made the attempts, each with few attempts and with pauses between them. */
export const fitsWorkers = (attempts: Attempts, workers: number): boolean => {
  const rounds = Math.ceil(attempts.length / workers)
  return rounds <= RETRY_ATTEMPTS_MAX && spanOf(attempts) >= (rounds - 1) * PAUSE_MICROS
}
