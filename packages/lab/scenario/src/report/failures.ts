import type { Evidence, SeenCall } from '../evaluate/evidence.ts'
import { callText, INJECTED } from '../evaluate/format.ts'
import { harmedCalls } from '../evaluate/hits.ts'
import { isOwnClient } from '../file/uses.ts'
import { inFlight, OK, reportedAt, type Sample } from '../load/samples.ts'
import type { RunEvent } from '../ports/events.ts'
import type { FixOfCall } from './incident.ts'
import { isFailure } from './program-calls.ts'
import type { Failure, Report } from './report.ts'

/** The run has ended its faults by the time that the report is read. */
const HEAL_HINT = ' End it with: hsmlab chaos heal'

/** Past this number of failure kinds, a report lists only the most frequent one of each client and code. */
const FAILURES_MAX = 20

/** Normalizes a reason, so that reasons that differ only in numbers and ids are grouped together. */
const kindOf = (why = ''): string => why.replaceAll(/\b(?:hsm-)\w+|[\da-f-]*\d[\da-f-]*/gi, '#')

/** The client and hsmlab read their clocks at slightly different times. */
const SLACK_MILLIS = 5

/**
 * Finds hsmlab's reason for a client's failed call. For a command or a request, this is the last call that failed during it, which may
 * belong to another program.
 */
const causeOf = (sample: Sample, isOwn: boolean, failed: ReadonlyArray<SeenCall>): SeenCall | undefined => {
  const { from, to } = inFlight(sample)
  const meanwhile = failed.filter((call) => call.at >= from - SLACK_MILLIS && call.at <= to + SLACK_MILLIS)
  return isOwn ? meanwhile.at(-1) : meanwhile.find(({ result }) => result === sample.code)
}

/** The maximum number of output lines for one failure. The last ones are kept. */
const OUTPUT_LINES_MAX = 20

const printed = (
  { output }: Evidence,
  from: number,
  to: number,
  isOf: (of: string) => boolean,
): ReadonlyArray<string> =>
  output.lines
    .filter(({ at, of }) => at >= from && at <= to && isOf(of))
    .map(({ text }) => text)
    .slice(-OUTPUT_LINES_MAX)

/** Adds the output of its command to a failed step. */
export const withStepOutput = (event: RunEvent, evidence: Evidence): Report['events'][number] => {
  const { step, at, isUnexpected } = event
  if (isUnexpected !== true || step?.isCommand !== true) return event
  // The output of the program belongs to a failed step only if that step has restarted it.
  const server = step.action === 'restart' ? 'readiness' : 'program'
  const others = [server, ...(evidence.scenario.load ?? []).map(({ name }) => name)]
  return { ...event, output: printed(evidence, step.from, at, (of) => !others.includes(of)) }
}

/** A Java stack trace ends with its cause, which is hsmlab's own message for an injected error. An earlier line is the program's. */
const ownReason = (why: string | undefined, output: ReadonlyArray<string>): string | undefined => {
  if (why?.includes(INJECTED) !== true) return why
  const errors = output.filter((line) => /^(?!\s|libhsmlab).*(?:error|exception|fail|CKR_)/i.test(line))
  return errors.findLast((line) => !line.includes(INJECTED)) ?? errors[0] ?? why
}

type Group = { first: Sample; count: number; during: Set<string> }

/** The failed calls by client, code and reason, with the faults that were active. The most frequent come first. */
export const failuresOf = (evidence: Evidence, fixOfCall?: FixOfCall): ReadonlyArray<Failure> => {
  const { scenario, samples, calls, outages = [] } = evidence
  const spans = [
    ...evidence.spans,
    ...outages.filter(({ isOutside }) => isOutside).map((each) => ({ ...each, from: each.earliest ?? each.from })),
  ].toSorted((a, b) => a.from - b.from)
  const groups = new Map<string, Group>()
  for (const sample of samples) {
    const [{ client, code, why }, sent] = [sample, inFlight(sample)]
    if (code === OK) continue
    const key = `${client} ${code} ${kindOf(why)}`
    const group = groups.getOrInsertComputed(key, () => ({ first: sample, count: 0, during: new Set() }))
    group.count += 1
    // A failure that first occurred before any fault is not attributed to the faults that overlap its repetitions.
    if (spans.every(({ from }) => from > group.first.at + group.first.millis)) continue
    for (const { from, to = Infinity, text } of spans) if (from <= sent.to && to >= sent.from) group.during.add(text)
  }
  const needsMoreHsms = scenario.program === undefined && (evidence.observations[0]?.hsms.length ?? 0) < 3
  const harmed = new Set(harmedCalls(evidence))
  const failed = calls.filter(isFailure)
  const sorted = [...groups.values()].toSorted((a, b) => b.count - a.count)
  const mostFrequent = new Set(
    new Map(sorted.toReversed().map((each) => [`${each.first.client} ${each.first.code}`, each])).values(),
  )
  return sorted
    .filter((group, i) => i < FAILURES_MAX || mostFrequent.has(group))
    .map(({ first, count, during }) => {
      const [{ code }, sent] = [first, inFlight(first)]
      const client = scenario.load?.[first.client]
      const isOwn = client !== undefined && isOwnClient(client)
      const sources = [client?.name, ...(isOwn ? ['program'] : [])]
      const output = printed(evidence, sent.from, sent.to, (of) => sources.includes(of))
      const why = ownReason(first.why, output)
      const call = causeOf(first, isOwn, failed)
      const fix = isOwn && call !== undefined && harmed.has(call) ? fixOfCall?.(call, needsMoreHsms) : undefined
      const reasons = {
        ...(why !== undefined && { why }),
        ...(call && { cause: callText(call).replace(HEAL_HINT, '') }),
        ...(fix && { fix }),
      }
      const earlier = during.size === 0 ? spans.findLast(({ from }) => from <= sent.from) : undefined
      return {
        of: client?.name ?? '',
        code,
        ...reasons,
        ...(output.length > 0 && { output }),
        count,
        firstAt: reportedAt(first),
        during: [...during],
        ...(earlier !== undefined && { after: earlier.text }),
      }
    })
}
