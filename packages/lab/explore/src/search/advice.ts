import { countText } from '@hsmlab/base'
import type { ProgramCall } from '@hsmlab/operator-api'
import type { Fix } from '@hsmlab/scenario/engine'
import type { ServerExit, Symptom } from '../trial/symptom.ts'
import type { Cause } from './findings.ts'

/** The advice of the search and of the incidents. The table of incidents shows only the first sentence of each. */

/** The causes that only an error of the cluster itself can have. */
export type ClusterCause =
  | 'backup'
  | 'throttling'
  | 'start'
  | 'new-key'
  | 'session-key'
  | 'look-up'
  | 'last-session'
  | 'key-creation'
  | 'key-store'
  | 'too-few-hsms'
  | 'address'

/** The fix for a failure, by the fault that the program does not handle. */
const HANDLING: Readonly<Record<Cause | ClusterCause, string>> = {
  'pkcs11-retry':
    'Retry the call. After CKR_DEVICE_ERROR and CKR_FUNCTION_FAILED (in Java, a ProviderException or an InternalException), start the operation again, a few times and with exponential backoff.',
  'aws-retry':
    "Retry the request. Turn on the SDK's retries (retry mode standard), or retry throttling and HTTP 5xx with exponential backoff.",
  'cli-retry':
    'Retry the command. If cloudhsm-cli fails, run it again a few times with exponential backoff. Look for a key before you create it again.',
  'key-store':
    'Retry the KMS call yourself. A key store reports trouble in its HSMs as KMSInvalidStateException, which the AWS SDKs do not retry. Use backoff and a limit.',
  backup: 'Retry every call. Any cryptographic call can fail during a backup, also one for random numbers.',
  throttling:
    'Retry with backoff. Attempts without a pause fail too, so wait longer after each one, with jitter and a limit.',
  start: 'Retry the start. Repeat the initialization and the login with backoff, and deploy in waves.',
  'new-key': 'Retry the first uses of a new key. Wait between the attempts, and do not create the key again.',
  'lost-answer':
    'Look before you repeat a change. A call that failed may have taken effect, so search for its result, and treat "already done" as success.',
  login:
    'Log in again. After CKR_SESSION_HANDLE_INVALID or CKR_USER_NOT_LOGGED_IN, open a new session and log in. In Java, call login after an AuthenticationException, or use the implicit login.',
  handles:
    'Find the key again. Do so only after CKR_KEY_HANDLE_INVALID or CKR_OBJECT_HANDLE_INVALID, and keep its handle after other errors.',
  'look-up':
    'Reuse the key handle. A key that is looked up while only one HSM is left cannot be used. Find it at the start, keep one session open, and find it again only after CKR_KEY_HANDLE_INVALID.',
  'last-session':
    'Keep one session open. Closing the last one logs the program out, and a logout ends its key handles. After a new login, find the key again, which is not possible while only one HSM is left.',
  'session-key':
    'Replace a lost session key. It exists on one HSM only, so create or unwrap it again after CKR_KEY_HANDLE_INVALID, and also after CKR_DEVICE_ERROR.',
  'key-creation':
    'Create keys ahead of time. A new token key or KMS key needs two HSMs, so give a request a session key or a data key.',
  'too-few-hsms':
    'Add a third HSM. A new program or key needs two HSMs. With three HSMs in three Availability Zones, two remain when one is lost.',
  address:
    'Configure before each start. Run the configure tool with --cluster-id, which writes the current address of every HSM. To try that here, use it in --configure, and add --reconfigure.',
  'time-out': 'Retry a request whose timeout has expired.',
  stale:
    'Wait until a change is visible. KMS and IAM are eventually consistent, so retry "not found", "invalid state" and "access denied" with backoff shortly after a change. Pass the token of a new grant.',
  persistent: 'Discard the state of a failed attempt, so that the next one starts over.',
  crash: 'Complete or undo unfinished work. The next run must recognize it.',
  race: 'Let a copy that loses the race wait for the other, or give up. If copies never run at once, pass --skip race.',
  expiry:
    'Renew the session before its Expiration. The SDK does so if it assumes the role itself, for example through a profile.',
  outage: 'Retry calls that fail when an HSM is lost: the next attempt goes to another HSM.',
  'second-fault': 'Retry the recovery too. It can fail, so put it inside the retry loop, and allow several attempts.',
}

const OF_DEPLOYMENT = [HANDLING['too-few-hsms'], HANDLING.address]
/** These causes last, so they also explain why a program does not recover. */
export const isLasting = (cause: Cause | ClusterCause): boolean =>
  [
    'login',
    'handles',
    'expiry',
    'session-key',
    'look-up',
    'last-session',
    'key-creation',
    'too-few-hsms',
    'address',
  ].includes(cause)

const FOR_LOSS = {
  kept: 'Do not take an error for "not found". Delete or replace a resource only after a search that succeeded, and clean up only what this run created.',
  'not-read':
    'Stop after a failed read. The data is neither empty nor damaged, so pass the error on, and write nothing in its place.',
  'no-successor':
    'Remove the old resource last. Create and verify the new one first. Write a file under another name, and then rename it. Retries only make this loss rarer.',
}
const STRANDED =
  'Retire a key last. Encrypt everything under it again before you disable or delete it, and stop at the first error.'
const raced = (remedy: string): string =>
  `Another copy can act between a check and a change. ${remedy}, and let the loser use what the winner created. If copies never run at once, pass --skip race.`
