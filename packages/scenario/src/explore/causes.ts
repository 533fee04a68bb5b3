import { keyOf, type PlannedFault } from './plan.ts'
import type { Symptom } from './symptom.ts'
import type { Trial } from './trial.ts'

/** The usual fix for each cause of failure. */
export const FIXES = {
  'pkcs11-retry':
    'Retry after CKR_DEVICE_ERROR and CKR_FUNCTION_FAILED, a few times and with exponential backoff. Begin again at the Init call.',
  'aws-retry':
    "Switch the SDK's retries on (retry mode standard), or retry throttling and HTTP 5xx with exponential backoff.",
  'lost-answer':
    'A call that failed may have taken effect. Look for its result before you repeat it, or give it an idempotency token. Take "already done" as success.',
  login:
    'After CKR_SESSION_HANDLE_INVALID or CKR_USER_NOT_LOGGED_IN, open a new session, log in, and find the keys again.',
  handles: 'After CKR_KEY_HANDLE_INVALID or CKR_OBJECT_HANDLE_INVALID, find the key again by its label or id.',
  'time-out':
    'Give each request a time-out, and retry when it expires. If the program has a long one on purpose, raise --timeout.',
  outage: 'Retry calls that fail when an HSM is lost: the next attempt goes to another HSM.',
  'second-fault': 'Recovery can fail too. Put it inside the retry loop, and allow several attempts.',
} as const
export type Cause = keyof typeof FIXES

/** The likely cause when a program fails under this single fault. */
export const causeOfFault = (fault: PlannedFault): Cause => {
  if (fault._tag === 'outage') return 'outage'
  switch (fault.mode) {
    case 'error':
    case 'throttled':
      return `${fault.call.api}-retry`
    case 'sessions':
    case 'login':
      return 'login'
    case 'stall':
      return 'time-out'
    case 'lost-answer':
    case 'handles':
      return fault.mode
  }
}

export type Failed = Trial & Readonly<{ symptom: Symptom }>

export const hasFailed = (trial: Trial): trial is Failed => trial.symptom !== undefined

/** Failed runs that have the same fix. The most informative run comes first. */
export type Group = Readonly<{ cause: Cause; kind: Symptom['kind']; trials: ReadonlyArray<Failed> }>

/** A program sees a lost response or an outage as an error. If it also fails on a plain error, the cause is the missing retry. */
const causeOf = ({ plan, symptom }: Failed, failed: ReadonlyMap<string, Failed>): Cause => {
  const [fault, second] = plan
  if (fault === undefined || second !== undefined) return 'second-fault'
  const isAlike = (other: Failed | undefined): boolean => other?.symptom.kind === symptom.kind
  if (fault._tag === 'outage') {
    const plain = [...failed.values()].filter(
      ({ plan: [one, more] }) => more === undefined && one?._tag === 'call' && one.mode === 'error',
    )
    const [alike] = plain.find(isAlike)?.plan ?? []
    return causeOfFault(alike ?? fault)
  }
  const error = { ...fault, mode: 'error' } as const
  return causeOfFault(fault.mode === 'lost-answer' && isAlike(failed.get(keyOf([error]))) ? error : fault)
}

/**
 * Lower is more informative. Calls that use or create keys rank first. Outages rank last, because they hit a different call in each run.
 */
const rankOf = ({ plan }: Failed): number => {
  const ranks = plan.map((fault) => {
    if (fault._tag === 'outage') return 10
    return /^C_(?:Sign|Verify|Encrypt|Decrypt|Generate|Wrap|Unwrap|Derive)|:/.test(fault.call.name) ? 2 : 3
  })
  return ranks.reduce((sum, rank) => sum + rank, 0)
}

/** Groups failed runs by cause and symptom. Their plans must already be shrunk to a minimum. */
export const groupsOf = (trials: ReadonlyArray<Failed>): ReadonlyArray<Group> => {
  const failed = new Map(trials.map((trial) => [keyOf(trial.plan), trial]))
  const groups = new Map<string, Group & Readonly<{ trials: Failed[] }>>()
  for (const trial of [...failed.values()].toSorted((a, b) => rankOf(a) - rankOf(b))) {
    const [cause, { kind }] = [causeOf(trial, failed), trial.symptom]
    const group = groups.get(`${cause} ${kind}`) ?? { cause, kind, trials: [] }
    group.trials.push(trial)
    groups.set(`${cause} ${kind}`, group)
  }
  const causes = Object.keys(FIXES)
  return [...groups.values()].toSorted((a, b) => causes.indexOf(a.cause) - causes.indexOf(b.cause))
}
