import { assertionsOf, evaluateAssertion } from '../evaluate/assertions.ts'
import { wrongResults } from '../evaluate/call-promises.ts'
import { clientCalls } from '../evaluate/client-calls.ts'
import type { Evidence } from '../evaluate/evidence.ts'
import { hitsOf } from '../evaluate/hits.ts'
import { evaluatePromises } from '../evaluate/promises.ts'
import { errorCounts, latencies, retriedCalls } from '../evaluate/statistics.ts'
import { verdictOf } from '../evaluate/verdict.ts'
import { type Assertion, isAboutCalls } from '../file/assertions.ts'
import { isAboutProgram, keyNamesOf } from '../file/uses.ts'
import { isProgramFailure } from '../ports/events.ts'
import type { KeyStatus } from '../load/ledger.ts'
import { attemptsOf, inFlight, OK, reportedAt, type Sample } from '../load/samples.ts'
import type { HsmContent } from '../ports/instance.ts'
import { failuresOf, withStepOutput } from './failures.ts'
import { hsmBuckets, hsmTotals } from './hsm-traffic.ts'
import { type FixOfCall, type IncidentEvaluation, isHarmful, isWaived } from './incident.ts'
import { callsReport } from './program-calls.ts'
import type { Bucket, ClientReport, HsmReport, Report, Tally, Placement } from './report.ts'

const BUCKET_MILLIS_MIN = 250
const BUCKETS_MAX = 120
/** The maximum number of rows in a table of keys or users. */
const ROWS_MAX = 60

const OF_HSMLAB: ReadonlySet<Assertion['_tag']> = new Set(['key', 'user', 'hsms', 'converges', 'audit', 'replay'])

export type ReportFacts = Readonly<{
  file: string
  source: string
  expanded?: string | undefined
  untried?: Report['untried'] | undefined
  seed: number
  startedAt: string
  environment: Readonly<Record<string, string>>
  isInterrupted: boolean
  isFresh?: boolean
  composeProject?: string | undefined
  /** A command replaced the scenario's clients. */
  hasCommand?: boolean
  /** Given if the scenario is an incident, and its subject is the user's program. */
  evaluateIncident?: ((evidence: Evidence) => IncidentEvaluation) | undefined
  fixOfCall?: FixOfCall | undefined
}>

/** The length of a time bucket: a multiple of 250 ms that gives a chart at most 120 buckets. */
export const bucketMillisFor = (loadMillis: number): number =>
  Math.max(1, Math.ceil(loadMillis / BUCKETS_MAX / BUCKET_MILLIS_MIN)) * BUCKET_MILLIS_MIN

export const bucketsOf = (
  samples: ReadonlyArray<Sample>,
  loadMillis: number,
  bucketMillis: number,
): ReadonlyArray<Bucket> => {
  const indexOf = (time: number): number => Math.floor(time / bucketMillis)
  const ends = samples.map((sample) => indexOf(inFlight(sample).to))
  // A call that began during the load may end after it.
  const length = ends.reduce((most, end) => Math.max(most, end + 1), Math.ceil(loadMillis / bucketMillis))
  const groups = Array.from({ length }, (): Sample[] => [])
  for (const sample of samples) groups[indexOf(reportedAt(sample))]?.push(sample)
  const answered = new Map<number, number>()
  for (const end of ends) answered.set(end, (answered.get(end) ?? 0) + 1)
  return groups.map((group, i) => ({
    at: i * bucketMillis,
    calls: group.length,
    answered: answered.get(i) ?? 0,
    errors: errorCounts(group),
    ...latencies(group),
  }))
}

const clientReports = (evidence: Evidence, bucketMillis: number): ReadonlyArray<ClientReport> =>
  clientCalls({}, evidence).map(({ client: { name, kind }, samples, missed, pauseMillis }) => ({
    name,
    kind,
    calls: samples.length,
    failed: samples.filter(({ code }) => code !== OK).length,
    retried: retriedCalls(samples).length,
    retriedErrors: errorCounts(attemptsOf(retriedCalls(samples))),
    missed,
    longestPauseMillis: pauseMillis(),
    errors: errorCounts(samples),
    series: bucketsOf(samples, evidence.endedAt, bucketMillis),
    ...latencies(samples),
  }))