const RACED_LOCALLY = raced('Take a lock that all copies share')
const RACED_OBJECT = raced('Make the change conditional with If-None-Match or If-Match, or take a lock')
const RACED_IN_KMS = raced('Let CreateAlias decide, which only one copy can win, or take a lock')
const SILENT =
  'Pass the error on. The program reports success although its work failed. Do not fall back to a weaker result. Retries only make this rarer.'
const STALE_READ =
  'The program acted on an outdated response. Use the id that the change returned, or wait until the change is visible.'
const HALF_DONE = 'The second run took unfinished work for finished. Verify each step, and mark the work as done last.'
const DUPLICATE =
  'Remove what a failed attempt has created. A failed search is not an empty result, so pass its error on.'
const ORPHAN = 'Give what you create a fixed name or tag, so that the next run can find it, and use or remove it.'
const NO_TIMEOUT =
  'Give each request a timeout, and retry when it expires. If the program has a longer one on purpose, raise --stall.'
const HANG =
  'Limit each wait and retry loop. Release locks when a call fails. If the program is only slow, raise --timeout.'
const LOCKED_OUT = `${HANDLING.crash} If it waits for a lease that lasts longer on purpose, raise --lease.`
const exitAdvice = ({ failedCalls, isUncaught }: ServerExit): string => {
  const after = failedCalls === 0 ? '' : ` after ${countText(failedCalls, 'failed call')}`
  return isUncaught === true
    ? `Catch the error. It ended the whole server${after}. Fail only the affected request or background task, and keep serving.`
    : `Catch the error, or accept a planned exit. The whole server exited${after}. If an uncaught error ended it, fail only the affected request, and keep serving. If the exit is planned and a supervisor restarts the server, add this finding's id to the file of --accepted.`
}
const RECONNECT =
  'Connect again after an error. Open a new session before you close the failed one, because closing the last session ends the login and the key handles. Give a pool its entry back also when a call fails.'
const RELEASE =
  'Release what a failed call holds. Give locks and the entries of a pool back in a finally block, and do not cache a failure.'
const KEEP_TIMER = 'Keep the background task running. Catch its errors, and try again with backoff.'
const SLOW_RECOVERY = 'If the server waits longer on purpose, raise --timeout.'
const FAIL_CLOSED =
  'Refuse what could not be verified. The program did more than in a clean run after a verification had failed with an error.'

type AdvisedCalls = ReadonlyArray<Pick<ProgramCall, 'api' | 'name' | 'struck'>>

const recoveryAdvice = ({ hasTimerStopped }: Symptom, calls: AdvisedCalls): string => {
  if (hasTimerStopped === true) return KEEP_TIMER
  return `${(calls.find(({ struck }) => struck) ?? calls[0])?.api === 'pkcs11' ? RECONNECT : RELEASE} ${SLOW_RECOVERY}`
}

/**
 * The advice for a finding. It follows from the symptom: a retry does not fix a swallowed error. The `calls` of the run keep it to what the
 * program has. It is empty if only the user's check knows what is wrong.
 */
export const adviceFor = (symptom: Symptom, cause: Cause | ClusterCause, calls: AdvisedCalls): string => {
  const { kind, leaked, interruption, exit, differences: [difference] = [], isOfSecondRun = false } = symptom
  if (kind === 'check-fails' && difference === undefined) return ''
  if (cause === 'race' && difference !== undefined) {
    if (difference.kind === 'S3 object') return RACED_OBJECT
    return /KMS|alias/.test(difference.kind) ? RACED_IN_KMS : RACED_LOCALLY
  }
  switch (kind) {
    case 'loses-data':
      return difference?.reason === undefined ? STRANDED : FOR_LOSS[difference.reason]
    case 'check-fails':
    case 'work-missing':
      if (difference?.change === 'unreadable') return STRANDED
      if (isOfSecondRun) return HALF_DONE
      return cause === 'stale' ? STALE_READ : SILENT
    case 'no-recovery':
      if (isOfSecondRun) return LOCKED_OUT
      if (exit !== undefined) return exitAdvice(exit) + (isLasting(cause) ? ` ${HANDLING[cause]}` : '')
      if (isLasting(cause)) return HANDLING[cause]
      return interruption?._tag === 'for-good' ? LOCKED_OUT : recoveryAdvice(symptom, calls)
    case 'hangs':
      if (isOfSecondRun) return LOCKED_OUT
      return cause === 'time-out' ? NO_TIMEOUT : HANG
    case 'crashes':
      return 'Check the result of each call. Its output is not valid after an error.'
    case 'retry-storm':
      return 'Pause between attempts. Use exponential backoff with jitter, and limit their number.'
    case 'leaves-more':
      if (isOfSecondRun) return ORPHAN
      if (calls.some(({ name, struck }) => struck === true && /verify/i.test(name))) return FAIL_CLOSED
      return cause === 'lost-answer' || cause === 'stale' ? HANDLING[cause] : DUPLICATE
    case 'leaks':
      return `${leaked === 'sessions' ? 'Close the session' : 'Destroy the session key'} also when a call fails, for example in a finally block.`
    case 'fails':
      return HANDLING[cause]
  }
}

/** Adds to a piece of advice where it applies. */
export const fixOf = (text: string): Fix => ({ in: OF_DEPLOYMENT.includes(text) ? 'deployment' : 'program', text })

/** The fix for a call whose failure the program does not handle. */
export const handlingOf = (cause: Cause | ClusterCause): Fix => fixOf(HANDLING[cause])
