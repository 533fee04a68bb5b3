import * as E from 'fp-ts/lib/Either.js'
import type { InstanceAddress } from '@hsmlab/adapter-node/local'
import { instanceResets, resetNotes, withResetNote } from '@hsmlab/audit'
import { EXIT, lazyResult, type Outcome } from './outcome.ts'

/** These errors may be about something that a reset has discarded. */
const NOT_FOUND = /^(?:KeyUnknown|NoRecords?)$/

/** Adds the notice of resets to a result whose JSON is an object. */
export const withResets = async (instance: InstanceAddress, outcome: Outcome): Promise<Outcome> => {
  if (E.isLeft(outcome) && !NOT_FOUND.test(outcome.left.code)) return outcome
  const found = await instanceResets(instance)
  if (E.isLeft(found)) return found
  if (found.right.resets === undefined) return outcome
  if (E.isLeft(outcome)) return E.left(withResetNote(outcome.left, found.right))
  return E.right(
    lazyResult(
      () => ({ ...(outcome.right.json as object), ...found.right }),
      () => [outcome.right.text, '', ...resetNotes(found.right)].join('\n'),
      outcome.right.exit ?? EXIT.done,
    ),
  )
}

/** For commands that print records in a fixed format: passes the notice of resets to `warn`. */
export const warnOfResets = async (instance: InstanceAddress, warn: (text: string) => void): Promise<void> => {
  const found = await instanceResets(instance)
  for (const note of E.isLeft(found) ? [found.left.message] : resetNotes(found.right)) warn(note)
}

/** Whether a reset has discarded a part of the history. `withResets` reports it if that cannot be read. */
export const hasResets = async (instance: InstanceAddress): Promise<boolean> => {
  const found = await instanceResets(instance)
  return E.isRight(found) && found.right.resets !== undefined
}
