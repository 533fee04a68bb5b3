import * as E from 'fp-ts/lib/Either.js'
import { encodeKeyMaterial } from '@hsmlab/crypto'
import {
  type Caller,
  creationRefusal,
  type HsmDecision,
  type HsmEvent,
  type HsmState,
  type KeyCount,
  keyTypeRefusal,
  repeatedCreation,
} from '@hsmlab/domain/hsm'
import type { CommandId, KeyHandle } from '@hsmlab/domain'
import { type Rejection, rejection } from '@hsmlab/pkcs11'
import { KEY_UNUSABLE } from '../operations/crypto-refusal.ts'
import type { HsmCore } from '../device/hsm-core.ts'
import { wipe } from './key-material.ts'
import type { MaskingKey, UnsealedKey } from './masking-key.ts'
import { callerOf, rememberCommand, type Session, type SessionKey } from '../channel/session-table.ts'
import { goneSince } from '../operations/still-there.ts'

export type Handles = ReadonlyArray<KeyHandle>
type HandlesResult = E.Either<Rejection, Handles>
type Command = Readonly<{ caller: Caller; commandId: CommandId; volatile: KeyCount }>

/** New keys, and the events that record them. Session keys exist in memory, token keys on the log. */
export type NewKeys = Readonly<{
  keys: ReadonlyArray<UnsealedKey>
  sessionEvent: (session: number) => HsmEvent
  decide: (state: HsmState, command: Command, mask: MaskingKey['mask']) => HsmDecision<Handles>
}>

export type Creation = Readonly<{
  /** The event type by which a retry finds the keys of the first attempt. */
  event: Parameters<typeof repeatedCreation>[2]
  /** The number of new keys, as far as it is known from the request. */
  more: KeyCount
  /** The reason to refuse. It is checked before the work and again after it, because keys may have changed. */
  refusal?: () => Rejection | undefined
  make: () => Promise<E.Either<Rejection, NewKeys>> | E.Either<Rejection, NewKeys>
  /** Called when the keys are on the log. */
  kept?: () => void
}>

/** `tag`: the PKCS#11 session of session keys. */
export type CreationRequest = Readonly<{ commandId: CommandId; tag: number }>

const NO_MASKING_KEY = E.left(rejection('CKR_DEVICE_ERROR', 'The HSM has no masking key.'))
const UNUSABLE = E.left(rejection('CKR_FUNCTION_FAILED', KEY_UNUSABLE))

/**
 * Seals the token keys, and keeps the session keys in the session's memory after the log has recorded them. A pair may have one key of each
 * kind. `decide` checks the command again, because the state may have changed while the keys were made.
 */
const keepKeys = async (
  core: HsmCore,
  session: Session,
  { commandId, tag }: CreationRequest,
  { keys: made, sessionEvent, decide }: NewKeys,
  kept: (() => void) | undefined,
): Promise<HandlesResult> => {
  const volatile = made.filter(({ fixed }) => !fixed.CKA_TOKEN)
  let events: ReadonlyArray<HsmEvent> = []
  if (volatile.length < made.length) {
    const masking = core.maskingKey()
    if (masking === undefined) return NO_MASKING_KEY
    const command = { caller: callerOf(session), commandId, volatile: core.sessions.keyCount() }
    const decision = decide(core.log.state, command, masking.mask)
    if (volatile.length === 0) return core.log.commit(decision, kept)
    if (E.isLeft(decision.reply)) return decision.reply
    events = decision.events
  }
  const keys = volatile.flatMap(({ material, ...key }): ReadonlyArray<SessionKey> => {
    const open = core.engine.open(material)
    return E.isRight(open) ? [{ ...key, tag, open: open.right, value: encodeKeyMaterial(material) }] : []
  })
  if (keys.length < volatile.length) return UNUSABLE
  const handles = made.map(({ handle }) => handle)
  return core.log.commit({ events: [...events, sessionEvent(session.handle)], reply: E.right(handles) }, () => {
    for (const key of keys) session.keys.set(key.handle, key)
    rememberCommand(session, commandId, { type: 'SessionKeyGenerated', handles })
    kept?.()
  })
}

const countOf = (keys: NewKeys['keys']): KeyCount => ({
  keys: keys.length,
  asymmetric: keys.filter(({ fixed }) => fixed.CKA_CLASS !== 'CKO_SECRET_KEY').length,
})

/** The original reply to a repeated command, or a refusal. `undefined` if the command is new and allowed. */
const answered = (
  core: HsmCore,
  session: Session,
  { commandId }: CreationRequest,
  { event, refusal }: Creation,
  more: KeyCount,
): Promise<HandlesResult> | HandlesResult | undefined => {
  const inSession = session.commands.get(commandId)
  if (inSession !== undefined) return core.log.commit({ events: [], reply: E.right(inSession.handles as Handles) })
  const before = repeatedCreation(core.log.state, commandId, event)
  if (before !== undefined) return core.log.commit(before)
  const refused = creationRefusal(core.log.state, callerOf(session), core.sessions.keyCount(), more) ?? refusal?.()
  return refused === undefined ? undefined : E.left(refused)
}

/**
 * Creates and stores keys. A retry gets the keys of the first attempt, even if a quota has since been reached or the user has logged out.
 */
export const createKeys = async (
  core: HsmCore,
  session: Session,
  request: CreationRequest,
  creation: Creation,
): Promise<HandlesResult> => {
  const before = await answered(core, session, request, creation, creation.more)
  if (before !== undefined) return before
  const { user } = session
  const created = await creation.make()
  if (E.isLeft(created)) return created
  const { keys } = created.right
  const keep = (): Promise<HandlesResult> => keepKeys(core, session, request, created.right, creation.kept)
  const gone = goneSince(core, session, user)
  const [unknown] = keys.flatMap(({ fixed }) => keyTypeRefusal(core.log.state, fixed.CKA_KEY_TYPE) ?? [])
  const refused = unknown === undefined ? gone : E.left(unknown)
  const kept =
    refused !== undefined && E.isLeft(refused)
      ? refused
      : await (answered(core, session, request, creation, countOf(keys)) ?? keep())
  for (const { material } of keys) wipe(material)
  return kept
}
