import type { Resets } from '@hsmlab/operator-api'
import type { LogGap } from '../actions/action.ts'
import type { BrokenLog } from '../replay/departures.ts'
import { type RuleName, RULES, type Severity } from './rules.ts'

/** A log record that supports a finding. `atMicros` is in microseconds since 1970. */
export type Evidence = Readonly<{
  text: string
  atMicros?: number | undefined
  /** The argument for `hsmlab audit prove`. Missing if the fact is in no provable log, such as a client's settings file. */
  reference?: string | undefined
}>

export type Remediation = Readonly<{
  text: string
  /** Lines for a POSIX shell. They take passwords from the variables `PASSWORD` and `NEW_PASSWORD`. */
  commands: ReadonlyArray<string>
  /** Lines for the prompt of `cloudhsm-cli interactive`, which the last command opens. A login with MFA needs it. */
  typed?: ReadonlyArray<string>
  /** No command can undo the exposure, so the key must be replaced. */
  needsNewKey?: true
}>

export type Subject = Readonly<{
  kind: 'hsm-key' | 'kms-key' | 'user' | 'cluster' | 'backup' | 'key-store' | 'client' | 'alarm'
  /** Unique in a data folder, and never changes. */
  id: string
  /** The display name: a label, an alias or a user name. This is user input. */
  name: string
  /** For keys only: the argument for `hsmlab audit key`. */
  key?: string
  clusterId?: string
}>

export type Finding = Readonly<{
  /** `RULE/SUBJECT`. It stays the same for as long as the finding lasts. */
  id: string
  rule: RuleName
  severity: Severity
  title: string
  subject: Subject
  message: string
  /** Who could exploit the finding, or who would be affected. */
  who: string
  evidence: ReadonlyArray<Evidence>
  mend: Remediation
  /** Set if the finding is from history that a reset discarded. `tests` are the first few tests after which it held. */
  discarded?: Readonly<{ tests: ReadonlyArray<string> }> | undefined
}>

/** A line of the file of accepted findings. The first `line` is 1. */
export type Acceptance = Readonly<{ line: number; pattern: string; reason: string }>

/** The output of `hsmlab audit findings --json`. Times are microseconds since 1970. */
export type FindingsReport = Readonly<{
  /** The moment that was evaluated, in the Region's time. */
  atMicros: number
  /** How far the Region's clock is ahead of the machine's clock. Missing if it was never moved. */
  aheadMicros?: number
  /** Missing if PKCS#11 uses had not been counted up to that moment. */
  usesCountedSinceMicros?: number | undefined
  /** The periods in which uses of keys may have been lost. Missing if there are none. */
  gaps?: ReadonlyArray<LogGap> | undefined
  /** The history that resets have discarded. Missing if there was no reset. */
  resets?: Resets | undefined
  /** Set if `findings` should cover discarded history that could not be evaluated. */
  isIncomplete?: true
  /** The findings that are not accepted, most severe first. */
  findings: ReadonlyArray<Finding>
  accepted: ReadonlyArray<Finding & Readonly<{ acceptedBy: Acceptance }>>
  /** Lines of the file that match no finding. */
  stale: ReadonlyArray<Acceptance>
  /** The checks that could not be evaluated, with the reasons. */
  notes: ReadonlyArray<string>
  /** Missing if there are none, apart from accepted ones. */
  undecided?: ReadonlyArray<UndecidedRule>
  broken: ReadonlyArray<BrokenLog>
}>

/** A rule that lost evidence leaves undecided. A file of accepted findings can name its `id`. */
export type UndecidedRule = Pick<Finding, 'id' | 'rule' | 'severity'> & Readonly<{ why: string }>

/** The maximum number of records listed for a finding. `hsmlab audit key` shows all records. */
export const EVIDENCE_MAX = 10

type Details = Pick<Finding, 'message' | 'who' | 'evidence' | 'mend'> & Readonly<{ severity?: Severity }>

export const finding = (
  rule: RuleName,
  subject: Subject,
  { severity = RULES[rule].severity, message, who, evidence, mend: fix }: Details,
): Finding => ({
  id: `${rule}/${subject.id}`,
  rule,
  severity,
  title: RULES[rule].title,
  subject,
  message,
  who,
  evidence: evidence.slice(0, EVIDENCE_MAX),
  mend: fix,
})
