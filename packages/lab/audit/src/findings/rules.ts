export const SEVERITIES = ['high', 'medium', 'low'] as const
export type Severity = (typeof SEVERITIES)[number]

export type Rule = Readonly<{
  /** The default severity of the rule's findings. */
  severity: Severity
  title: string
  /** The exact condition, for the manual. */
  finds: string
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
    finds: 'An extractable secret key that is not sensitive, so that its owner can read its value.',
    explanation: 'The key is not sensitive, so C_GetAttributeValue gives its value.',
    source: published(1),
  },
  'extractable-key': {
    severity: 'high',
    title: 'A key can be wrapped under any key',
    finds: 'An extractable key without wrap-with-trusted. The severity is medium if wrapping needs a quorum.',
    explanation: 'A wrapping key whose value is known, or that also decrypts, reveals the wrapped key.',
    source: published(1),
  },
  'extractable-through-trusted-key': {
    severity: 'high',
    title: 'A key can be extracted through an unsafe trusted key',
    finds:
      'A key with wrap-with-trusted that its owner can currently wrap under a trusted key, in a way that lets someone recover its value. To prevent that, even a trusted key that follows rules 2 to 5 needs a CKA_UNWRAP_TEMPLATE if it may unwrap. The template must set CKA_EXTRACTABLE to false, or both CKA_WRAP_WITH_TRUSTED and CKA_SENSITIVE to true.',
    source: TRUSTED_KEYS,
  },
  'exported-key': {
    severity: 'high',
    title: 'A key has left the HSMs in the clear or under an unsafe key',
    finds:
      'A key that was read in the clear, or wrapped under an unsafe key: one that is untrusted, breaks any of rules 2 to 5, or later unwrapped a key that was readable, extractable or exported. Also an unwrapped key that may be such a session key.',
    source: published(1),
  },
  'once-extractable-key': {
    severity: 'medium',
    title: 'A key was extractable earlier',
    finds:
      'A key that was extractable at first and protected only later, so copies may exist. The severity is low if it was always sensitive.',
    source: published(1),
  },
  'trusted-key-of-application': {
    severity: 'high',
    title: 'A trusted key was not created by a key manager',
    finds: 'A trusted key whose owner is not a key manager.',
    source: published(2),
  },
  'trusted-key-with-other-uses': {
    severity: 'high',
    title: 'A trusted key can or could do more than wrap and unwrap',
    finds:
      'A trusted key that was ever allowed to encrypt, decrypt, sign, verify or derive. A generated AES key can sign and verify by default.',
    source: published(3),
  },
  'trusted-key-extractable': {
    severity: 'high',
    title: 'A trusted key is or was extractable',
    finds: 'A trusted key that was ever extractable.',
    source: published(4),
  },
  'trusted-key-not-generated': {
    severity: 'high',
    title: 'A trusted key was not generated in the HSMs',
    finds: 'A trusted key that was imported, unwrapped, derived or copied.',
    source: published(5),
  },
  'shared-backup': {
    severity: 'high',
    title: 'Another account may restore a backup',
    finds:
      'A backup that another account may restore, by its resource policy or through AWS RAM. The severity is medium if it has no secret or private key. The finding is named after the account, or "everybody".',
    source: OWN,
  },
  'open-key-policy': {
    severity: 'high',
    title: 'A key policy allows everybody',
    finds:
      'A policy, including its Deny statements, under which a stranger can call the key. A stranger is outside the accounts, organizations and networks (no wider than /8, or /32 for IPv6) that the policy names, and chooses its role name, tags, encryption context and kms:ViaService. Only operations that work across accounts count. The rule is undecided if only a condition that hsmlab cannot evaluate, such as one on aws:VpcSourceIp, keeps strangers out.',
    source: KMS,
  },
  'deleting-key-with-data': {
    severity: 'high',
    title: 'Data depends on a key that is pending deletion',
    finds:
      'A key that is pending deletion but still encrypts objects, volumes, snapshots, databases, log groups or trails.',
    source: KMS,
  },
  'deleting-key-in-use': {
    severity: 'high',
    title: 'Callers still use a key that is pending deletion',
    finds: 'A key that callers have tried to use since its deletion was scheduled.',
    source: KMS,
  },
  'missing-key-material': {
    severity: 'high',
    title: 'Data or a setting depends on a key without key material',
    finds:
      'A key that has dependants, but is deleted, lacks its imported material, or no longer exists on any HSM. The severity is medium if all dependants are settings.',
    source: KMS,
  },
  'users-out-of-step': {
    severity: 'high',
    title: 'The HSMs of a cluster disagree about a user',
    finds: 'A user who is missing on an HSM, or whose role, password, lock state or MFA setting differs between HSMs.',
    source: CLOUDHSM,
  },
  'alarm-without-metric': {
    severity: 'high',
    title: 'An alarm watches a metric that does not exist',
    finds:
      'An alarm on a namespace, metric or set of dimensions that AWS does not publish, or a cluster or HSM that does not exist.',
    source: METRICS,
  },
  'alarm-with-wrong-rule': {
    severity: 'high',
    title: 'An alarm fires while all is well, or misses a lost HSM',
    finds:
      'An alarm on HsmUnhealthy that misses a lost HSM, or one on it or HsmUsersAvailable that fires while all HSMs are healthy. Alarms that also read other namespaces, or metrics of hsm1.medium, are skipped. Accept an alarm that is meant for two lost HSMs, or for missing data.',
    source: METRICS,
  },
  'deleting-key-in-setting': {
    severity: 'medium',
    title: 'A setting names a key that is pending deletion',
    finds: 'A key that is pending deletion and encrypts no data, but is the default key of a bucket or of EBS.',
    source: KMS,
  },
  'disabled-key-with-dependants': {
    severity: 'medium',
    title: 'Data or a setting depends on a disabled key',
    finds: 'A disabled key with dependants.',
    source: KMS,
  },
  'key-store-disconnected': {
    severity: 'medium',
    title: 'A key store is not connected',
    finds: 'A key store that is disconnected, or has failed to connect.',
    source: KMS,
  },
  'one-zone': {
    severity: 'medium',
    title: 'All HSMs of a cluster are in one zone',
    finds: 'A cluster whose HSMs are all in one Availability Zone.',
    source: CLOUDHSM,
  },
  'availability-check-off': {
    severity: 'medium',
    title: 'The key availability check is off',
    finds:
      'A client whose settings in the data folder disable the key availability check. The rule skips installed clients, and does not apply with --at.',
    explanation: 'Programs use a key while only one HSM holds it. If that HSM fails, the key and its data are lost.',
    source: CLOUDHSM,
  },
  'one-admin': {
    severity: 'medium',
    title: 'A cluster has fewer than two admins',
    finds: 'Fewer than two unlocked admins. The severity is high if there is none.',
    source: CLOUDHSM,
  },
  'admin-without-mfa': {
    severity: 'medium',
    title: 'An admin logs in with a password alone',
    finds: 'An admin who logs in with only a password.',
    explanation: 'The admin has no MFA.',
    source: CLOUDHSM,
  },
  'no-quorum': {
    severity: 'medium',
    title: 'One admin alone can manage users',
    finds: 'A quorum value of 1 for user management.',
    explanation: "One admin can set the password of any crypto user, and so use that user's keys.",
    source: CLOUDHSM,
  },
  'alarm-without-data': {
    severity: 'low',
    title: 'An alarm gets no data here',
    finds: 'An alarm on a metric that exists only for hsm1.medium or external key stores, or with a period below 60 s.',
    source: METRICS,
  },
  'rotation-off': {
    severity: 'low',
    title: 'A KMS key is not rotated',
    finds: 'An enabled key that supports automatic rotation, but has it turned off.',
    explanation: 'Automatic rotation is off.',
    source: KMS,
  },
  'unused-key': {
    severity: 'low',
    title: 'A key was never used',
    finds:
      'A secret or private HSM key that no program has used, wrapped or read, or an enabled KMS key without uses and dependants. Keys whose counts may be missing are not reported.',
    explanation: 'No use has been recorded since the key was created.',
    source: OWN,
  },
} as const satisfies Readonly<Record<string, Rule>>

export type RuleName = keyof typeof RULES

export const explanationOf = (name: RuleName): string | undefined => (RULES[name] as Rule).explanation

export const RULE_NAMES = Object.keys(RULES) as ReadonlyArray<RuleName>
