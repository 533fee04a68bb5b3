import * as t from 'io-ts'
import { struct } from '@hsmlab/base'
import type { ServiceApi } from '../wire/service-api.ts'

const Nothing = t.strict({})

/** The calls of one name. `micros` is their total time, and `errors` counts the first few codes. */
const NamedCalls = t.strict({
  name: t.string,
  count: t.number,
  failed: t.number,
  micros: t.number,
  microsMax: t.number,
  errors: t.record(t.string, t.number),
})

/** The sessions or session keys of a program. Each figure is the maximum over its processes. */
const HeldPeaks = t.strict({
  peak: t.number,
  /** How many were still held at the end, or ended without being released. Closing a session releases its keys. */
  left: t.number,
  /** How many were held when a reset ended them. The program may have meant to release them later. */
  atReset: t.number,
  /** How many of these accumulated between other work, if that growth lasted into the second half of the work. Otherwise 0. */
  grown: t.number,
})
export type HeldPeaks = t.TypeOf<typeof HeldPeaks>

export const mostHeld = (one: HeldPeaks, other: HeldPeaks): HeldPeaks => ({
  peak: Math.max(one.peak, other.peak),
  left: Math.max(one.left, other.left),
  atReset: Math.max(one.atReset, other.atReset),
  grown: Math.max(one.grown, other.grown),
})

type Counts = Readonly<Record<string, number>>

export const addedCounts = (one: Counts, other: Counts): Counts =>
  Object.fromEntries(Object.keys({ ...one, ...other }).map((name) => [name, (one[name] ?? 0) + (other[name] ?? 0)]))

/** The PKCS#11 calls of all processes with one name. Only successful calls count. */
const ProgramUsage = struct(
  {
    program: t.string,
    /** Calls of C_Initialize. */
    starts: t.number,
    /** Signatures, verifications, encryptions, decryptions, wrappings, unwrappings and derivations. */
    operations: t.number,
    searches: t.number,
    logins: t.number,
    sessions: t.number,
    /** The operations that followed the repetition of an earlier search. */
    afterRepeatedSearch: t.number,
    /** The operations that followed another login. */
    afterRepeatedLogin: t.number,
    heldSessions: HeldPeaks,
    heldSessionKeys: HeldPeaks,
    /** The keys without a usage attribute, by the call that created them. */
    unusableKeys: t.record(t.string, t.number),
  },
  { script: t.string },
)
export type ProgramUsage = t.TypeOf<typeof ProgramUsage>

/** The longest series of failures of one call that were retried without a pause. AWS calls have no `program`. */
const RetrySeries = struct(
  { name: t.string, code: t.string, attempts: t.number, atMicros: t.number, micros: t.number },
  { program: t.string, script: t.string },
)
export type RetrySeries = t.TypeOf<typeof RetrySeries>

/** The busiest second of a request quota. */
const QuotaPeak = t.strict({ name: t.string, perSecond: t.number, peak: t.number, atMicros: t.number })
export type QuotaPeak = t.TypeOf<typeof QuotaPeak>

/** The calls that ended in one interval. `sessions` and `sessionKeys` are the most that all processes held together. */
const Interval = t.strict({
  atMicros: t.number,
  operations: t.number,
  searches: t.number,
  logins: t.number,
  otherPkcs11: t.number,
  aws: t.number,
  failed: t.number,
  sessions: t.number,
  sessionKeys: t.number,
})
export type Interval = t.TypeOf<typeof Interval>

/** A successful call of a script that sets up a cluster. */
const SetupStep = t.strict({
  kind: t.keyof({ activate: null, createHsm: null, wait: null, change: null }),
  atMicros: t.number,
})

/** What one service has counted. Its size does not depend on the number of calls, and it has no arguments or results of calls. */
const CallCounts = struct(
  {
    calls: t.readonlyArray(NamedCalls),
    programs: t.readonlyArray(ProgramUsage),
    retries: t.readonlyArray(RetrySeries),
    quotas: t.readonlyArray(QuotaPeak),
    /** The uses of each leniency and extension, with the time of the first one. */
    leniencies: t.readonlyArray(t.strict({ name: t.string, count: t.number, atMicros: t.number })),
    /** Intervals begin at multiples of this length, which is a power of two in milliseconds. */
    intervalMicros: t.number,
    intervals: t.readonlyArray(Interval),
  },
  { setupSteps: t.readonlyArray(SetupStep) },
)
export type CallCounts = t.TypeOf<typeof CallCounts>

/** The methods of the operator, and of each service that programs call. A profile is independent of recordings, and survives a reset. */
export const PROFILE_METHODS = {
  /** Starts counting the calls of programs, and discards any earlier profile. */
  startProfile: { params: Nothing, result: Nothing },
  /** Ends the profile, and returns the counts of each service. Fails if a service has restarted since `startProfile`. */
  endProfile: { params: Nothing, result: t.strict({ services: t.readonlyArray(CallCounts) }) },
} as const

export type ProfileApi = ServiceApi<typeof PROFILE_METHODS>
