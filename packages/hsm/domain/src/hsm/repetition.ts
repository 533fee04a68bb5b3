import * as E from 'fp-ts/lib/Either.js'
import { rejection } from '@hsmlab/pkcs11'
import type { CommandId, KeyHandle } from '../identifiers.ts'
import type { HsmDecision, HsmEvent } from './messages.ts'
import type { HsmState } from './state.ts'

/**
 * The decision for a command whose id is already in the log: the original reply, and no new events. Returns `undefined` for a new command.
 * An id that belongs to another kind of command is refused, because success would be reported for work that was never done.
 */
export const repetition = <Reply>(
  { commands }: HsmState,
  commandId: CommandId,
  type: HsmEvent['type'],
  answer: (handles: ReadonlyArray<KeyHandle>) => Reply,
): HsmDecision<Reply> | undefined => {
  const before = commands.get(commandId)
  if (before === undefined) return undefined
  if (before.type !== type) {
    return { events: [], reply: E.left(rejection('CKR_ARGUMENTS_BAD', 'The command id is that of another command.')) }
  }
  return { events: [], reply: E.right(answer(before.handles as ReadonlyArray<KeyHandle>)) }
}
