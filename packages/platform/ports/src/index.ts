export type {
  Bus,
  Datagrams,
  Feed,
  FeedEntry,
  FeedFailure,
  HasBus,
  RequestFailure,
  Requests,
  Subject,
  Unsubscribe,
} from './bus.ts'
export { MESSAGE_BYTES_MAX, subject } from './bus.ts'
export type { ByteFiles, GrowingFile, HasByteFiles } from './byte-files.ts'
export type { ByteConnection, ByteReceiver, ByteServer } from './byte-connection.ts'
export type {
  CertificateRejection,
  CertificateRole,
  CertificateVerifier,
  ListenerRequest,
  HardwareIssuer,
  HasCertificateVerifier,
  HasHardwareIssuer,
} from './certificates.ts'
export {
  CHECKSUM_KINDS,
  type ChecksumKind,
  type HasChecksums,
  type RunningChecksum,
  type RunningChecksums,
  type StartChecksum,
} from './checksums.ts'
export type {
  CallDescription,
  CallDetails,
  CallError,
  FailedComponent,
  CallFacts,
  CallingProcess,
  CallLine,
  CallWatch,
  NoteHsm,
  ProgramIdentity,
  ProgramLoss,
  QuotaMeter,
  RequestQuota,
  StaleAccess,
  Strike,
  WatchedCall,
} from './call-watch.ts'
export { fingerprintOf } from './fingerprint.ts'
export {
  type Extension,
  EXTENSIONS,
  LENIENCIES,
  type Leniency,
  LENIENT,
  byRule,
  OF_ONE_REPORT,
  refusedBy,
  type StrictMode,
  strictnessOf,
  defaultRulesOff,
  enforcedRules,
  rulesOffText,
  STRICT_ONLY,
  ruleNote,
  STRICT,
  type Strictness,
} from './strictness.ts'
export { type Clock, type HasClock, inTime, sleep } from './clock.ts'
export type { CryptoEngine, HasCryptoEngine } from './crypto-engine.ts'
export type { DiskCipher, HasDiskCipher } from './disk-cipher.ts'
export type {
  DatabaseEngine,
  DatabaseFailure,
  DatabaseFiles,
  DatabaseLogin,
  DatabaseServer,
  HasDatabases,
  RunningDatabase,
} from './database-engine.ts'
export { type DropCounter, dropCounter } from './drop-counter.ts'
export type { DueWork } from './due-work.ts'
export {
  bucketOfHost,
  ClientGone,
  closeBody,
  type HttpHandler,
  type HttpHead,
  type HttpIncoming,
  type HttpRequest,
  type Peer,
  type HttpResponse,
  isForAws,
  readWhole,
  withBody,
} from './http.ts'
export { type LocalUser, refusalOfUser, type UserRefusal } from './local-user.ts'
export type {
  Disk,
  DiskReplacement,
  KeyRange,
  KeyValueStore,
  Nvram,
  StoreEntry,
  StoreFailure,
  StoreFile,
  StoreOperation,
  StoreRemains,
} from './key-value-store.ts'
export { storeReason } from './key-value-store.ts'
export { CLIENT_TOOLS } from './client-files.ts'
export type { ClientCredentials, ClientFiles, ClientTool, HasClientFiles, LogInterval } from './client-files.ts'
export type { DeviceHome, DeviceStorage } from './device-storage.ts'
export { BUG, CRASH, logBug, stackOf, withoutValues } from './log-bug.ts'
export type { HasLogger, Logger, LogFields, LogLevel } from './logger.ts'
export type { Metric, MetricSample, MetricSource } from './metric.ts'
export { type MayTrace, requestIdOf, type Step, type TraceContext, type Tracer } from './tracer.ts'
export type { HasRandom, Random } from './random.ts'
export type { RequestSigner } from './request-signer.ts'
export { joinInSlices, sha256InSlices } from './slices.ts'
export type { DiskSpace } from './disk-space.ts'
export type { RunMarker } from './run-marker.ts'
export type { HasLastKnown, LastKnown } from './last-known.ts'
export { LONG_POLL_MILLIS, longPolls } from './long-polls.ts'
