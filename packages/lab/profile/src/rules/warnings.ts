import { countText } from '@hsmlab/base'
import { seconds } from '@hsmlab/html-report'
import { type HeldPeaks, programName, type ProgramUsage, type QuotaPeak, type RetrySeries } from '@hsmlab/operator-api'
import { EXTENSIONS, type Leniency } from '@hsmlab/ports'
import { EXTENSION_TEXTS } from './extension-texts.ts'
import { LENIENCY_TEXTS } from './leniency-texts.ts'
import type { Usage } from './usage.ts'

export const RULES = [
  'repeated-search',
  'repeated-login',
  'session-leak',
  'session-key-leak',
  'retry-storm',
  'kms-quota',
  'not-strict',
  'not-on-aws',
  'unusable-key',
] as const
type Rule = (typeof RULES)[number]

export type Warning = Readonly<{
  rule: Rule
  /** The program, call, quota, leniency or extension. */
  subject: string
  /** What the program runs, if it is an interpreter. */
  script?: string
  evidence: string
  advice: string
  /** The Unix time of the evidence, if it has one. */
  atMicros?: number
}>

/** Fewer repetitions are no habit. The share allows for several operations in one request of a server. */
const REPEATED = { count: 10, share: 0.25 }
/** A leak has grown this often between other work, or has reached a size that no pool or cache needs. */
const LEAK = { grown: 20, sessions: 256, sessionKeys: 1000 }
/** One call is never throttled, even if the quota is one call a second. */
const NEAR_QUOTA = { share: 0.8, count: 2 }

const habitText = (before: string): string =>
  `At least ${REPEATED.count} operations, and ${REPEATED.share * 100} % of all, follow ${before}. Those before the first operation count as start-up.`
const leakCondition = (what: string, leftMax: number): string =>
  `A process leaves ${leftMax} ${what}, or ${LEAK.grown} whose number kept growing between other work.`

/** When each rule warns. */
export const CONDITIONS: Readonly<Record<Rule, string>> = {
  'repeated-search': habitText('a search that the process has made before'),
  'repeated-login': habitText('a repeated login'),
  'session-leak': leakCondition('open sessions', LEAK.sessions),
  'session-key-leak': leakCondition('session keys', LEAK.sessionKeys),
  'retry-storm': 'A call fails many times for each worker, mostly without a pause, and its rate does not fall.',
  'kms-quota': `The requests of one second reach ${NEAR_QUOTA.share * 100} % of a default quota of KMS. Requests that S3, EBS or a database makes for you count too.`,
  'not-strict': 'A call would have had another result with --strict. Each difference has its own warning.',
  'not-on-aws': 'A call succeeded that fails on AWS, and that --strict allows too.',
  'unusable-key': 'A key was generated, imported, unwrapped or derived without a usage attribute such as CKA_SIGN.',
}

/** From "AWS CloudHSM application integration best practices", "AWS CloudHSM quotas", and "Request quotas" of AWS KMS. */
const ADVICE: Readonly<Record<Exclude<Rule, 'not-strict' | 'not-on-aws'>, string>> = {
  'repeated-search':
    'On AWS, each search queries every HSM of the cluster. AWS recommends finding a key once at start-up, and caching its handle or key object.',
  'repeated-login':
    'On AWS, each login goes to every HSM of the cluster. AWS recommends initializing the library once. One C_Login then holds for all sessions, until the last one is closed.',
  'session-leak':
    'CloudHSM allows 1,024 sessions in a process. AWS recommends one session for each thread. Reuse sessions, or close them with C_CloseSession.',
  'session-key-leak':
    "Session keys count towards the HSM's limit of keys, which is 16,666 on hsm2m.medium. Destroy each key after its use, with C_DestroyObject or Key.destroy(), or close its session.",
  'retry-storm':
    'Immediate retries add load to a service that already fails or throttles. AWS recommends exponential backoff. Also limit the number of attempts.',
  'kms-quota':
    'KMS throttles calls beyond the quota, which all programs of an account share in a Region. AWS recommends retries with backoff, and caching data keys. You can request a higher quota, except for a key store.',
  'unusable-key':
    'In CloudHSM, usage attributes are false by default, except CKA_SIGN and CKA_VERIFY of a generated secret key. In SoftHSM, most are true. Set CKA_SIGN, CKA_VERIFY, CKA_ENCRYPT, CKA_DECRYPT, CKA_WRAP, CKA_UNWRAP or CKA_DERIVE in the template.',
}

