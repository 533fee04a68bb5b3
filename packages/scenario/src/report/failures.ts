import { isOwnClient } from '../file/uses.ts'
import type { Evidence, SeenCall } from '../evaluate/evidence.ts'
import { OK, type Sample } from '../load/samples.ts'
import { isFailure } from './program-calls.ts'
import type { Failure } from './report.ts'

/** The maximum number of failure kinds in a report. */
const FAILURES_MAX = 20

/** Normalizes a reason, so that reasons that differ only in numbers and ids are grouped together. */
const kindOf = (why = ''): string => why.replaceAll(/\b(?:hsm-)\w+|[\da-f-]*\d[\da-f-]*/gi, '#')

const callText = ({ name, result, reason }: SeenCall): string =>
  `${name} gave ${result}${reason === undefined ? '' : `: ${reason}`}`

/** The client and hsmlab read their clocks at slightly different times. */
const SLACK_MILLIS = 5

/**
 * Finds hsmlab's reason for a client's failed call. For a command or a request, this is the last call that failed during it, which may
 * belong to another program.
 */
const causeOf = ({ code, at, millis }: Sample, isOwn: boolean, failed: ReadonlyArray<SeenCall>): string | undefined => {
  const meanwhile = failed.filter((call) => call.at >= at - SLACK_MILLIS && call.at <= at + millis + SLACK_MILLIS)
  const call = isOwn ? meanwhile.at(-1) : meanwhile.find(({ result }) => result === code)
  return call && callText(call)
}

type Group = { first: Sample; count: number; during: Set<string> }

/** The failed calls by client, code and reason, with the faults that were active. The most frequent come first. */
export const failuresOf = ({ scenario, samples, spans, calls }: Evidence): ReadonlyArray<Failure> => {
  const groups = new Map<string, Group>()
  for (const sample of samples) {
    const { client, code, why, at, millis } = sample
    if (code === OK) continue
    const key = `${client} ${code} ${kindOf(why)}`
    const group = groups.get(key) ?? { first: sample, count: 0, during: new Set() }
    groups.set(key, group)
    group.count += 1
    for (const { from, to = Infinity, text } of spans) if (from <= at + millis && to >= at) group.during.add(text)
  }
  const failed = calls.filter(isFailure)
  return [...groups.values()]
    .toSorted((a, b) => b.count - a.count)
    .slice(0, FAILURES_MAX)
    .map(({ first, count, during }) => {
      const { code, why, at } = first
      const client = scenario.load?.[first.client]
      const cause = causeOf(first, client !== undefined && isOwnClient(client), failed)
      const reasons = { ...(why !== undefined && { why }), ...(cause !== undefined && { cause }) }
      return { of: client?.name ?? '', code, ...reasons, count, firstAt: at, during: [...during] }
    })
}
