import { countText } from '@hsmlab/base'
import { seconds } from '@hsmlab/html-report'
import type { ParamsOf } from '../file/assertions.ts'
import { attemptsOf, isNotStarted, OK, type Sample } from '../load/samples.ts'
import type { AssertionResult } from './assertions.ts'
import { type CallSelection, type ClientCalls, clientCalls } from './client-calls.ts'
import type { Evidence } from './evidence.ts'
import { clientName, errorsText, exactPercent, missedText, percent, timesText, unitOf } from './format.ts'
import { actualWindow } from './schedule.ts'
import { dueTimes, errorCounts, latencies, percentile, retriedCalls, successRate } from './statistics.ts'

/** A smaller move of a window is not reported. */
const MOVED_MILLIS_MIN = 250

const windowText = (from: number | undefined, to: number | undefined): string =>
  `from ${seconds(from ?? 0)} to ${to === undefined || to === Infinity ? 'the end' : seconds(to)}`

export const clientsText = ({ of, from, to }: CallSelection): string => {
  const client = of === undefined ? 'all clients' : clientName(of)
  return (from ?? to) === undefined ? client : `${client} ${windowText(from, to)}`
}

const movedText = ({ from, to }: CallSelection, { schedule }: Evidence): string => {
  const actual = actualWindow(schedule, { ...(from !== undefined && { from }), ...(to !== undefined && { to }) })
  const moved = Math.max(Math.abs(actual.from - (from ?? 0)), to === undefined ? 0 : actual.to - to)
  return moved < MOVED_MILLIS_MIN ? '' : `; measured ${windowText(actual.from, actual.to)}, because steps were late`
}

const samplesOf = (clients: ReadonlyArray<ClientCalls>): ReadonlyArray<Sample> =>
  clients.flatMap(({ samples }) => samples)

const codesText = (samples: ReadonlyArray<Sample>): string => {
  const errors = errorsText(errorCounts(samples))
  return errors === '' ? 'no errors' : `errors: ${errors}`
}

/** The largest value among the clients, and a remark that names its client if there are several. */
const worst = (
  clients: ReadonlyArray<ClientCalls>,
  measure: (calls: ClientCalls) => number | undefined,
): Readonly<{ millis: number; whose: string }> | undefined =>
  clients
    .flatMap((calls) => {
      const millis = measure(calls)
      return millis === undefined
        ? []
        : { millis, whose: clients.length > 1 ? ` (${clientName(calls.client.name)})` : '' }
    })
    .toSorted((a, b) => b.millis - a.millis)[0]

/** One failed call does not show that a client is dead, unless it took most of the client's time in the window. */
const isDead = ({ client, samples, missed, window }: ClientCalls, { endedAt }: Evidence): boolean => {
  const [from, to] = [Math.max(window.from, client.start ?? 0), Math.min(window.to, client.stop ?? Infinity, endedAt)]
  const hasHung = samples.some(
    ({ at, millis }) => Math.min(at + millis, to) - Math.max(at, from) > Math.abs(to - from) / 2,
  )
  return (hasHung || samples.length + missed.whileFailing > 1) && samples.every(({ code }) => code !== OK)
}

export const evaluateSuccessRate = (params: ParamsOf<'successRate'>, evidence: Evidence): AssertionResult => {
  const clients = clientCalls(params, evidence)
  const samples = samplesOf(clients)
  const sum = (kind: 'whileFailing' | 'behind'): number => clients.reduce((all, { missed }) => all + missed[kind], 0)
  const missed = { whileFailing: sum('whileFailing'), behind: sum('behind') }
  const rate = successRate(samples, missed.whileFailing)
  const unit = unitOf(params.of === undefined ? undefined : clients[0]?.client.kind)
  const counts = `${samples.filter(({ code }) => code === OK).length} of ${countText(samples.length + missed.whileFailing, unit)}`
  const dead = params.atLeast > 0 && clients.length > 1 ? clients.filter((calls) => isDead(calls, evidence)) : []
  const deadText = dead.map(({ client }) => `, but none of ${clientName(client.name)}`).join('')
  const retried = retriedCalls(samples).length
  const repeated = retried === 0 ? '' : `, ${retried} of them after a retry`
  const errors = retried > 0 && rate === 1 ? '' : `; ${codesText(samples)}`
  const found =
    rate === undefined
      ? `no ${unit}s`
      : `${counts} succeeded (${percent(rate)})${repeated}${deadText}${errors}${missedText(missed)}`
  const share = params.atLeast === 1 ? 'all' : `at least ${exactPercent(params.atLeast)} of the`
  return {
    text: `${share} ${unit}s of ${clientsText(params)} succeed`,
    holds: rate !== undefined && rate >= params.atLeast && dead.length === 0,
    found: found + movedText(params, evidence),
  }
}

