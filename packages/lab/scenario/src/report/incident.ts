import type { SeenCall } from '../evaluate/evidence.ts'
import type { Hits } from '../evaluate/hits.ts'
import type { FixPlace } from '../file/incident.ts'

export type Fix = Readonly<{ in: FixPlace; text: string }>

/** The fix for a call that a fault has failed. `needsMoreHsms`: one lost HSM leaves too few for the next start of the program. */
export type FixOfCall = (call: SeenCall, needsMoreHsms: boolean) => Fix

export const fixLine = (fix: Fix): string => `Fix in the ${fix.in}: ${fix.text}`

/** `not run`: the run says nothing about the program, because it was interrupted, hsmlab could not stage the incident, or the check could not decide. */
type IncidentOutcome = 'survived' | 'failed' | 'not hit' | 'not run'

/** A finding has the ids and ranks of the search. With a `waiver`, it does not fail the command. */
export type IncidentFinding = Readonly<{
  id: string
  rank: number
  harm: string
  waiver?: 'accepted' | 'below --fail-on'
}>

/** What an incident did to the user's program. `@hsmlab/explore` evaluates that. */
export type IncidentResult = Readonly<{
  outcome: IncidentOutcome
  found: string
  /** A few words, such as `lost 1 request` or `down until restarted`. */
  effect?: string
  /** The call that failed. */
  cause?: string
  /** Only if the run shows that the incident caused the failure. */
  fix?: Fix
  /** The most harmful one comes first. */
  findings?: ReadonlyArray<IncidentFinding>
  /** What was examined after an incident that the program survived. */
  checks?: ReadonlyArray<string>
  possibleLosses?: ReadonlyArray<string>
  /** What the user should look at, although it is no finding. */
  notes?: ReadonlyArray<string>
  /** The incident found no call in flight. Another run may. */
  isMissed?: true
}>

export type IncidentEvaluation = Readonly<{ incident: IncidentResult; hits: Hits | undefined }>

/** Whether the program has failed, but only in ways that the user allows. */
export const isWaived = (incident: IncidentResult | undefined): boolean =>
  incident?.findings?.every(({ waiver }) => waiver !== undefined) === true

/** Whether a finding fails the scenario whatever its assertions allow. They can allow only lost requests, which have rank 5. */
export const isHarmful = (incident: IncidentResult | undefined): boolean =>
  incident?.findings?.some(({ rank, waiver }) => rank < 5 && waiver === undefined) === true

/** What happened in an incident, its findings, the failed call, and the fix. */
export const incidentLines = ({
  found,
  findings = [],
  possibleLosses = [],
  notes = [],
  cause,
  fix,
}: IncidentResult): ReadonlyArray<string> => [
  found,
  ...findings.map(({ id, harm, waiver }) => `Harm: ${harm} (${id})${waiver === undefined ? '' : `, ${waiver}`}`),
  ...possibleLosses.map((text) => `Data loss is possible: ${text}. Let a --check decide.`),
  ...notes.map((note) => `Note: ${note}`),
  ...(cause === undefined ? [] : [`Cause: ${cause}`]),
  ...(fix === undefined ? [] : [fixLine(fix)]),
]
