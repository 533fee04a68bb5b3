import { setTimeout } from 'node:timers/promises'
import { isDeepStrictEqual } from 'node:util'
import * as E from 'fp-ts/lib/Either.js'
import { type ControlClient, isRemote, type InstanceAddress } from '@hsmlab/adapter-node/local'
import { closest, countText } from '@hsmlab/base'
import { KEY_USES_LOG } from '@hsmlab/client-proxy/key-uses'
import type { AsyncResult, ClientSettings, Problem, ResetRecord } from '@hsmlab/operator-api'
import { serviceOf } from '../logs/log-names.ts'
import type { Logs } from '../logs/log-source.ts'
import { type Bookmarks, type LogLengths, withBookmarks } from '../logs/scan-log.ts'
import { resetNotes } from '../open/resets.ts'
import { withAllLogs } from '../open/with-logs.ts'
import { clientSettingsIn } from './client-settings.ts'
import { lacksUses } from './discarded-uses.ts'
import { evaluateFacts, type EvaluationOptions } from './evaluate-facts.ts'
import { factsIn, type FactsOptions, type IndexedLogs } from './facts-in.ts'
import type { Facts } from './facts.ts'
import type { Finding, FindingsReport } from './finding.ts'

/** `isCurrentOnly` leaves out the findings from history that resets have discarded. So does `at`. */
export type FindingsOptions = FactsOptions &
  Pick<EvaluationOptions, 'keyManagers' | 'accepted'> &
  Readonly<{ isCurrentOnly?: boolean | undefined }>

/** A report, and its input. */
export type Evaluation = Readonly<{ report: FindingsReport; facts: Facts; record: ResetRecord | undefined }>

/** The settings of all client proxies. `isWhole` is false if a proxy is unreachable. */
const settingsOf = async (
  instance: InstanceAddress,
  { sources, readFromFolder = [] }: Logs,
  control: ControlClient | undefined,
): AsyncResult<Readonly<{ proxies: ReadonlyArray<ClientSettings>; isWhole: boolean }>> => {
  const isFirstHere =
    control === undefined
      ? sources.every(({ log, absent }) => log !== KEY_USES_LOG || absent === undefined)
      : readFromFolder.includes(serviceOf(KEY_USES_LOG))
  const here = isFirstHere && !isRemote(instance) ? [await clientSettingsIn(instance)] : []
  const answer = await control?.call('clientSettings', {})
  if (answer === undefined) return E.right({ proxies: here, isWhole: isFirstHere })
  if (E.isLeft(answer)) return answer
  const { proxies, silent } = answer.right
  return E.right({ proxies: [...here, ...proxies], isWhole: silent <= here.length })
}

/** A mistyped name would cause false findings for the keys of the real key manager. */
const unknownManager = ({ clusters }: Facts, keyManagers: ReadonlyArray<string>): Problem | undefined => {
  const known = clusters.flatMap(({ hsms, keys }) => [
    ...hsms.flatMap(({ users }) => [...users].flatMap(([name, { role }]) => (role === 'crypto-user' ? [name] : []))),
    ...new Set([...keys.values()].map(({ owner }) => owner)),
  ])
  const unknown = keyManagers.find((name) => !known.includes(name))
  if (unknown === undefined) return undefined
  const near = closest(unknown, [...new Set(known)])
  const fix = near === undefined ? 'To see the users: cloudhsm-cli user list' : `Did you mean ${near}?`
  return { code: 'UserUnknown', message: `The key manager ${unknown} is not a crypto user of any cluster. ${fix}` }
}

/** Applies the rules, adds the findings from before resets, and says how far they cover the discarded history. */
const evaluationOf = (
  facts: Facts,
  record: ResetRecord | undefined,
  options: FindingsOptions & EvaluationOptions,
): Evaluation => {
  const isCovered = options.at === undefined && options.isCurrentOnly !== true
  const report = evaluateFacts(facts, {
    ...options,
    discarded: isCovered ? record?.findings : [],
    lacksUses: options.lacksUses === true || lacksUses(record),
  })
  if (record === undefined) return { report, facts, record }
  const unevaluated = isCovered ? record.resets.unevaluated : undefined
  const notes = [
    ...resetNotes(facts),
    isCovered
      ? 'The findings include those that held just before a reset. To leave them out: --current'
      : 'The findings from discarded history are left out.',
    ...(isCovered && options.keyManagers?.length ? ['Discarded history was evaluated without --key-manager.'] : []),
    ...(unevaluated === undefined
      ? []
      : [
          `INCOMPLETE: The findings of ${countText(unevaluated.count, 'discarded period')} are not all known. ${unevaluated.why}`,
        ]),
    ...(lacksUses(record) ? ['No key is reported as unused, because not all discarded uses are known.'] : []),
    ...report.notes,
  ]
  return { report: { ...report, notes, ...(unevaluated && { isIncomplete: true }) }, facts, record }
}

