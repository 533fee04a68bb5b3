import * as E from 'fp-ts/lib/Either.js'
import type { Fact } from '@hsmlab/event-sourcing'
import type { StoreFailure } from '@hsmlab/ports'
import type { RecordUnreadable } from './failure.ts'
import { type GappedLog, gappedLog } from './gapped-log.ts'
import type { LogOwner } from './open-event-store.ts'
import { type SalvageEnv, salvageLog } from './salvage.ts'
import { startFold, type StateFold } from './state-fold.ts'

/** The recoverable content of a damaged log. */
export type SalvagedState = Readonly<{
  payloads: ReadonlyArray<Uint8Array>
  /** Records that are known to be missing or altered. */
  lost: number
  /** Intact records that depend on lost ones, such as an object in a bucket whose creation is lost. */
  dropped: number
  /** More records may be missing at the end. */
  isLossUnknown: boolean
  /** The alternative to `payloads` if a snapshot has the effect of all lost records. */
  gapped: GappedLog | undefined
}>

/**
 * Selects the payloads that can be applied. `evolve` may change the state before it throws, so the fold is repeated until nothing throws.
 */
const thoseThatFold = <State, Event>(
  fold: StateFold<State, Event>,
  payloads: ReadonlyArray<Uint8Array>,
): ReadonlyArray<Uint8Array> => {
  let state = fold.empty()
  const applies = (fact: Fact<Event>): boolean => {
    try {
      state = fold.evolve(state, fact)
      return true
    } catch {
      return false
    }
  }
  const kept = payloads.filter((payload) => E.exists(applies)(fold.facts.decode(payload)))
  return kept.length === payloads.length ? kept : thoseThatFold(fold, kept)
}

/** Reads the intact records of a damaged log. `RecordUnreadable` means that a later version wrote the log, and must do the repair. */
export const salvageState = async <State, Event>(
  env: SalvageEnv,
  { fold, ...owner }: LogOwner & Readonly<{ fold: StateFold<State, Event> }>,
): Promise<E.Either<StoreFailure | RecordUnreadable, SalvagedState>> => {
  const salvaged = await salvageLog(env, owner)
  if (E.isLeft(salvaged)) return salvaged
  const { records, lost, isLossUnknown } = salvaged.right
  const intact = records.filter((record) => record.sound)
  for (const { position, payload } of intact) {
    const fact = fold.facts.decode(payload)
    if (E.isLeft(fact)) return E.left({ _tag: 'RecordUnreadable', position, cause: fact.left })
  }
  const payloads = thoseThatFold(
    fold,
    intact.map(({ payload }) => payload),
  )
  const gapped =
    lost === 0
      ? undefined
      : gappedLog(env, salvaged.right, ({ revision, state }) => startFold(fold).replay.fromSnapshot(revision, state))
  return E.right({ gapped, payloads, lost, dropped: intact.length - payloads.length, isLossUnknown })
}
