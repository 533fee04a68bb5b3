import * as E from 'fp-ts/lib/Either.js'
import type { KeyHandle } from '@hsmlab/domain'
import { type Rejection, rejection } from '@hsmlab/pkcs11'
import { sleep } from '@hsmlab/ports'
import { noSuchKeyFailure } from '../failure.ts'
import { LOOK_UP_WAIT_MILLIS } from '../limits.ts'
import type { ApplicationState, Link, SessionKey } from '../state.ts'
import { findTokenKey } from './first-holder.ts'
import { isAvailable, passesCheck, removeHolder } from './placements.ts'
import { awaitSessionKey } from './session-keys.ts'

type Holders = E.Either<Rejection, ReadonlyArray<Link>>

const NOWHERE_TOGETHER = rejection(
  'CKR_KEY_HANDLE_INVALID',
  'No HSM holds all of these keys.',
  'A session key is on one HSM only. Use token keys, or wait until the HSMs are in sync.',
)

const hostOf = async (application: ApplicationState, key: SessionKey, deadline: number): Promise<Holders> => {
  const failure = await awaitSessionKey(application, key, deadline)
  return failure === undefined ? E.right([key.hsmSession.link]) : E.left(failure)
}

const holdersOf = async (application: ApplicationState, handle: KeyHandle, deadline: number): Promise<Holders> => {
  const known = application.sessionKeys.get(handle)
  if (known !== undefined) return hostOf(application, known, deadline)
  const placement = application.placements.get(handle)
  if (placement !== undefined && passesCheck(application, handle, placement) && isAvailable(placement)) {
    return E.right(placement.holders)
  }
  const found = await findTokenKey(application, handle, deadline, 'use')
  const sessionKey = application.sessionKeys.get(handle)
  if (sessionKey !== undefined) return hostOf(application, sessionKey, deadline)
  return E.isLeft(found) && found.left._tag === 'CKR_OBJECT_HANDLE_INVALID' ? E.left(noSuchKeyFailure) : found
}

const togetherNow = async (
  application: ApplicationState,
  handles: ReadonlyArray<KeyHandle>,
  deadline: number,
): Promise<E.Either<Rejection, ReadonlyArray<Link> | undefined>> => {
  let together: ReadonlyArray<Link> | undefined
  for (const handle of handles) {
    const holders = await holdersOf(application, handle, deadline)
    if (E.isLeft(holders)) return holders
    together = together === undefined ? holders.right : together.filter((link) => holders.right.includes(link))
  }
  return E.right(together)
}

/**
 * Finds the HSMs that have all of `handles`, because an operation on several keys needs them on one HSM. Without handles it returns
 * Right(undefined), which means any HSM. Waits if a token key is still being replicated to the HSM of a session key.
 */
export const holdersOfAll = async (
  application: ApplicationState,
  handles: ReadonlyArray<KeyHandle>,
  deadline: number,
): Promise<E.Either<Rejection, ReadonlyArray<Link> | undefined>> => {
  const { cluster, sessionKeys, placements } = application
  for (;;) {
    const together = await togetherNow(application, handles, deadline)
    if (E.isLeft(together) || together.right?.length !== 0) return together
    const travelling = handles.filter((handle) => !sessionKeys.has(handle))
    if (travelling.length === 0 || cluster.now >= deadline || application.closed) return E.left(NOWHERE_TOGETHER)
    await sleep(cluster.env.clock, LOOK_UP_WAIT_MILLIS)
    for (const handle of travelling) placements.delete(handle)
  }
}

/** Call this when an HSM reports one of these keys as missing. The HSM gets no requests for them until the next look-up. */
export const forgetHolder = (application: ApplicationState, handles: ReadonlyArray<KeyHandle>, holder: Link): void => {
  for (const handle of handles) removeHolder(application, handle, holder)
}
