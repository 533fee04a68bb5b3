import * as E from 'fp-ts/lib/Either.js'
import {
  describeOpenFailure,
  type HasSha256,
  isDamage,
  type LogStorage,
  type OpenFailure,
  openStateLog,
  type RecordUnreadable,
  type StateFold,
  type StateLog,
} from '@hsmlab/event-store'
import type { HasClock, HasLogger } from '@hsmlab/ports'
import { KEY_USES_LOG, type Loss, type UseEvent, useFacts } from './events.ts'
import { salvageUses } from './salvage-uses.ts'

/** A loss, with the time of its detection. */
export type NoticedLoss = Loss & Readonly<{ atMicros: number }>

/** `hasBegun`: the log has the event `RecordingBegan`. */
type UseLogState = Readonly<{ losses: ReadonlyArray<NoticedLoss>; hasBegun: boolean }>

export type UseLog = StateLog<UseLogState, UseEvent>

export type UseLogEnv = HasSha256 & HasClock & HasLogger & LogStorage

const useFold: StateFold<UseLogState, UseEvent> = {
  empty: () => ({ losses: [], hasBegun: false }),
  evolve: (state, { at, event }) => {
    if (event.type === 'RecordingBegan') return { ...state, hasBegun: true }
    if (event.type !== 'UsesLost') return state
    const { type: _, ...loss } = event
    return { ...state, losses: [...state.losses, { ...loss, atMicros: at }] }
  },
  facts: useFacts,
  snapshots: { version: 2, stringify: JSON.stringify, revive: (json) => json as UseLogState },
}

/**
 * Opens the log of key uses. A damaged log is rebuilt from its intact records, plus a record of the loss. `readsAll` verifies from the
 * first record instead of the newest snapshot.
 */
export const openUseLog = async (
  env: UseLogEnv,
  macKey: Uint8Array,
  readsAll = false,
): Promise<E.Either<OpenFailure | RecordUnreadable, UseLog>> => {
  const { clock, logger, replacement } = env
  const owner = { identity: KEY_USES_LOG, macKey }
  const options = { ...owner, fold: readsAll ? { ...useFold, snapshots: undefined } : useFold, now: clock.wallMicros }
  const opened = await openStateLog(env, options)
  if (E.isRight(opened) || replacement === undefined || !isDamage(opened.left)) return opened
  const why = describeOpenFailure(opened.left, KEY_USES_LOG)
  const salvaged = await salvageUses({ ...env, replacement }, owner, opened.left)
  if (E.isLeft(salvaged)) {
    logger.log('error', 'the damaged log of key uses cannot be made anew', { why, cause: salvaged.left._tag })
    return opened
  }
  logger.log('error', 'the log of key uses was damaged, and is made anew', { why })
  return openStateLog({ ...env, create: false }, options)
}
