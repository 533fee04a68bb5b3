import type { ProgramCall } from '@hsmlab/operator-api'
import { isOutageError } from '@hsmlab/scenario/engine'
import { apiOf } from '../plan/failure-modes.ts'
import { type ClusterCause, isLasting } from './advice.ts'
import type { Cause, FailedTrial } from './findings.ts'

type FailedCall = Pick<ProgramCall, 'name' | 'result' | 'reasonCode' | 'usesHsm'>

/** One return value stands for many causes, as on AWS, so hsmlab's reason code comes first. */
const BY_REASON: Readonly<Partial<Record<string, Cause | ClusterCause>>> = {
  'stale-address': 'address',
  'session-key-lost': 'session-key',
  'too-few-hsms': 'key-creation',
  'key-unavailable': 'look-up',
  throttled: 'throttling',
  'key-not-synchronized': 'new-key',
}

const BY_RESULT: ReadonlyArray<readonly [RegExp, Cause | ClusterCause]> = [
  [/^CKR_GENERAL_ERROR/, 'start'],
  [/^CKR_(?:SESSION_|USER_NOT_LOGGED_IN)/, 'login'],
  [/^CKR_\w+_HANDLE_INVALID/, 'handles'],
]

/** Why a call has failed in an incident or an outage. `needsMoreHsms`: a single lost HSM has left too few for a new program. */
export const causeOfCall = (
  { name, result = '', reasonCode = '', usesHsm }: FailedCall,
  needsMoreHsms: boolean,
): Cause | ClusterCause => {
  const api = apiOf(name)
  const ofKms = result.startsWith('CloudHsmClusterInvalidConfiguration') ? 'key-creation' : undefined
  const cause =
    api === 'aws' ? ofKms : (BY_REASON[reasonCode] ?? BY_RESULT.find(([pattern]) => pattern.test(result))?.[1])
  if (needsMoreHsms && (cause === 'look-up' || cause === 'key-creation')) return 'too-few-hsms'
  if (needsMoreHsms && reasonCode === 'no-hsm-reachable') return 'too-few-hsms'
  if (cause !== undefined) return cause
  if (result.includes('Throttling')) return 'throttling'
  if (api === 'aws' && usesHsm === true && result.includes('KMSInvalidState')) return 'key-store'
  return api === 'pkcs11' && reasonCode === 'backup-running' ? 'backup' : `${api}-retry`
}

/**
 * The cause that chooses the advice for a trial. The error that keeps a server down after the heal tells more than the fault. So does the
 * cluster's own error in an outage, which injects none.
 */
export const advisedCause = (trial: FailedTrial, cause: Cause): Cause | ClusterCause => {
  const {
    plan: [fault, more],
    calls,
    symptom,
    lastingErrors = [],
  } = trial
  const lasting = (symptom.kind === 'no-recovery' ? lastingErrors : [])
    .map((call) => causeOfCall(call, false))
    .findLast(isLasting)
  // Only the first use of a lost session key names it. Later uses have an invalid handle.
  if (lasting === 'handles' && calls.some((call) => causeOfCall(call, false) === 'session-key')) return 'session-key'
  if (lasting !== undefined) return lasting
  const failed = fault?._tag === 'outage' && more === undefined ? calls.findLast(isOutageError) : undefined
  return failed === undefined ? cause : causeOfCall(failed, failed.phase === undefined)
}
