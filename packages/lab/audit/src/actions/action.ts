import { programName, type Resets } from '@hsmlab/operator-api'
import type { ProgramIdentity } from '@hsmlab/ports'
import type { Reference } from '../keys/reference.ts'
import type { BrokenLog } from '../replay/departures.ts'

/** One thing that somebody did, however many HSMs recorded it. Times are microseconds since 1970, on the Region's clock. */
export type Action = Readonly<{
  atMicros: number
  /** For a count of uses by a program: the time of the last use. `atMicros` is that of the first. */
  lastMicros?: number
  /** Set for a count of release 0.3.0. Its times are only the start and the end of the minute that contains the uses. */
  isMinute?: true
  reference: Reference
  /** The records of the other HSMs, and those of the replication of a new key. */
  moreReferences?: ReadonlyArray<Reference>
  /**
   * An `export` discloses this key, wrapped or in the clear, or its public key, or another key wrapped under it. A `read` returns only metadata.
   * A `refusal` was denied by a rule. A `failure` was not denied: an outage or an overload prevented it.
   * A `session` is a count of changes or exports of session keys. Only the views for people have it.
   */
  kind: 'change' | 'export' | 'use' | 'refusal' | 'failure' | 'read' | 'login' | 'session'
  /** The handle of an HSM key, `session keys`, or the ARN of a KMS key. Empty if the action concerns no key. */
  key: string
  /** Set for actions in HSMs. */
  clusterId?: string
  /** Set if the action happened to an HSM itself, such as its zeroization or replacement. */
  hsmId?: string
  /** An HSM user or the ARN of a caller. Empty for automatic actions. */
  by: string
  /** For an automatic action: the HSM user or the principal whose credentials hsmlab used. */
  credentials?: string
  /** For a change of an HSM user: that user's name. */
  targetUser?: string
  /** The users who got or lost a share of the key. */
  targetUsers?: ReadonlyArray<string>
  /** For a quorum approval: the users who signed it. Missing if they were not recorded. */
  approvers?: ReadonlyArray<string>
  /** An HSM, a program, or an AWS service. For a call that a service made to KMS for the caller, it is that service. */
  through: string
  /** What the program in `through` runs, if that is an interpreter. */
  script?: string
  what: string
  /** The AWS operation, if `what` describes its effect instead. */
  operation?: string
  detail: string
  /** Greater than 1 only for the records of the log of key uses, and for the kind `session`. */
  count: number
  /** An action on two keys has a line in the history of each. Lists of all actions leave out the line with this mark. */
  isSecondLine?: true
}>

/** The total of a group of identical actions. `reference` points to the last record of the group. */
export type ActionTotal = Omit<Action, 'atMicros' | 'moreReferences'> &
  Readonly<{ firstMicros: number; lastMicros: number }>

/** A period with lost records, or with wrong times if `isMisdated`. `fromMicros` is 0 if the gap starts at the beginning of the log. */
export type LogGap = Readonly<{ log: string; why: string; fromMicros: number; toMicros: number; isMisdated?: true }>

/** What a reader must know to interpret a list of actions. */
export type Coverage = Readonly<{
  /** The time since which uses by programs are recorded. `null` if this data folder does not record them. */
  usesCountedSinceMicros: number | null
  /** A sentence for each kind of action that no log may have recorded. */
  blindSpots?: ReadonlyArray<string>
  /** Periods for which a log lacks records, as after a repair or an unclean stop. */
  gaps: ReadonlyArray<LogGap>
  /** Logs that could not be read completely. The actions in their unread records are missing. */
  broken: ReadonlyArray<BrokenLog>
  /** How far `hsmlab clock forward` has moved the Region's clock. Missing if it was never moved. */
  aheadMicros?: number
  /** The history that resets have discarded. Missing if there was no reset. */
  resets?: Resets | undefined
}>

/** The `key` of the counts for all session keys together. */
export const ALL_SESSION_KEYS = 'session keys'

export const referencesOf = ({ reference, moreReferences = [] }: Action): ReadonlyArray<Reference> => [
  reference,
  ...moreReferences,
]

const numberIn = (reference: Reference): number => Number(reference.slice(reference.indexOf('/') + 1))

const isEvent = ({ reference }: Action): boolean => reference.startsWith('cloudtrail/')

/** A count that is known only by its minute comes after the changes of that minute, which may have allowed the uses. */
const sortTime = ({ atMicros, isMinute, lastMicros = atMicros }: Action): number => (isMinute ? lastMicros : atMicros)

/** CloudTrail events can have the same time, above all those of earlier releases. Their numbers then decide the order. */
export const byTime = (a: Action, b: Action): number =>
  sortTime(a) - sortTime(b) || (isEvent(a) && isEvent(b) ? numberIn(a.reference) - numberIn(b.reference) : 0)

/** The members that name the program of a record. */
export const throughOf = ({ program, script }: ProgramIdentity): Pick<Action, 'through' | 'script'> => ({
  through: program,
  ...(script !== undefined && { script }),
})

/** `through` as the other views name it. */
export const throughName = ({ through: program, script }: Pick<Action, 'through' | 'script'>): string =>
  programName({ program, script })
