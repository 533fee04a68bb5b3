export {
  AuditHead,
  auditHeadStatement,
  chainAuditRecord,
  ChainedAuditRecord,
  emptyAuditHead,
} from '../audit/audit-chain.ts'
export { auditActionText } from '../audit/audit-actions.ts'
export { AuditRecord } from '../audit/audit-record.ts'
export { auditText } from '../audit/audit-text.ts'
export type { AuditOpcode } from '../audit/opcodes.ts'
export { type AuditFinding, describeAuditFinding, verifyAuditChain } from '../audit/verify-audit-chain.ts'
export {
  CERTIFICATE_CONSTANTS,
  CertificateChanges,
  CertificateTemplate,
  ObjectAttributes,
  type ObjectClass,
} from '../certificate/certificate-attributes.ts'
export { CertificateRecord } from '../certificate/certificate-record.ts'

export { type CertificateCommand, decideChangeCertificate, decideCreateCertificate } from './decide-certificates.ts'
export {
  AttributeChanges,
  FixedAttributes,
  fromTemplateText,
  type InnerTemplate,
  type KeyAttributes,
  KeyClass,
  KeyTemplate,
  KeyType,
  MutableAttributes,
  type TemplateText,
  toTemplateText,
} from '../key/attributes.ts'
export {
  type KeyFunction,
  mayUse,
  NO_CRYPTO_USER,
  NO_KEY_TO_USE,
  NO_OBJECT,
  TRUST_IS_FOR_ADMINS,
  visibility,
} from '../key/access.ts'
export { setAttributeCommand, usageRefusal, whyUnchangeable } from '../key/flag-hints.ts'
export { KeyRecord, Shares, Tombstone } from '../key/key-record.ts'
export { matches } from '../key/matches.ts'
export type { NewKey } from '../key/completed.ts'
export { copiedKey, derivedKey, importedKey, unwrappedKey } from '../key/key-from-elsewhere.ts'
export { newKeyPair, newSecretKey } from '../key/new-key.ts'
export { pairMaterial } from '../key/pair-material.ts'
export { withValue } from '../key/with-value.ts'

export {
  ALWAYS_SENSITIVE,
  asksForNonSensitive,
  type AttributedKey,
  isExposed,
  isReadable,
  revealRefusal,
  sensitiveRefusal,
  wrapRefusal,
} from '../key/wrap-rules.ts'
export { keyName } from '../key/key-name.ts'
export { LEAVE_OUT } from '../key/template-rules.ts'
export {
  decideBroughtChange,
  decideChangeKey,
  decideKeepKey,
  keyChangeRefusal,
  type KeyChange,
} from './decide-change.ts'
export { latestStamp, tombstoneOf } from '../sync/change.ts'
export {
  type Bucket,
  BUCKET_COUNT,
  bucketOf,
  emptyDigest,
  equalBuckets,
  type KeyDigest,
  LEAF_SIZE,
  leafOf,
  rootDigest,
  withEntry,
} from '../sync/digest.ts'
export {
  type Hmac,
  isCertificate,
  isKey,
  isTombstone,
  type KeyEntry,
  KeyEntryCodec,
  macHolds,
  newKeyRecord,
  sharedWith,
  signed,
} from '../sync/entry.ts'
export { placeOf } from '../sync/key-index.ts'
export { keyTable, type KeyTable, type MutableKeyTable } from '../sync/key-table.ts'
export { type Lineage, lineage, peerHmac } from '../sync/lineage.ts'
export { readSuperseded, supersededText } from '../sync/merge-record.ts'
export { convergedKey, mergeEntry, type MergeRefusal } from '../sync/merge.ts'
export { nextStamp, STAMP_SKEW_MICROS_MAX, writeStamp } from '../sync/stamp.ts'
export { APPROVAL_NONCE_SIZE, approvalRecord, approvalRecords, keyOfRecord } from '../quorum/approval-record.ts'
export {
  INITIAL_QUORUM_POLICY,
  KeyQuorum,
  QUORUM_VALUE_MAX,
  QuorumPolicy,
  TokenTimeouts,
} from '../quorum/quorum-policy.ts'
export { AdminService, isKeyService, KeyService, QuorumService } from '../quorum/quorum-service.ts'

export { type AuditCursor, auditOf, firstAuditCursor } from './audit-of.ts'
export { decodeHsmFact, encodeHsmFact, UserRecordCodec } from './codec.ts'
export {
  creationRefusal,
  decideCreateKey,
  decideDestroyKey,
  decideExtractKey,
  decideGenerateKey,
  decideGenerateKeyPair,
  deletableGeneration,
  type KeyCount,
  ONE_PAIR,
  oneKey,
  repeatedCreation,
} from './decide-keys.ts'
export {
  decideIssueToken,
  decideRegisterQuorumKey,
  decideSetQuorumValue,
  decideSetTokenTimeouts,
} from './decide-quorum.ts'
export { decideDeregisterTrustAnchor, decideRegisterTrustAnchor, decideSetMtlsLevel } from './decide-mtls.ts'
export { MtlsLevel, MtlsPolicy, TrustAnchor } from '../mtls/mtls-policy.ts'
export { keyQuorumRefusal, withQuorum } from './key-quorum.ts'
export { adminClearance, APPROVAL_REQUIRED, keyClearance } from './quorum-approval.ts'
export {
  decideChangePassword,
  decideCreateUser,
  decideDeleteUser,
  decideLogin,
  findUser,
  isLocked,
  type PasswordVerdict,
  USER_EXISTS,
} from './decide-users.ts'
export { adoptionRefusal, compareReplicas, decideReplicateUser, replicableUser } from './decide-replicate.ts'
export { entriesIn } from './entries-in.ts'
export { followLogins, type Logins } from './logins.ts'
export { HSM_RETURN, loginRefusalText } from './hsm-return.ts'
export { accountChangedAt, hasAccount, isOverruled } from './latest-account.ts'
export { inLimitedWrite } from './limited-write.ts'
export { type Consensus, consensusOf, type MergedUser, mergeUsers } from './merge-users.ts'
export type {
  Approval,
  Caller,
  HsmDecision,
  HsmEvent,
  HsmFact,
  HsmProvisioned,
  HsmRole,
  KeyOrigin,
  KeySource,
  SealedVerifier,
  UserRecord,
} from './messages.ts'
export { packKeys, unpackKeys } from '../key/packed-keys.ts'
export { readHsmSnapshot } from './snapshot.ts'
export {
  blankHsm,
  canonicalHsmState,
  canonicalHsmStateParts,
  type CommandOutcome,
  copyHsmState,
  evolveHsm,
  type HsmIdentity,
  type HsmPhase,
  type HsmState,
  isForAuditOnly,
  mtlsPolicyOf,
  quorumPolicyOf,
} from './state.ts'
export { keyTypeRefusal, rulesOfType } from './type-rules.ts'
