/**
 * Builds the list of actions behind the audit's views, such as the history of a key or a user, and the report. An action is one thing that
 * somebody did: a change, an export, a use, a refusal, a read or a login. The views share this list so that they cannot disagree.
 *
 * No single log has all actions, and concatenating the logs would count some of them several times. There are three sources:
 *
 * 1. The HSMs' logs have changes and logins, but no uses. Each HSM records its own copy of a change. The caller has already joined these
 *    copies into one action each (`across-hsms.ts`), and passes them as `ofHsms`, with the events of the devices (`device-actions.ts`).
 * 2. The client proxies' logs have what no HSM records: counts of uses such as signatures, and refused requests (`counted-actions.ts`).
 * 3. CloudTrail has the AWS calls. A change of a KMS key is also in KMS's own log, and the two records become one action
 *    (`aws-actions.ts`).
 *
 * Each source passes its actions to `visit`, which keeps those that match the key, the caller's filter and the span of time. The logs are
 * streamed, so only these stay in memory. They are then sorted by the Region's clock, which `hsmlab clock forward` can move.
 *
 * An empty list must not be mistaken for proof that nothing happened. The result therefore also states its coverage: `gaps` are periods
 * with lost records, `broken` are logs that could not be read, `blindSpots` are kinds of action that no log records, and `resets` describes
 * discarded history. For a single key, the gaps and blind spots of other sources, and those from before its creation, are left out.
 */

import { handleText } from '@hsmlab/domain'
import type { WholeKey } from '../keys/find-key.ts'
import type { KeyIndex } from '../keys/key-index.ts'
import { firstMicrosOf } from '../keys/material.ts'
import { sinkGaps } from '../keys/sink-gaps.ts'
import { isUsesLog } from '../logs/log-identity.ts'
import type { Logs } from '../logs/log-source.ts'
import { resetsOf } from '../open/resets.ts'
import { watchClocks } from './clock-watch.ts'
import { clockOf } from '../replay/moment.ts'
import { isWithin, type Span } from '../replay/when.ts'
import { type Action, byTime, type Coverage } from './action.ts'
import { awsActions } from './aws-actions.ts'
import { OBJECT_CALLS } from './blind-spots.ts'
import { isCloneRoutine } from './clone-routine.ts'
import { countedActions } from './counted-actions.ts'
import { isInSpan } from './in-span.ts'

/** Actions, oldest first. */
export type ActionList = Coverage & Readonly<{ actions: ReadonlyArray<Action> }>

export type Selection = Readonly<{
  span: Span
  isWhole?: boolean | undefined
  /** The selected actions from the HSM logs. */
  ofHsms: ReadonlyArray<Action>
  /** Limits the list to this key. A KMS key in a key store also has keys in the HSMs. */
  key?: WholeKey
  /** Receives every action on the selected keys, also outside the span, and returns whether to list it. */
  isWanted?: (action: Action) => boolean
}>

const FULL_COVERAGE = { gaps: [], broken: [] } as const

const keyFilter = ({ kms, hsm }: WholeKey): ((action: Action) => boolean) => {
  const names = new Set(hsm.map(({ clusterId, handle }) => `${clusterId} ${handleText(handle)}`))
  return ({ key, clusterId }) => (clusterId === undefined ? key === kms?.key.arn : names.has(`${clusterId} ${key}`))
}

/** When the first part of a key was created. 0 if that is unknown. */
const bornMicrosOf = ({ materialOf }: KeyIndex, { kms, hsm }: WholeKey): number =>
  Math.min(
    kms === undefined ? Infinity : (kms.steps[0]?.atMicros ?? 0),
    ...hsm.map((key) => firstMicrosOf(materialOf(key))),
  )

/** Lists the selected actions of all sources. `index` has the keys of the HSMs and of KMS, and the moves of the Region's clock. */
export const listActions = async (logs: Logs, index: KeyIndex, selection: Selection): Promise<ActionList> => {
  const { span, ofHsms, key, isWhole = false, isWanted = () => true } = selection
  const isOfKey = key === undefined ? () => true : keyFilter(key)
  const actions: Action[] = []
  const visit = (action: Action): void => {
    if (!isWhole && isCloneRoutine(index, action)) return
    if (isOfKey(action) && isWanted(action) && isInSpan(span, action)) actions.push(action)
  }
  for (const action of ofHsms) visit(action)
  const bornMicros = key === undefined ? 0 : bornMicrosOf(index, key)
  const counted = await countedActions(logs, index, visit, bornMicros)
  const visitAwsActions = () => {
    if (key === undefined) return awsActions(logs, index.kmsKeys, {}, visit)
    return key.kms === undefined ? FULL_COVERAGE : awsActions(logs, [key.kms], { substring: key.kms.key.keyId }, visit)
  }
  const concernsHsms = key === undefined || key.hsm.length > 0
  const concernsKms = key === undefined || key.kms !== undefined
  const coverages = [await visitAwsActions(), concernsHsms ? counted : FULL_COVERAGE]
  // CloudTrail marks its own wrong times.
  const usesLog = (log: string): boolean => concernsHsms && (isUsesLog(log) || log === 'controller')
  const clocks = await watchClocks(logs, index.moves, { bounds: [span.fromMicros, span.toMicros], usesLog })
  for (const { reference, atMicros } of actions) clocks.see(reference.slice(0, reference.indexOf('/')), atMicros)
  return {
    actions: actions.sort(byTime),
    usesCountedSinceMicros: counted.usesCountedSinceMicros,
    blindSpots: [...(concernsHsms ? (counted.blindSpots ?? []) : []), ...(concernsKms ? [OBJECT_CALLS] : [])],
    gaps: coverages
      .flatMap(({ gaps }) => gaps)
      .concat(concernsHsms ? sinkGaps(logs, index.moves) : [])
      .filter(({ toMicros, isMisdated }) => isMisdated === true || toMicros >= bornMicros)
      .filter(({ fromMicros, toMicros }) => isWithin(span, fromMicros, toMicros - fromMicros + 1))
      .concat(clocks.gaps()),
    broken: [
      ...index.broken.filter(({ departure }) => (departure?.atMicros ?? Infinity) >= bornMicros),
      ...coverages.flatMap(({ broken }) => broken),
    ],
    ...clockOf(index.moves),
    ...resetsOf(logs, index.moves),
  }
}