/** The lengths of the logs at the checkpoints of an instance, and the bookmarks that earlier evaluations have left there. */
export type ReadHistory = Readonly<{ bookmarks: Bookmarks; checkpoints: ReadonlyArray<LogLengths> }>

/** The open logs of an instance. `indexed` must not be combined with the option `at`. */
type OpenLogs = Readonly<{ logs: Logs; control: ControlClient | undefined; indexed?: IndexedLogs }>

const evaluateIn = async (
  instance: InstanceAddress,
  { logs, control, indexed }: OpenLogs,
  options: FindingsOptions & EvaluationOptions,
): AsyncResult<Evaluation> => {
  const facts = await factsIn(logs, options, indexed)
  if (E.isLeft(facts)) return facts
  if (options.at !== undefined) {
    const { report, ...input } = evaluationOf(facts.right, logs.resetRecord, options)
    const note = "The key availability check is not evaluated: the clients' settings have no history."
    const stale = report.stale.filter(({ pattern }) => !pattern.startsWith('availability-check-off'))
    return E.right({ ...input, report: { ...report, stale, notes: [...report.notes, note] } })
  }
  const unknown = unknownManager(facts.right, options.keyManagers ?? [])
  if (unknown !== undefined) return E.left(unknown)
  const settings = await settingsOf(instance, logs, control)
  if (E.isLeft(settings)) return settings
  const { proxies, isWhole } = settings.right
  const unread = [...proxies.flatMap((each) => each.unread), ...(isWhole ? [] : ['a client proxy is out of reach.'])]
  const waivedChecks = proxies.flatMap(({ waived }) => waived)
  return E.right(evaluationOf(facts.right, logs.resetRecord, { ...options, waivedChecks, unreadSettings: unread }))
}

const evaluateAtCut = (
  instance: InstanceAddress,
  options: FindingsOptions & EvaluationOptions,
  known?: ReadHistory,
): AsyncResult<Evaluation> =>
  withAllLogs(instance, (all, control) => {
    const logs = known === undefined ? all : withBookmarks(all, known.bookmarks, known.checkpoints)
    return evaluateIn(instance, { logs, control }, options)
  })

const findingsAtCut = async (
  instance: InstanceAddress,
  options: FindingsOptions,
  open?: OpenLogs,
): AsyncResult<FindingsReport> =>
  E.map(({ report }: Evaluation) => report)(
    await (open === undefined ? evaluateAtCut(instance, options) : evaluateIn(instance, open, options)),
  )

/** The findings of the present logs, for the record of resets. Unlike `findings`, it never waits for a command in progress. */
export const evaluateNow = (
  instance: InstanceAddress,
  progress: FactsOptions['progress'],
  known?: ReadHistory,
): AsyncResult<Evaluation> =>
  // The uses by later tests are not known yet.
  evaluateAtCut(instance, { isCurrentOnly: true, lacksUses: true, progress }, known)

/** A user management command reaches the HSMs one after the other. Within this time it reaches all HSMs that respond. */
const USER_COMMAND_MILLIS = 2000

/** Whether the finding may be caused by a user management command that had not yet reached all HSMs at `atMicros`. */
const mayBeInFlight = ({ rule, evidence }: Finding, atMicros: number): boolean =>
  rule === 'users-out-of-step' && evidence.some((each) => atMicros - (each.atMicros ?? 0) < USER_COMMAND_MILLIS * 1000)

/**
 * Finds the security problems of a data folder, now or `at` a point in its history. The instance may be running or stopped. Fails like
 * `factsIn`, and with `UserUnknown` if a key manager does not currently exist in any cluster.
 */
export const findings = async (
  instance: InstanceAddress,
  options: FindingsOptions = {},
  open?: OpenLogs,
): AsyncResult<FindingsReport> => {
  const first = await findingsAtCut(instance, options, open)
  if (E.isLeft(first) || options.at !== undefined) return first
  const doubtful = first.right.findings.filter((each) => mayBeInFlight(each, first.right.atMicros))
  if (doubtful.length === 0) return first
  await setTimeout(USER_COMMAND_MILLIS)
  const second = await findingsAtCut(instance, options)
  if (E.isLeft(second)) return second
  // If the command has completed in the meantime, the evidence differs.
  const isConfirmed = (each: Finding): boolean =>
    !doubtful.includes(each) || second.right.findings.some(({ evidence }) => isDeepStrictEqual(evidence, each.evidence))
  return E.right({ ...first.right, findings: first.right.findings.filter(isConfirmed) })
}
