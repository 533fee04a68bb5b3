import type { Cause, FailedTrial } from './findings.ts'

/** The fix for a clean failure, by the fault that the program does not handle. */
const HANDLING: Readonly<Record<Cause, string>> = {
  'pkcs11-retry':
    'Retry after CKR_DEVICE_ERROR and CKR_FUNCTION_FAILED, a few times and with exponential backoff. Begin again at the Init call.',
  'aws-retry':
    "Turn on the SDK's retries (retry mode standard), or retry throttling and HTTP 5xx with exponential backoff.",
  'lost-answer':
    'A call that failed may have taken effect. Look for its result before you repeat it, and treat "already done" as success.',
  login:
    'After CKR_SESSION_HANDLE_INVALID or CKR_USER_NOT_LOGGED_IN, open a new session, log in, and find the keys again.',
  handles: 'After CKR_KEY_HANDLE_INVALID or CKR_OBJECT_HANDLE_INVALID, find the key again by its label or id.',
  'time-out': 'Retry a request whose timeout has expired.',
  stale:
    'KMS and IAM are eventually consistent. Shortly after a change, retry "not found", "invalid state" and "access denied" with backoff. Pass the token of a new grant.',
  persistent: 'Discard the state of a failed attempt, so that the next one starts over.',
  crash: 'Let the next run recognize unfinished work, and complete or undo it.',
  race: 'Let a copy that loses the race wait for the other, or give up. If copies never run at once, pass --skip race.',
  expiry:
    'After an expiry error, assume the role again, and repeat the call. If your SDK renews the session in time, you can pass --skip expiry.',
  outage: 'Retry calls that fail when an HSM is lost: the next attempt goes to another HSM.',
  'second-fault': 'Recovery can fail too. Put it inside the retry loop, and allow several attempts.',
}

const REPLACED =
  'The clean run keeps this resource. A failed call does not mean that it is missing: delete or replace it only after a search that succeeded, and clean up only what this run created.'
const TOO_EARLY =
  'Create and verify the new resource first, and remove the old one last. Retries only make this loss rarer.'
const STRANDED =
  'Delete a key only after everything under it has been encrypted again, and stop at the first error. To find such data, disable the key for a while first.'
const raced = (remedy: string): string =>
  `Another copy can act between a check and a change. ${remedy}, and let the loser use what the winner created. If copies never run at once, pass --skip race.`
const RACED_IN_HSM = raced('PKCS#11 has no conditional calls, so take a lock that all copies share')
const RACED = raced('Make the change conditional (If-None-Match in S3, CreateAlias in KMS) or take a lock')
const SILENT =
  'The program reports success although its work failed. Pass the error on, and do not fall back to a weaker result. Retries only make this rarer.'
const STALE_READ =
  'The program acted on an outdated response. Use the id that the change returned, or wait until the change is visible.'
const HALF_DONE = 'The second run took unfinished work for finished. Verify each step, and mark the work as done last.'
const DUPLICATE =
  'A failed search is not an empty result. Pass its error on, and remove what a failed attempt has created.'
const ORPHAN = 'Give what you create a fixed name or tag, so that the next run can find it, and use or remove it.'
const NO_TIMEOUT =
  'Give each request a timeout, and retry when it expires. If the program has a longer one on purpose, raise --stall.'
const HANG =
  'Limit each wait and retry loop, and release locks when a call fails. If the program is only slow, raise --timeout.'
const LOCKED_OUT = `${HANDLING.crash} If it waits for a lease that lasts longer on purpose, raise --lease.`
const RECONNECT = 'After a failed call, discard the session or connection, and initialize again with the next request.'

/** The advice for a finding. It follows from the symptom: a retry does not fix a swallowed error. It is empty if only the user's check knows what is wrong. */
export const adviceFor = ({ symptom }: FailedTrial, cause: Cause): string => {
  const { kind, leaked, differences: [difference] = [], isOfSecondRun = false } = symptom
  if (kind === 'check-fails' && difference === undefined) return ''
  if (cause === 'race' && difference !== undefined) return difference.kind === 'HSM key' ? RACED_IN_HSM : RACED
  switch (kind) {
    case 'loses-data':
      if (difference?.change === 'unreadable') return STRANDED
      return difference?.isKeptByCleanRun === true ? REPLACED : TOO_EARLY
    case 'check-fails':
    case 'work-missing':
      if (isOfSecondRun) return HALF_DONE
      return cause === 'stale' ? STALE_READ : SILENT
    case 'no-recovery':
      if (isOfSecondRun) return LOCKED_OUT
      return cause === 'login' || cause === 'handles' || cause === 'expiry' ? HANDLING[cause] : RECONNECT
    case 'hangs':
      if (isOfSecondRun) return LOCKED_OUT
      return cause === 'time-out' ? NO_TIMEOUT : HANG
    case 'crashes':
      return 'Check the result of each call before you use its output.'
    case 'retry-storm':
      return 'Pause between attempts, with exponential backoff and jitter, and limit their number.'
    case 'leaves-more':
      if (isOfSecondRun) return ORPHAN
      return cause === 'lost-answer' || cause === 'stale' ? HANDLING[cause] : DUPLICATE
    case 'leaks':
      return `${leaked === 'sessions' ? 'Close the session' : 'Destroy the session key'} also when a call fails, for example in a finally block.`
    case 'fails':
      return HANDLING[cause]
  }
}
