import type { Rejection } from '@hsmlab/pkcs11'
import type { KeyView } from '@hsmlab/protocol'
import { anyAlive } from '../cluster/reach.ts'
import { waitUntil } from '../cluster/waiters.ts'
import {
  holdersUnreachableFailure,
  sessionKeyLostFailure,
  sessionKeyUnreachableFailure,
  unreachableFailure,
} from '../failure.ts'
import { SESSION_KEY_TIMEOUT_MILLIS } from '../limits.ts'
import { ask } from '../link/ask.ts'
import type { ApplicationState, HsmSession, SessionKey } from '../state.ts'
import { hasSession, isReady } from './hsm-sessions.ts'
import { isSilent, awaitTasks } from './await-tasks.ts'

/** A key without CKA_TOKEN counts as a token key, because admins see only labels. */
export const isTokenKey = ({ attributes }: KeyView): boolean => attributes.CKA_TOKEN !== false

export const abandonSessionKeys = (application: ApplicationState): void => {
  application.sessionKeys.clear()
  application.sessionKeyHost = undefined
}

/** Closes a PKCS#11 session on every HSM that created a session key for it. */
export const endTag = async (application: ApplicationState, tag: number): Promise<void> => {
  const { cluster, sessionKeys } = application
  const homes = new Set<HsmSession>()
  for (const [handle, key] of sessionKeys) {
    if (key.tag !== tag) continue
    sessionKeys.delete(handle)
    if (!isLost(key)) homes.add(key.hsmSession)
  }
  const tasks = [...homes].map((hsmSession) => {
    const options = { session: hsmSession.session, silenceTimeout: Infinity, within: Infinity }
    return { hsmSession, ended: ask(cluster, hsmSession.link, 'endTag', { tag }, options) }
  })
  await awaitTasks(cluster, tasks, isSilent)
}

/** Whether the HSM session that held the key has ended. The key stays listed, so that every later call gets the same answer. */
export const isLost = ({ hsmSession, incarnation }: SessionKey): boolean =>
  hsmSession.link.closed || hsmSession.incarnation !== incarnation || !hasSession(hsmSession)

/** Why no call can use this session key now. `undefined`: its HSM answers, or may do so soon. While no HSM answers, that is the cause. */
export const sessionKeyFailure = ({ cluster }: ApplicationState, key: SessionKey): Rejection | undefined => {
  if (isLost(key)) return sessionKeyLostFailure
  const { alive, silence } = key.hsmSession.link
  return !alive && silence >= SESSION_KEY_TIMEOUT_MILLIS && anyAlive(cluster) ? sessionKeyUnreachableFailure : undefined
}

/** Waits until the HSM of a session key can take a request, or is given up. `deadline` is on the cluster's clock. */
export const awaitSessionKey = async (
  application: ApplicationState,
  key: SessionKey,
  deadline: number,
): Promise<Rejection | undefined> => {
  const isDecided = (): boolean =>
    application.closed || isReady(application, key.hsmSession) || sessionKeyFailure(application, key) !== undefined
  const isInTime = await waitUntil(application.cluster, isDecided, deadline)
  return sessionKeyFailure(application, key) ?? (isInTime ? undefined : unreachableFailure(application.cluster))
}

/** Corrects the failure of a call on these keys whose HSM went away: the rest of the cluster is not to blame for a session key. */
export const namingSessionKey = (
  application: ApplicationState,
  handles: ReadonlyArray<number>,
  failure: Rejection,
): Rejection => {
  const key = handles.map((handle) => application.sessionKeys.get(handle)).find((each) => each !== undefined)
  if (key === undefined || failure.reasonCode === 'session-key-lost' || !anyAlive(application.cluster)) return failure
  if (isLost(key) && failure._tag.endsWith('_HANDLE_INVALID')) return sessionKeyLostFailure
  // The other key of a wrap may be the one that is out of reach.
  const isOfItsHsm = failure._tag === 'CKR_DEVICE_ERROR' && failure !== holdersUnreachableFailure
  if (failure.component !== 'hsm' || !(isOfItsHsm || isLost(key) || !key.hsmSession.link.alive)) return failure
  const own = isLost(key) ? sessionKeyLostFailure : sessionKeyUnreachableFailure
  // The other failures have AWS's text, or say that the call may have taken effect.
  return failure.reasonCode === 'no-hsm-reachable' ? own : { ...failure, message: `${failure.message} ${own.message}` }
}
