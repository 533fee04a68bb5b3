import type { ProgramCall } from '@hsmlab/protocol/local'
import { isOutageError } from '@hsmlab/scenario/engine'
import { apiOf } from '../plan/failure-modes.ts'
import type { ClusterCause } from './advice.ts'
import type { Cause, FailedTrial } from './findings.ts'

type FailedCall = Pick<ProgramCall, 'name' | 'result' | 'reason' | 'usesHsm'>

/** One code stands for many causes, as on AWS, so the patterns match the code and hsmlab's reason. The first match counts. */
const CAUSES: ReadonlyArray<readonly [RegExp, Cause | ClusterCause]> = [
  [/configured address/, 'address'],
  [/session key/i, 'session-key'],
  [/at least 2 HSMs.*Nothing was created/, 'key-creation'],
  [/at least 2 HSMs/, 'look-up'],
  [/throttl|0x000000BB/i, 'throttling'],
  [/key-sync-delay/, 'new-key'],
  [/^CKR_GENERAL_ERROR/, 'start'],
  [/^CKR_(?:SESSION_|USER_NOT_LOGGED_IN)/, 'login'],
  [/^CKR_\w+_HANDLE_INVALID/, 'handles'],
]

/** Why a call has failed in an incident or an outage. `needsMoreHsms`: a single lost HSM has left too few for a new program. */
export const causeOfCall = (
  { name, result = '', reason = '', usesHsm }: FailedCall,
  needsMoreHsms: boolean,
): Cause | ClusterCause => {
  const api = apiOf(name)
  const ofKms = result.startsWith('CloudHsmClusterInvalidConfiguration') ? 'key-creation' : undefined
  const cause = api === 'aws' ? ofKms : CAUSES.find(([pattern]) => pattern.test(`${result} ${reason}`))?.[1]
  if (needsMoreHsms && (cause === 'look-up' || cause === 'key-creation')) return 'too-few-hsms'
  if (needsMoreHsms && reason.includes('No HSM of the cluster can be reached')) return 'too-few-hsms'
  if (cause !== undefined) return cause
  if (result.includes('Throttling')) return 'throttling'
  if (api === 'aws' && usesHsm === true && result.includes('KMSInvalidState')) return 'key-store'
  return api === 'pkcs11' && reason.includes('taking a backup') ? 'backup' : `${api}-retry`
}

/** The cause that chooses the advice for a trial. An outage injects no error, so the cluster's own error tells more than the fault. */
export const advisedCause = ({ plan: [fault, more], calls }: FailedTrial, cause: Cause): Cause | ClusterCause => {
  const failed = fault?._tag === 'outage' && more === undefined ? calls.findLast(isOutageError) : undefined
  return failed === undefined ? cause : causeOfCall(failed, failed.phase === undefined)
}
