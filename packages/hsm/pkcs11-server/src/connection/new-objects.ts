import * as E from 'fp-ts/lib/Either.js'
import type { ClientResult } from '@hsmlab/client'
import { type KeyTemplate, NO_CRYPTO_USER } from '@hsmlab/domain/hsm'
import { refusedBy } from '@hsmlab/ports'
import type { KeyView } from '@hsmlab/protocol'
import type { CallResult } from '../call-result.ts'
import { READ_ONLY_SESSION } from '../refusals.ts'
import type { Session } from '../session/session.ts'

/**
 * Checks that a session may create these keys. All keys need a login, and on CloudHSM a read-write session. The returned tag binds
 * session keys to their session; it is 0 for token keys.
 */
export const placeFor = (
  session: Session,
  templates: ReadonlyArray<KeyTemplate>,
): CallResult<Readonly<{ tag: number }>> => {
  if (session.token.application.loggedIn() === undefined) return E.left(NO_CRYPTO_USER)
  const isTokenKey = ({ CKA_TOKEN }: KeyTemplate): boolean => CKA_TOKEN === true
  const { strictness } = session.token.settings
  if (!session.readWrite && templates.some(isTokenKey)) return READ_ONLY_SESSION
  if (!session.readWrite && strictness.refuses('read-only-session'))
    return refusedBy('read-only-session', READ_ONLY_SESSION)
  if (templates.every(isTokenKey)) return E.right({ tag: 0 })
  session.madeSessionKeys = true
  return E.right({ tag: session.handle })
}

/** Registers a new object and returns the program's handle for it. */
export const newHandle = ({ handle, token }: Session, created: KeyView): number =>
  token.objects.remember(created, created.attributes.CKA_TOKEN === true ? 0 : handle).object

/** Passes a result on. If it is a success, the profile learns that the program has relied on the switch `--copy-object`. */
export const byCopySwitch =
  ({ token: { settings } }: Session, extension: 'copy-object' | 'change-key') =>
  <A>(answer: CallResult<A>): CallResult<A> => {
    if (E.isRight(answer) && settings.isJce !== true) settings.strictness.noteExtension(extension)
    return answer
  }

export const handleOf = async (session: Session, created: ClientResult<KeyView>): Promise<CallResult<number>> => {
  const answer = await created
  return E.isLeft(answer) ? answer : E.right(newHandle(session, answer.right))
}