const hsmReports = ({ observations, contents, endedAt }: Evidence, bucketMillis: number): ReadonlyArray<HsmReport> => {
  const zones = new Map(
    observations.flatMap(({ hsms }) => hsms.map((hsm) => [hsm.hsmId, hsm.availabilityZone] as const)),
  )
  return [...zones].map(([hsmId, availabilityZone]) => {
    let before: Readonly<{ at: number; served: number }> | undefined
    const series = observations.flatMap(({ at, hsms }) => {
      const own = hsms.find((hsm) => hsm.hsmId === hsmId)
      if (own === undefined) return []
      const { state, answers, served } = own
      // A lower count means that the HSM has restarted and counts from 0.
      const rate =
        served === undefined || before === undefined || served < before.served
          ? undefined
          : ((served - before.served) * 1000) / Math.max(1, at - before.at)
      before = served === undefined ? undefined : { at, served }
      return [{ at, answers, state, ...(rate === undefined ? {} : { served: Math.round(rate * 10) / 10 }) }]
    })
    const isMember = contents.some((content) => content.hsmId === hsmId && content.isMember)
    const requests = hsmBuckets(observations, hsmId, endedAt, bucketMillis)
    return { hsmId, availabilityZone, isMember, series, requests: { ...hsmTotals(requests), series: requests } }
  })
}

/**
 * Shows the keys or users that the scenario names, and any that are missing on some HSMs. The others are only
 * counted.
 */
const tally = (all: ReadonlyArray<Placement>, hsms: number, named: ReadonlySet<string>): Tally => {
  const isEverywhere = ({ on }: Placement): boolean => on.length === hsms
  const isPlain = (one: Placement): boolean =>
    !named.has(one.name) && (isEverywhere(one) || (one.on.length === 0 && one.acknowledged !== 'made'))
  return {
    shown: all.filter((one) => !isPlain(one)).slice(0, ROWS_MAX),
    onAll: all.filter((one) => isPlain(one) && one.on.length > 0).length,
    onNone: all.filter((one) => isPlain(one) && one.on.length === 0).length,
  }
}

const placements = (
  contents: ReadonlyArray<HsmContent>,
  ledger: ReadonlyMap<string, KeyStatus>,
  namesOn: (content: HsmContent) => Iterable<string>,
): ReadonlyArray<Placement> => {
  const holders = contents.map((content) => ({ hsmId: content.hsmId, names: new Set(namesOn(content)) }))
  const names = new Set([...ledger.keys(), ...holders.flatMap((holder) => [...holder.names])])
  return [...names].sort().map((name) => ({
    name,
    acknowledged: ledger.get(name) ?? 'before the run',
    on: holders.filter((holder) => holder.names.has(name)).map(({ hsmId }) => hsmId),
  }))
}

const keyTally = ({ contents, ledger, scenario, labelOf }: Evidence): Tally => {
  const members = contents.filter(({ isMember }) => isMember)
  const nameOf = new Map(keyNamesOf(scenario).map((key) => [labelOf(key), key]))
  const references = new Map<string, string>()
  for (const { label, reference } of members.flatMap((hsm) => hsm.keys)) {
    references.getOrInsert(label, reference)
  }
  const all = placements(members, ledger.keys, (hsm) => hsm.keys.map(({ label }) => label))
  const named = all.map((one) => {
    const reference = references.get(one.name)
    return { ...one, name: nameOf.get(one.name) ?? one.name, ...(reference === undefined ? {} : { reference }) }
  })
  return tally(named, members.length, new Set(nameOf.values()))
}

const userTally = ({ contents, ledger, scenario }: Evidence): Tally => {
  const members = contents.filter(({ isMember }) => isMember)
  const named = (scenario.timeline ?? []).flatMap((step) =>
    step._tag === 'action' && 'user' in step.action ? [step.action.user] : [],
  )
  return tally(
    placements(members, ledger.users, ({ users }) => users),
    members.length,
    new Set(named),
  )
}

