import type { KeyView } from '@hsmlab/protocol'
import { ask } from '../link/ask.ts'
import type { ApplicationState, HsmSession } from '../state.ts'
import { hasSession } from './hsm-sessions.ts'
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
    if (key.incarnation === key.hsmSession.incarnation && hasSession(key.hsmSession)) homes.add(key.hsmSession)
  }
  const tasks = [...homes].map((hsmSession) => {
    const options = { session: hsmSession.session, silenceTimeout: Infinity, within: Infinity }
    return { hsmSession, ended: ask(cluster, hsmSession.link, 'endTag', { tag }, options) }
  })
  await awaitTasks(cluster, tasks, isSilent)
}
