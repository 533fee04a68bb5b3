import type { ActionPage, KeyHistory, KeyPage, KeyStep, LineEvent, TimeMove } from '@hsmlab/audit/replay'
import type { Action, Figures, responsibilities } from '@hsmlab/learn'
import type { AsyncResult, HistoryMethods, ListQuery, ParamsOf, ResultOf } from '@hsmlab/operator-api'
import type { AuditPage, AuditQuery, AuditReading } from './audit-log.ts'
import type { EncryptedResource } from './encrypted.ts'
import type { HistoryView } from './history-view.ts'
import type { Marks } from './marks.ts'

/** A time in microseconds of Unix time. The default is now. */
type At = Readonly<{ atMicros?: number }>

/** The results of the instance's methods that read the history, with the types of their documents. */
export type InstanceAnswers = Readonly<{
  keyStory: Readonly<{ story: KeyHistory; omitted: ResultOf<HistoryMethods['keyStory']>['omitted'] }>
  actions: Readonly<{ page: ActionPage }>
  keys: Readonly<{ page: KeyPage }>
}>

export type InstanceQuestion = {
  [Method in keyof InstanceAnswers]: Readonly<{ method: Method; params: ParamsOf<HistoryMethods[Method]> }>
}[keyof InstanceAnswers]

/** A request from the page to the history worker. */
export type Question =
  /** Read the new records and a batch of older records. */
  | Readonly<{ kind: 'update' }>
  /** Clusters, HSMs and users at a moment. */
  | (Readonly<{ kind: 'history' }> & At)
  | (Readonly<{ kind: 'keys' }> & At & ListQuery)
  | Readonly<{ kind: 'keyLife'; handle: number }>
  /** A question for the instance, to be answered from the HSM logs alone. */
  | (Readonly<{ kind: 'withoutServer' }> & InstanceQuestion)
  /** The aliases that each KMS key has or had. */
  | Readonly<{ kind: 'aliases' }>
  /** The last labels of these keys. */
  | Readonly<{ kind: 'labels'; handles: ReadonlyArray<number> }>
  /** Read the new audit records, and older records if the last page needed them. */
  | Readonly<{ kind: 'readAudit' }>
  | (Readonly<{ kind: 'audit' }> & AuditQuery)
  /** The markers of the time bar for this range. */
  | Readonly<{ kind: 'marks'; fromMicros: number; toMicros: number }>
  /** The last events before a time, newest first. `username` and `clusterId` limit them to one user and cluster. */
  | Readonly<{ kind: 'events'; atMicros: number; count: number; username?: string; clusterId?: string | undefined }>
  /** The time of the next or previous event. */
  | Readonly<{ kind: 'neighbour'; atMicros: number; isForward: boolean }>
  /** The resources encrypted under each KMS key, at a time on the Region's clock. */
  | Readonly<{ kind: 'encrypted'; regionMicros: number | undefined }>
  /** The actions in the logs that are relevant to exercises. */
  | Readonly<{ kind: 'actions' }>
  | (Readonly<{ kind: 'responsibilities' }> & Omit<Figures, 'history'>)

/** `isNew` is true if earlier responses are now stale. `read` of `total` HSM records are loaded. */
export type Update = Readonly<{
  isNew: boolean
  read: number
  total: number
  firstMicros?: number
  /** The cause of a failed read since the last update. */
  problem?: string
  /** Set if the log of KMS could not be read yet, because its service does not answer. */
  isKmsAway?: boolean
  /** Set if `isNew` is. */
  controller?: Readonly<{ timeMoves: ReadonlyArray<TimeMove>; clusterOfHsm: ReadonlyMap<string, string> }>
}>

/** Requests about the cached logs get their response only after the logs have been read completely once. */
export type Answers = Readonly<{
  update: Update
  /** `undefined` if the records of that time are not loaded yet. */
  history: HistoryView | undefined
  /** `undefined` if the records of that time are not loaded yet. */
  keys: KeyPage | undefined
  keyLife: ReadonlyArray<KeyStep>
  withoutServer: Awaited<AsyncResult<InstanceAnswers[keyof InstanceAnswers]>>
  /** By key ARN. */
  aliases: ReadonlyArray<readonly [arn: string, aliases: ReadonlyArray<string>]>
  /** Keys without a label are omitted. */
  labels: ReadonlyArray<readonly [handle: number, label: string]>
  readAudit: AuditReading
  /** `undefined` until records have been read. */
  audit: AuditPage | undefined
  encrypted: ReadonlyMap<string, ReadonlyArray<EncryptedResource>>
  marks: Marks
  events: ReadonlyArray<LineEvent>
  neighbour: number | undefined
  /** `undefined` if the actions have not changed. */
  actions: ReadonlyArray<Action> | undefined
  responsibilities: ReturnType<typeof responsibilities>
}>

export type WorkerRequest = Readonly<{ id: number; question: Question }>
export type WorkerResponse = Readonly<{ id: number; answer: unknown }>
/** The first message: the console's token, or a channel to the simulated cluster of the playground. */
export type Begin = Readonly<{ token: string }> | Readonly<{ gate: MessagePort }>
