export const SEVERITIES = ['high', 'medium', 'low'] as const
export type Severity = (typeof SEVERITIES)[number]

export type Rule = Readonly<{
  /** The default severity of the rule's findings. */
  severity: Severity
  title: string
  /** Set if the messages of the rule's findings differ only in their subject. A list of findings prints it once instead of them. */
  explanation?: string
  /** The publisher of the rule. */
  source: string
}>

const published = (rule: number): string =>
  `Rule ${rule} of R. Focardi and F. L. Luccio, "A Formally Verified Configuration for Hardware Security Modules in the Cloud", ACM CCS 2021`

const CLOUDHSM = 'Best practices in the AWS CloudHSM User Guide'
const TRUSTED_KEYS = '"Using trusted keys to control key unwraps" in the AWS CloudHSM User Guide'
const KMS = 'AWS KMS Developer Guide'
const METRICS = 'The metrics in the AWS CloudHSM User Guide and the AWS KMS Developer Guide'
const OWN = 'hsmlab'

/** Findings of the same severity are listed in this order. Files of accepted findings refer to these names, so they must never change. */
export const RULES = {
  'readable-key': {
    severity: 'high',
    title: "A key's value can be read",
    explanation: 'The key is not sensitive, so C_GetAttributeValue gives its value.',
    source: published(1),
  },
  'extractable-key': {
    severity: 'high',
    title: 'A key can be wrapped under any key',
    explanation: 'A wrapping key whose value is known, or that also decrypts, reveals the wrapped key.',
    source: published(1),
  },
  'extractable-through-trusted-key': {
    severity: 'high',
    title: 'A key can be extracted through an unsafe trusted key',
    source: TRUSTED_KEYS,
  },
  'exported-key': {
    severity: 'high',
    title: 'A key has left the HSMs in the clear or under an unsafe key',
    source: published(1),
  },
  'once-extractable-key': { severity: 'medium', title: 'A key was extractable earlier', source: published(1) },
  'trusted-key-of-application': {
    severity: 'high',
    title: 'A trusted key was not created by a key manager',
    source: published(2),
  },
  'trusted-key-with-other-uses': {
    severity: 'high',
    title: 'A trusted key can or could do more than wrap and unwrap',
    source: published(3),
  },
  'trusted-key-extractable': { severity: 'high', title: 'A trusted key is or was extractable', source: published(4) },
  'trusted-key-not-generated': {
    severity: 'high',
    title: 'A trusted key was not generated in the HSMs',
    source: published(5),
  },
  'shared-backup': { severity: 'high', title: 'Another account may restore a backup', source: OWN },
  'open-key-policy': { severity: 'high', title: 'A key policy allows everybody', source: KMS },
  'deleting-key-with-data': { severity: 'high', title: 'Data depends on a key that is pending deletion', source: KMS },
  'deleting-key-in-use': { severity: 'high', title: 'Callers still use a key that is pending deletion', source: KMS },
  'missing-key-material': {
    severity: 'high',
    title: 'Data or a setting depends on a key without key material',
    source: KMS,
  },
  'users-out-of-step': { severity: 'high', title: 'The HSMs of a cluster disagree about a user', source: CLOUDHSM },
  'alarm-without-metric': { severity: 'high', title: 'An alarm watches a metric that does not exist', source: METRICS },
  'alarm-with-wrong-rule': {
    severity: 'high',
    title: 'An alarm fires while all is well, or misses a lost HSM',
    source: METRICS,
  },
  'deleting-key-in-setting': {
    severity: 'medium',
    title: 'A setting names a key that is pending deletion',
    source: KMS,
  },
  'disabled-key-with-dependants': {
    severity: 'medium',
    title: 'Data or a setting depends on a disabled key',
    source: KMS,
  },
  'key-store-disconnected': { severity: 'medium', title: 'A key store is not connected', source: KMS },
  'one-zone': { severity: 'medium', title: 'All HSMs of a cluster are in one zone', source: CLOUDHSM },
  'availability-check-off': {
    severity: 'medium',
    title: 'The key availability check is off',
    explanation: 'Programs use a key while only one HSM holds it. If that HSM fails, the key and its data are lost.',
    source: CLOUDHSM,
  },
  'one-admin': { severity: 'medium', title: 'A cluster has fewer than two admins', source: CLOUDHSM },
  'admin-without-mfa': {
    severity: 'medium',
    title: 'An admin logs in with a password alone',
    explanation: 'The admin has no MFA.',
    source: CLOUDHSM,
  },
  'no-quorum': {
    severity: 'medium',
    title: 'One admin alone can manage users',
    explanation: "One admin can set the password of any crypto user, and so use that user's keys.",
    source: CLOUDHSM,
  },
  'alarm-without-data': { severity: 'low', title: 'An alarm gets no data here', source: METRICS },
  'rotation-off': {
    severity: 'low',
    title: 'A KMS key is not rotated',
    explanation: 'Automatic rotation is off.',
    source: KMS,
  },
  'unused-key': {
    severity: 'low',
    title: 'A key was never used',
    explanation: 'No use has been recorded since the key was created.',
    source: OWN,
  },
} as const satisfies Readonly<Record<string, Rule>>

export type RuleName = keyof typeof RULES

export const explanationOf = (name: RuleName): string | undefined => (RULES[name] as Rule).explanation

export const RULE_NAMES = Object.keys(RULES) as ReadonlyArray<RuleName>
