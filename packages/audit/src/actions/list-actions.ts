import type { WholeKey } from '../keys/find-key.ts'
import { handleText } from '../keys/hsm-key.ts'
import type { KeyIndex } from '../keys/key-index.ts'
import type { Logs } from '../logs/log-source.ts'
import { resetsOf } from '../open/resets.ts'
import { clockOf } from '../replay/moment.ts'
import { isWithin, type Span } from '../replay/when.ts'
import { type Action, byTime, type Coverage } from './action.ts'
import { awsActions } from './aws-actions.ts'
import { OBJECT_CALLS } from './blind-spots.ts'
import { countedActions } from './counted-actions.ts'
import { isInSpan } from './in-span.ts'

/** Actions, oldest first. */
export type ActionList = Coverage & Readonly<{ actions: ReadonlyArray<Action> }>

export type Selection = Readonly<{
  span: Span
  /** The selected actions from the HSM logs. */
  ofHsms: ReadonlyArray<Action>
  /** Limits the other logs to this key. */
  key?: WholeKey
  /** Receives every action, also outside the span, and returns whether to list it. */
  isWanted?: (action: Action) => boolean
}>

const NO_LOSS = { gaps: [], broken: [] } as const

const isAbout = ({ kms, hsm }: WholeKey): ((action: Action) => boolean) => {
  const names = new Set(hsm.map(({ clusterId, handle }) => `${clusterId} ${handleText(handle)}`))
  return ({ key, clusterId }) => (clusterId === undefined ? key === kms?.key.arn : names.has(`${clusterId} ${key}`))
}

/**
 * The one list of actions behind every audit view. It joins the HSM logs with the counts of uses, KMS and CloudTrail. Logs are streamed,
 * so only the selected actions are held in memory.
 */
export const listActions = async (logs: Logs, index: KeyIndex, selection: Selection): Promise<ActionList> => {
  const { span, ofHsms, key, isWanted = () => true } = selection
  const isOfKey = key === undefined ? () => true : isAbout(key)
  const actions: Action[] = []
  const visit = (action: Action): void => {
    if (isOfKey(action) && isWanted(action) && isInSpan(span, action)) actions.push(action)
  }
  for (const action of ofHsms) visit(action)
  const counted = await countedActions(logs, index, visit)
  const readAws = () => {
    if (key === undefined) return awsActions(logs, index.kmsKeys, {}, visit)
    return key.kms === undefined ? NO_LOSS : awsActions(logs, [key.kms], { substring: key.kms.key.keyId }, visit)
  }
  const losses = [await readAws(), key?.hsm.length === 0 ? NO_LOSS : counted]
  return {
    actions: actions.sort(byTime),
    usesCountedSinceMicros: counted.usesCountedSinceMicros,
    blindSpots: [
      ...((key?.hsm.length === 0 ? undefined : counted.blindSpots) ?? []),
      ...(key === undefined || key.kms !== undefined ? [OBJECT_CALLS] : []),
    ],
    gaps: losses
      .flatMap(({ gaps }) => gaps)
      .filter(({ fromMicros, toMicros }) => isWithin(span, fromMicros, toMicros - fromMicros + 1)),
    broken: [...index.broken, ...losses.flatMap(({ broken }) => broken)],
    ...clockOf(index.moves),
    ...resetsOf(logs, index.moves),
  }
}