const warning = (rule: keyof typeof ADVICE, subject: string, evidence: string): Warning => ({
  rule,
  subject,
  evidence,
  advice: ADVICE[rule],
})

const isHabit = (repeated: number, operations: number): boolean =>
  repeated >= REPEATED.count && repeated >= operations * REPEATED.share

const leakText = ({ left, atReset, grown }: HeldPeaks, what: string, leftMax: number): string | undefined => {
  const count = Math.max(left, atReset)
  const text = `${countText(count, what)} in one process${atReset > left ? ' before a reset' : ''}.`
  if (grown >= LEAK.grown) return `${text} Their number kept growing while the process worked.`
  return count >= leftMax ? text : undefined
}

const ofProgram = (usage: ProgramUsage): ReadonlyArray<Warning> => {
  const { program, script, starts, operations, afterRepeatedSearch, afterRepeatedLogin } = usage
  const name = programName(usage)
  const ofAll = `of its ${countText(operations, 'operation')}.${starts > 1 ? ` It initialized the library ${starts} times.` : ''}`
  const sessions = leakText(usage.heldSessions, 'session', LEAK.sessions)
  const keys = leakText(usage.heldSessionKeys, 'session key', LEAK.sessionKeys)
  const unusable = Object.entries(usage.unusableKeys).map(([call, count]) => `${countText(count, 'key')} with ${call}`)
  return [
    unusable.length > 0 &&
      warning('unusable-key', program, `${name} created keys without a usage attribute: ${unusable.join(', ')}.`),
    isHabit(afterRepeatedSearch, operations) &&
      warning('repeated-search', program, `${name} repeated an earlier search before ${afterRepeatedSearch} ${ofAll}`),
    isHabit(afterRepeatedLogin, operations) &&
      warning('repeated-login', program, `${name} logged in again before ${afterRepeatedLogin} ${ofAll}`),
    sessions !== undefined && warning('session-leak', program, `${name} did not close ${sessions}`),
    keys !== undefined && warning('session-key-leak', program, `${name} did not destroy ${keys}`),
  ].flatMap((each) => (each === false ? [] : { ...each, ...(script !== undefined && { script }) }))
}

/** A habit in one instance gets a warning even if a careful program of the same name dilutes it in the sums. */
const ofPrograms = ({ programs, programsOfServices }: Usage): ReadonlyArray<Warning> => {
  const first = new Map<string, Warning>()
  for (const usage of [...programs, ...programsOfServices]) {
    for (const each of ofProgram(usage)) {
      const key = `${each.rule} ${programName(usage)}`
      first.getOrInsert(key, each)
    }
  }
  return [...first.values()]
}

const ofRetries = (series: RetrySeries): Warning => {
  const { name, code, attempts, atMicros, micros, program } = series
  const call = program === undefined ? `${name} with the same input` : `${name} of ${programName(series)}`
  const evidence = `${call} failed ${attempts} times in a row within ${seconds(micros / 1000)}, mostly without a pause. The first error was ${code}.`
  return { ...warning('retry-storm', name, evidence), atMicros }
}

const ofQuota = ({ name, peak, perSecond, atMicros }: QuotaPeak): ReadonlyArray<Warning> => {
  if (peak < Math.max(NEAR_QUOTA.count, perSecond * NEAR_QUOTA.share)) return []
  const evidence = `KMS got ${peak} requests in one second for the quota "${name}", which allows ${perSecond} by default.`
  return [{ ...warning('kms-quota', name, evidence), atMicros }]
}

const ofDifference = ({ name, count, atMicros }: Usage['leniencies'][number]): Warning => {
  const extension = EXTENSIONS.find((each) => each === name)
  const [what, advice] = extension === undefined ? LENIENCY_TEXTS[name as Leniency] : EXTENSION_TEXTS[extension]
  const evidence = `${what} This happened ${count === 1 ? 'once' : `${count} times`}.`
  return { rule: extension === undefined ? 'not-strict' : 'not-on-aws', subject: name, evidence, advice, atMicros }
}

/** The warnings about a program's calls. Those that would break it on AWS come first. */
export const warningsOf = (usage: Usage): ReadonlyArray<Warning> => [
  ...usage.leniencies.map(ofDifference),
  ...ofPrograms(usage),
  ...usage.retries.map(ofRetries),
  ...usage.quotas.flatMap(ofQuota),
]