export const evaluateLongestPause = (params: ParamsOf<'longestPause'>, evidence: Evidence): AssertionResult => {
  const clients = clientCalls(params, evidence)
  const { millis = 0, whose = '' } = worst(clients, ({ pauseMillis }) => pauseMillis()) ?? {}
  const hasEvidence = millis > 0 || samplesOf(clients).length > 0
  return {
    text: `no pause of ${clientsText(params)} is longer than ${seconds(params.atMost)}`,
    holds: hasEvidence && millis <= params.atMost,
    found: (hasEvidence ? `the longest was ${seconds(millis)}${whose}` : 'no calls') + movedText(params, evidence),
  }
}

export const evaluateSlowestCall = (params: ParamsOf<'slowestCall'>, evidence: Evidence): AssertionResult => {
  const max = worst(clientCalls(params, evidence), ({ samples }) => latencies(samples)?.max)
  const found = max === undefined ? 'no calls' : `the slowest took ${seconds(max.millis)}${max.whose}`
  return {
    text: `no call of ${clientsText(params)} takes longer than ${seconds(params.atMost)}`,
    holds: max !== undefined && max.millis <= params.atMost,
    found: found + movedText(params, evidence),
  }
}

/** A call that a slow client never sent has waited until the end of the load. Without those, one stall would count as one slow call. */
export const evaluateP99 = (params: ParamsOf<'p99'>, evidence: Evidence): AssertionResult => {
  const p99 = worst(clientCalls(params, evidence), ({ samples, backlog, window }) => {
    const waits = backlog.flatMap((calls) => dueTimes(calls, window).map((due) => evidence.endedAt - due))
    const all = [...samples.map(({ millis }) => millis), ...waits].toSorted((a, b) => a - b)
    return percentile(all, 0.99)
  })
  const found = p99 === undefined ? 'no calls' : `p99 was ${seconds(p99.millis)}${p99.whose}`
  return {
    text: `99 % of the calls of ${clientsText(params)} take at most ${seconds(params.atMost)}`,
    holds: p99 !== undefined && p99.millis <= params.atMost,
    found: found + movedText(params, evidence),
  }
}

/** `only` limits the calls that failed for good. `atLeast` also counts retried attempts, which show that a fault has reached its client. */
export const evaluateErrors = (params: ParamsOf<'errors'>, evidence: Evidence): AssertionResult => {
  const samples = samplesOf(clientCalls(params, evidence))
  const { only, atLeast = 0 } = params
  const failures = attemptsOf(samples).filter(({ code }) => code !== OK)
  const parts = [
    ...(only === undefined ? [] : [only.length === 0 ? 'do not fail' : `fail only with ${only.join(', ')}`]),
    ...(atLeast === 0 ? [] : [`fail at least ${timesText(atLeast)}`]),
  ]
  const isNamed = only === undefined || samples.every(({ code }) => code === OK || only.includes(code))
  const counted = failures.filter(({ code }) => only?.includes(code) ?? !isNotStarted(code))
  const retried = samples.some((sample) => sample.retried !== undefined) ? ', including retried attempts' : ''
  const notStarted =
    only === undefined && counted.length < failures.length ? '; a command that cannot be started does not count' : ''
  return {
    text: `calls of ${clientsText(params)} ${parts.join(', and ')}`,
    holds: samples.length > 0 && isNamed && counted.length >= atLeast,
    found:
      (samples.length === 0 ? 'no calls' : codesText(attemptsOf(samples)) + retried + notStarted) +
      movedText(params, evidence),
  }
}
