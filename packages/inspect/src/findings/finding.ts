import type { BrokenLog } from '../replay/departures.ts'
import { type RuleName, RULES, type Severity } from './rules.ts'

/** A record that shows a finding. `atMicros`: microseconds since 1970. */
export type Evidence = Readonly<{
  text: string
  atMicros?: number | undefined
  /** What `hsmlab audit prove` takes. Missing: no provable log has the fact, as with a client's settings file. */
  reference?: string | undefined
}>

export type Remediation = Readonly<{
  text: string
  /** Lines for a POSIX shell. They take passwords from the variables `PASSWORD` and `NEW_PASSWORD`. */
  commands: ReadonlyArray<string>
  /** Lines for the prompt of `cloudhsm-cli interactive`, which the last command opens. A login with MFA needs it. */
  typed?: ReadonlyArray<string>
  /** No command takes back what has happened: only replacing the key helps. */
  needsNewKey?: true
}>

export type Subject = Readonly<{
  kind: 'hsm-key' | 'kms-key' | 'user' | 'cluster' | 'key-store' | 'client' | 'alarm'
  /** Unique in a data folder, and never changes. */
  id: string
  /** What people call it: a label, an alias, a user's name. It is users' text. */
  name: string
  /** Of a key: what `hsmlab audit key` takes. */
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
  /** Who could make use of it, or whom it would hit. */
  who: string
  evidence: ReadonlyArray<Evidence>
  mend: Remediation
}>

/** A line of the file of accepted findings. The first `line` is 1. */
export type Acceptance = Readonly<{ line: number; pattern: string; reason: string }>

/** What `hsmlab audit findings --json` prints. Times are microseconds since 1970. */
export type FindingsReport = Readonly<{
  /** The moment that was judged, in the Region's time. */
  atMicros: number
  /** Missing: uses by PKCS#11 were not counted until then. */
  usesCountedSinceMicros?: number | undefined
  /** Those that are not accepted, the most severe first. */
  findings: ReadonlyArray<Finding>
  accepted: ReadonlyArray<Finding & Readonly<{ acceptedBy: Acceptance }>>
  /** Lines of the file that match no finding. */
  stale: ReadonlyArray<Acceptance>
  /** What could not be judged, and why. */
  notes: ReadonlyArray<string>
  broken: ReadonlyArray<BrokenLog>
}>

/** One finding names no more records than this. `hsmlab audit key` has all of them. */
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
