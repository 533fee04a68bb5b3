import * as E from 'fp-ts/lib/Either.js'

/** Every rule of AWS that hsmlab can turn off. A leniency is the case in which hsmlab then accepts what AWS refuses. */
export const LENIENCIES = [
  'failover',
  'repeated-request',
  'stale-address',
  'client-address',
  'cluster-ca',
  'cluster-without-id',
  'half-client-certificate',
  'certificate-in-code',
  'start-without-hsm',
  'connection-quota',
  'explicit-login',
  'second-provider',
  'session-callback',
  'long-pin',
  'non-private-key',
  'non-sensitive-key',
  'public-key-derive',
  'repeated-attribute',
  'read-only-session',
  'slot-number',
  'own-gcm-iv',
  'short-gcm-parameter',
  'oaep-label-pointer',
  'standard-kdf',
  'public-key-without-login',
  'pkcs1-decryption',
  'long-hmac-key',
  'zero-iv-unwrap',
  'long-gcm-message',
  'certificate-alias',
  'token-attribute',
  'weak-ecdsa-hash',
  'engine-oaep',
  'provider-openssl',
  'bare-rsa-digest',
  'replicate-changed-key',
  'share-limit',
  'user-downgrade',
  'user-attributes',
  'logged-in-password',
  'der-trust-anchor',
  'repeated-trust-anchor',
  'cli-login',
  'early-hsm',
  'change-during-join',
  'federated-cluster',
  'linked-role-in-use',
  'recent-log-event',
  'idle-sessions',
  'kms-request-rate',
  'key-store-rate',
  'new-grant',
  'grant-token',
  'new-replica',
  'policy-principal',
  'tag-characters',
  'archived-object',
  'key-pair',
  'instance-profile',
  'new-snapshot',
  'subnet-groups',
  'cluster-log-group',
  'trail-log-group',
  'selector-name',
  'recent-event',
  'lookup-rate',
] as const
export type Leniency = (typeof LENIENCIES)[number]

/** The only source of each of these rules is one user's report, so AWS may behave differently today. */
export const OF_ONE_REPORT: ReadonlyArray<Leniency> = [
  'long-pin',
  'read-only-session',
  'short-gcm-parameter',
  'oaep-label-pointer',
  'token-attribute',
  'repeated-trust-anchor',
  'early-hsm',
  'change-during-join',
]

/** Only `--strict` enforces these rules. All others are documented or measured, decide a call's result, and hold by default. */
export const STRICT_ONLY: ReadonlyArray<Leniency> = [
  ...OF_ONE_REPORT,
  // AWS's behaviour is a guess, or AWS allows both results.
  'certificate-in-code',
  'public-key-without-login',
  'idle-sessions',
  // This rule acts only with p11-kit's module, where it forbids every CKM_AES_GCM encryption. hsmlab's own module always follows AWS.
  'own-gcm-iv',
  // hsmlab's HSMs log within seconds and AWS's after minutes, so a correct template would lose a race.
  'cluster-log-group',
  // Waits, delays in visibility and rate limits.
  'recent-log-event',
  'kms-request-rate',
  'key-store-rate',
  'new-grant',
  'new-replica',
  'new-snapshot',
  'recent-event',
  'lookup-rate',
]

/**
 * The note in every message with which a rule refuses a request. The Java and C clients have the same text. A `hint` without a full
 * stop follows the note: it ends with a command or a setting, which users copy up to the end of the line.
 */
export const ruleNote = (rule: Leniency, hint = ''): string => {
  const note = `[AWS rule ${rule}${OF_ONE_REPORT.includes(rule) ? ', which rests on a single report' : ''}; --allow-rule turns it off]`
  return hint.endsWith('.') ? `${hint} ${note}` : `${note} ${hint}`.trim()
}

/** Adds the note to the hint of a client's failure. Its message stays, because it may be AWS's. */
export const byRule = <F extends Readonly<{ message: string; cure?: string | undefined }>>(
  rule: Leniency,
  failure: F,
): F => ({
  ...failure,
  cure: ruleNote(rule, failure.cure),
  rule,
})

/** Like `byRule`, for a result. */
export const refusedBy = <F extends Readonly<{ message: string }>, A>(
  rule: Leniency,
  result: E.Either<F, A>,
): E.Either<F, A> => (E.isLeft(result) ? E.left(byRule(rule, result.left)) : result)

/** Every case in which a call succeeds in hsmlab, even with `--strict`, although it fails on AWS. Most need an option. */
export const EXTENSIONS = [
  'copy-object',
  'change-key',
  'unlisted-slot',
  'hsm1-cluster',
  'hsm-quota',
  'cluster-by-ca',
  'oaep-label',
] as const
export type Extension = (typeof EXTENSIONS)[number]

/** The only access of services to the rules. Each decision names its leniency, so that a profile can report it. */
export interface Strictness {
  /** Call this when a request needs the leniency. True if its rule is on. Otherwise the running profile counts the use. */
  readonly refuses: (leniency: Leniency) => boolean
  /** Like `refuses`, but nothing is counted, so another place must call `refuses` for this leniency. */
  readonly enforces: (leniency: Leniency) => boolean
  /** Call this when a request has used an extension. The running profile counts the use. */
  readonly noteExtension: (extension: Extension) => void
  /** False if no rule is on and no profile runs, so that costly checks can be skipped. */
  readonly isChecked: () => boolean
}

export const LENIENT: Strictness = {
  refuses: () => false,
  enforces: () => false,
  noteExtension: () => undefined,
  isChecked: () => false,
}
export const STRICT: Strictness = { ...LENIENT, refuses: () => true, enforces: () => true, isChecked: () => true }

/** The user's choice of rules. `strict` is true for `--strict`, false for `--no-strict`, and undefined for the default rules. */
export type StrictMode = Readonly<{ strict?: boolean | undefined; allowedRules?: ReadonlyArray<Leniency> | undefined }>

/** The rules that a mode enforces. */
export const enforcedRules = ({ strict, allowedRules = [] }: StrictMode): ReadonlyArray<Leniency> =>
  LENIENCIES.filter((rule) => (strict ?? !STRICT_ONLY.includes(rule)) && !allowedRules.includes(rule))

/** The rules that hold by default, and that a mode has turned off. */
export const defaultRulesOff = (mode: StrictMode): ReadonlyArray<Leniency> => {
  const enforced = enforcedRules(mode)
  return enforcedRules({}).filter((rule) => !enforced.includes(rule))
}

/** The sentence with which screens and reports name the result of `defaultRulesOff`. Undefined if no default rule is off. */
export const rulesOffText = (rules: ReadonlyArray<string> = []): string | undefined => {
  if (rules.length === 0) return undefined
  const subject =
    rules.length === enforcedRules({}).length
      ? `All ${rules.length} default rules are off (--no-strict)`
      : `${rules.length === 1 ? 'A default rule is' : `${rules.length} default rules are`} off (${rules.join(', ')})`
  return `${subject}, so a call can succeed here and fail on AWS.`
}

/** The strictness of a mode, without a profile. */
export const strictnessOf = (mode: StrictMode): Strictness => {
  const rules = new Set(enforcedRules(mode))
  const enforces = (rule: Leniency): boolean => rules.has(rule)
  return rules.size === 0 ? LENIENT : { ...STRICT, refuses: enforces, enforces }
}
