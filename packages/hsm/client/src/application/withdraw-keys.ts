import * as E from 'fp-ts/lib/Either.js'
import { handleText, type KeyHandle } from '@hsmlab/domain'
import { type Rejection, rejection, rejectionFor } from '@hsmlab/pkcs11'
import { waitUntil } from '../cluster/waiters.ts'
import { AVAILABILITY_HINT, ofHsms, SEE_STATUS, TOO_FEW_HSMS, withFullDisks } from '../failure.ts'
import { ABSENT_MILLIS, OUTCOME_TIMEOUT_MILLIS } from '../limits.ts'
import type { ApplicationState, HsmSession, Link } from '../state.ts'
import { destroyOn, spreadTombstone } from './destroy-key.ts'
import { areEnough, othersThan } from './replicate.ts'
import { isExcluded } from './hsm-sessions.ts'

/** Returns a failure if too few HSMs are available for a new key, and `undefined` otherwise. Waits briefly for reconnecting HSMs. */
export const tooFewForKeys = async (
  application: ApplicationState,
  maker: HsmSession,
  zones?: number,
): Promise<Rejection | undefined> => {
  const { cluster, hsmSessions } = application
  application.needs?.createsKey(cluster.clusterId)
  const isUsable = (hsmSession: HsmSession): boolean => hsmSession.link.serving && !isExcluded(application, hsmSession)
  const usable = (): ReadonlyArray<Link> =>
    [maker, ...othersThan(application, maker).filter(isUsable)].map(({ link }) => link)
  if (await waitUntil(cluster, () => areEnough(application, usable(), zones), cluster.now + ABSENT_MILLIS))
    return undefined
  const message = `${TOO_FEW_HSMS}, and ${usable().length} of ${hsmSessions.length} can be used now. Nothing was created.`
  return withFullDisks(
    cluster,
    ofHsms(rejectionFor('too-few-hsms', 'CKR_FUNCTION_FAILED', message, `${AVAILABILITY_HINT} ${SEE_STATUS}`)),
  )
}

/** Deletes new keys that could not be replicated. The returned failure confirms the deletion, or lists the keys that may remain. */
export const withdrawKeys = async (
  application: ApplicationState,
  maker: HsmSession,
  handles: ReadonlyArray<KeyHandle>,
): Promise<Rejection> => {
  const left = await Promise.all(
    handles.map(async (handle) => {
      const gone = await destroyOn(application, maker, handle, OUTCOME_TIMEOUT_MILLIS)
      if (E.isLeft(gone)) return [handle]
      const { tombstone } = gone.right
      if (tombstone !== undefined) await spreadTombstone(application, maker, tombstone)
      return []
    }),
  )
  const names = left.flat().map(handleText).join(', ')
  const what = 'The key could not be replicated to another HSM'
  const message = names === '' ? `${what}, and was deleted again.` : `${what}; it may appear later as ${names}.`
  const failure = withFullDisks(application.cluster, rejection('CKR_FUNCTION_FAILED', message, SEE_STATUS))
  return { ...ofHsms(failure), outcome: names === '' ? 'refused' : 'unknown' }
}
