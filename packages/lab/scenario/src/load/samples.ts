/** The outcome of a call. */
export type Result = Readonly<{
  /** `CKR_OK` for any success; else the first other return value, `exit 1`, `HTTP 503`, or one of the constants below. */
  code: string
  /** The error output of a failed command or request. */
  why?: string
  /** The codes of the earlier attempts, if a built-in client has repeated the call. */
  retried?: ReadonlyArray<string>
}>

/** One call, as the client measured it. Times are in milliseconds; `at` is its scheduled time, and `late` the wait for earlier calls. */
export type Sample = Result & Readonly<{ client: number; thread?: number; at: number; millis: number; late?: number }>

/**
 * Scheduled calls that were never sent: `count` calls at intervals of `every` milliseconds, starting at `first`. `whileFailing`: they were
 * due during a call that failed. Otherwise the client was behind its rate when the load ended.
 */
export type MissedCalls = Readonly<{
  client: number
  first: number
  every: number
  count: number
  whileFailing: boolean
}>

export const OK = 'CKR_OK'
/** The socket did not exist, or the connection was lost. */
export const NO_CONNECTION = 'no connection'
/** The call returned CKR_OK with a wrong result. */
export const WRONG_RESULT = 'wrong result'
/** The call timed out. */
export const NO_ANSWER = 'no answer'
/** The run was interrupted during the call. Such a call is not counted. */
export const INTERRUPTED = 'interrupted'

/** One sample for each attempt of each call. The attempts of a call share its times. */
export const attemptsOf = (samples: ReadonlyArray<Sample>): ReadonlyArray<Sample> =>
  samples.flatMap((sample) => sample.retried?.map((code): Sample => ({ ...sample, code })).concat(sample) ?? sample)

/** The time in which a call was really under way. */
export const inFlight = ({ at, millis, late = 0 }: Sample): Readonly<{ from: number; to: number }> => ({
  from: at + late,
  to: at + millis,
})

/** Whether a command could not be started. A shell then exits with 126 or 127, and cmd with 9009. */
export const isNotStarted = (code: string): boolean =>
  /^(?:not started|docker failed|exit (?:126|127|9009))(?::|$)/.test(code)

/** The time at which a report shows a call. A failure is dated by its end, because the fault may have begun during the call. */
export const reportedAt = ({ code, at, millis }: Sample): number => (code === OK ? at : at + millis)

/** The load stops at this number of calls. An hour at full speed on a small machine stays below it. */
const SAMPLES_MAX = 20_000_000

export type Recorder = Readonly<{
  record: (sample: Sample) => void
  samples: () => ReadonlyArray<Sample>
  miss: (missed: MissedCalls) => void
  missed: () => ReadonlyArray<MissedCalls>
  isFull: () => boolean
}>

export const recorder = (): Recorder => {
  const samples: Sample[] = []
  const missed: MissedCalls[] = []
  return {
    miss: (some) => void missed.push(some),
    missed: () => missed,
    record: (sample) => void samples.push(sample),
    samples: () => samples,
    isFull: () => samples.length >= SAMPLES_MAX,
  }
}