/** A run in which hsmlab itself has failed says nothing about the program. */
const incidentOf = (
  evidence: Evidence,
  promises: Report['promises'],
  facts: ReportFacts,
): Partial<IncidentEvaluation> => {
  const hits = hitsOf(evidence)
  if (facts.evaluateIncident === undefined) return { hits }
  if (facts.isInterrupted) return { hits, incident: { outcome: 'not run', found: 'The run was interrupted.' } }
  const problem =
    evidence.events.find((event) => event.isUnexpected === true && !isProgramFailure(event))?.text ??
    promises.find(({ verdict }) => verdict === 'broken')?.found ??
    evidence.recordingFailure
  if (problem === undefined) {
    const evaluated = facts.evaluateIncident(evidence)
    const isUnknown = evaluated.incident.outcome === 'not hit' && evaluated.hits?.isIncomplete === true
    return isUnknown ? { ...evaluated, incident: { outcome: 'not run', found: evaluated.incident.found } } : evaluated
  }
  return {
    hits,
    incident: { outcome: 'not run', found: `hsmlab has failed, so the run says nothing about the program: ${problem}` },
  }
}

/** Evaluates a run, and puts all results into one report. */
export const makeReport = (evidence: Evidence, facts: ReportFacts): Report => {
  const { scenario, samples, endedAt, spans, convergedMillis } = evidence
  const bucketMillis = bucketMillisFor(samples.reduce((last, sample) => Math.max(last, inFlight(sample).to), endedAt))
  const promises = evaluatePromises(evidence)
  const { incident, hits } = incidentOf(evidence, promises, facts)
  const mayFail = isWaived(incident)
  const events = [...evidence.events, ...wrongResults(evidence)].map((event) =>
    mayFail && isProgramFailure(event) ? { ...event, isUnexpected: false } : event,
  )
  const assertions = assertionsOf(evidence)
    .filter((each) => !(mayFail && isAboutCalls(each)))
    .map((each) => ({
      ...evaluateAssertion(each, evidence),
      ...(facts.hasCommand === true && OF_HSMLAB.has(each._tag) && { isAboutHsmlab: true }),
    }))
  const hasFailed =
    isHarmful(incident) ||
    incident?.outcome === 'not run' ||
    assertions.some(({ holds }) => !holds) ||
    events.some(({ isUnexpected }) => isUnexpected === true)
  const notHit = incident?.outcome === 'not hit' ? 'the incident did not hit the program' : undefined
  const { file, source, expanded, seed, startedAt, environment, isInterrupted } = facts
  return {
    version: 1,
    ...verdictOf(evidence, { isInterrupted, hasFailed, promises, hits, notHit }),
    subject: isAboutProgram(scenario) ? 'program' : 'hsmlab',
    ...(hits !== undefined && { hits }),
    ...(incident !== undefined && { incident }),
    scenario: {
      name: scenario.name,
      description: scenario.description ?? '',
      file,
      source,
      ...(expanded !== undefined && { expanded }),
    },
    seed,
    isStrict: evidence.isStrict,
    rulesOff: evidence.rulesOff,
    isFresh: facts.isFresh === true,
    ...(facts.composeProject !== undefined && { composeProject: facts.composeProject }),
    hsmsAtStart: evidence.observations[0]?.hsms.length ?? 0,
    startedAt,
    loadMillis: Math.round(endedAt),
    bucketMillis,
    environment,
    assertions,
    promises,
    clients: clientReports(evidence, bucketMillis),
    failures: failuresOf(evidence, incident === undefined ? facts.fixOfCall : undefined),
    calls: callsReport(evidence),
    output: evidence.output,
    hsms: hsmReports(evidence, bucketMillis),
    faults: spans.map(({ fault: _fault, ...span }) => span),
    ...(evidence.outages !== undefined && { outages: evidence.outages }),
    gaps: evidence.gaps,
    ...(facts.untried !== undefined && { untried: facts.untried }),
    events: events.toSorted((a, b) => a.at - b.at).map((event) => withStepOutput(event, evidence)),
    keys: keyTally(evidence),
    users: userTally(evidence),
    ...(convergedMillis === undefined ? {} : { convergedMillis }),
  }
}
