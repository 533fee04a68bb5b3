import * as E from 'fp-ts/lib/Either.js'
import type { OperationName, ReplyOf, RequestOf } from '@hsmlab/protocol'
import type { ClientResult } from '../api.ts'
import { ABSENT_MILLIS } from '../limits.ts'
import { type AskResult, ask } from '../link/ask.ts'
import type { ApplicationState, HsmSession } from '../state.ts'
import { commandId } from './command-id.ts'
import { isReady } from './hsm-sessions.ts'
import { combineResults } from './combine-results.ts'
import { askAll } from './users.ts'

export const askOnSession = <Name extends OperationName>(
  { cluster }: ApplicationState,
  { link, session }: HsmSession,
  name: Name,
  request: RequestOf<Name>,
  within: number,
): Promise<AskResult<ReplyOf<Name>>> =>
  ask(cluster, link, name, request, { session, within, silenceTimeout: ABSENT_MILLIS })

/** The operations that change an HSM's policies. */
type Change =
  | 'setQuorumValue'
  | 'setTokenTimeouts'
  | 'registerQuorumKey'
  | 'registerTrustAnchor'
  | 'deregisterTrustAnchor'
  | 'setMtlsLevel'

/** Applies one change on every HSM. Each HSM gets its own command id. */
export const changeEach = <Name extends Change>(
  application: ApplicationState,
  name: Name,
  request: Omit<RequestOf<Name>, 'commandId'>,
): ClientResult<ReadonlyArray<AskResult<ReplyOf<Name>>>> => {
  const ids = new Map<HsmSession, ReturnType<typeof commandId>>()
  return askAll(application, isReady, (hsmSession, within) => {
    const id = ids.getOrInsertComputed(hsmSession, () => commandId(application.cluster))
    return askOnSession(application, hsmSession, name, { ...request, commandId: id } as RequestOf<Name>, within)
  })
}

export const changeAll = async <Name extends Change>(
  application: ApplicationState,
  what: string,
  name: Name,
  request: Omit<RequestOf<Name>, 'commandId'>,
): ClientResult<void> => {
  const answers = await changeEach(application, name, request)
  return E.isLeft(answers) ? answers : combineResults(what, answers.right, { subject: 'the cluster', application })
}
