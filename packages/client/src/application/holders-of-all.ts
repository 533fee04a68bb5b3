import * as E from 'fp-ts/lib/Either.js'
import type { KeyHandle } from '@hsmlab/domain'
import { type Rejection, rejection } from '@hsmlab/pkcs11'
import { sleep } from '@hsmlab/ports'
import { noSuchKeyFailure, sessionKeyLostFailure } from '../failure.ts'
import { LOOK_UP_WAIT_MILLIS } from '../limits.ts'
import type { ApplicationState, Link } from '../state.ts'
import { findTokenKey } from './first-holder.ts'
import { isAvailable, removeHolder } from './placements.ts'
import { hasSession } from './slots.ts'

type Holders = E.Either<Rejection, ReadonlyArray<Link>>

const NOWHERE_TOGETHER = rejection(
  'CKR_KEY_HANDLE_INVALID',
  'No HSM holds all of these keys.',
  'A session key is on one HSM only. Use token keys, or wait until the HSMs are in sync.',
)

/** The HSM of a session key; `undefined`: the client knows no such session key. */
const homeOfSessionKey = ({ sessionKeys }: ApplicationState, handle: KeyHandle): Holders | undefined => {
  const key = sessionKeys.get(handle)
  if (key === undefined) return undefined
  const { slot, incarnation } = key
  if (!slot.link.closed && slot.incarnation === incarnation && hasSession(slot)) return E.right([slot.link])
  sessionKeys.delete(handle)
  return E.left(sessionKeyLostFailure)
}

const holdersOf = async (application: ApplicationState, handle: KeyHandle, deadline: number): Promise<Holders> => {
  const home = homeOfSessionKey(application, handle)
  if (home !== undefined) return home
  const placement = application.placements.get(handle)
  if (placement !== undefined && isAvailable(placement)) return E.right(placement.holders)
  const found = await findTokenKey(application, handle, deadline)
  const sessionHome = homeOfSessionKey(application, handle)
  if (sessionHome !== undefined) return sessionHome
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
 * The HSMs that hold all of `handles`. An operation on several keys needs them on one HSM. Right(undefined): any HSM,
 * because there are no keys. A token key may still be on its way to the HSM of a session key; this function waits for
 * it.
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

/** An HSM has reported one of these keys as missing. It gets no more such requests until the next look-up. */
export const doubtHolder = (application: ApplicationState, handles: ReadonlyArray<KeyHandle>, holder: Link): void => {
  for (const handle of handles) removeHolder(application, handle, holder)
}
