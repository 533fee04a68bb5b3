export {
  type Beat,
  BEAT_ROW_OPERATION,
  EXCESS_OPERATION,
  CLOSING_ROW,
  type CryptoRequest,
  decodeBeat,
  decodeCryptoRequest,
  decodePasswordRequest,
  decodeRandomRequest,
  encodeBeat,
  encodeCryptoRequest,
  encodeLoginReply,
  encodePasswordRequest,
  encodeRandomRequest,
  type LoggedInRole,
  type PasswordRequest,
} from './session/binary-operations.ts'
export { type AuditClass, type AuditedOperation, HSM_REQUEST_CLASSES } from './session/audit-classes.ts'
export { byteReader, byteWriter } from './session/bytes.ts'
export {
  bodyReason,
  decodeReplies,
  decodeRequests,
  encodeReplies,
  encodeRequests,
  FRAME_HEADER_SIZE,
  FRAME_SIZE_MAX,
  reasonBody,
  REQUEST_HEADER_SIZE,
  type SessionReply,
  type SessionRequest,
} from './session/frame.ts'
export {
  decodeRequestTimes,
  encodeRequestTimes,
  type RequestTimes,
  TIMES_ROW_OPERATION,
} from './session/request-times.ts'
export {
  decodeTraceContext,
  encodeTraceContext,
  TRACE_CONTEXT_SIZE,
  TRACE_ROW_OPERATION,
} from './session/trace-context.ts'
export {
  CHANNEL_ID_SIZE,
  channelPrologue,
  ClientProof,
  clientStatement,
  listenerStatement,
  ClusterMemberships,
  HsmHello,
  PROXY_ID_SIZE,
  SignedMembership,
  staticKeyStatement,
  trustAnchorStatement,
  MembershipsRequest,
} from './session/handshake.ts'
export {
  type CreateKeyRequest,
  encodeCreateKeyRequest,
  encodeRevealKeyRequest,
  encodeWrapKeyRequest,
  NO_MECHANISM,
  type WrapKeyRequest,
} from './session/key-requests.ts'
export { type Bodies, BYTES } from './session/body-codec.ts'
export { ListenerIdentity } from './session/listener-bodies.ts'
export { KeyChangeCodec, KeyFilter } from './session/key-bodies.ts'
export { FormerHsms, Member, Membership } from './session/membership.ts'
export type { Asker, OperationRules } from './session/operation-rules.ts'
export {
  bodiesOf,
  OPERATION,
  OPERATION_NAMES,
  operationOf,
  type OperationName,
  OPERATIONS,
  type ReplyOf,
  type RequestOf,
} from './session/operations.ts'
export { ApprovalSignature, SecondFactor, TokenView } from './session/quorum-bodies.ts'
export { areHsm2m, HsmInfo, KeyView, Role, UserRole, UserView, userView } from './session/views.ts'
export { type HsmPlace, KMS_PROXY_ID_PREFIX, subjects } from './subjects.ts'
export { backupTooLargeText, DELETED_KEYS_HINT, replaceHsmHint, limitSharesOf } from './control/lifetime-limits.ts'
export {
  BACKUP_CHUNK_SIZE_MAX,
  BACKUP_SIZE_MAX,
  CONTROL_OPERATION,
  CONTROL_OPERATIONS,
  ControlNotification,
  type ControlOperationName,
  ControlRefusal,
  type ControlReplyOf,
  type ControlRequestOf,
  HsmCondition,
  HsmDescription,
  IdentityCertificates,
  isRunning,
} from './control/commands.ts'
export { CONTROLLER_ID_SIZE, controlPrologue } from './control/control-handshake.ts'
export {
  decodeLogRequest,
  decodeLogRun,
  encodeLogRequest,
  encodeLogRun,
  LOG_NONCE_SIZE,
  logAnswerStatement,
  type LogHead,
  logHeadStatement,
  type LogRun,
  RUN_BYTES_MAX,
  RUN_RECORDS_MAX,
} from './log/log-run.ts'
export { type PeerLink, onReply, startRound } from './peer/anti-entropy.ts'
export { answer } from './peer/answer.ts'

export { PEER_MESSAGE_SIZE_MAX, PEER_NONCE_SIZE } from './peer/envelope.ts'
export { type AuditDamage, auditDamageText, AuditGap, auditGapText, AuditRepair } from './log/audit-repair.ts'
export { SignedAuditHead } from './log/signed-audit-head.ts'
export { readParameter, writeParameter } from './session/mechanism-parameter.ts'
