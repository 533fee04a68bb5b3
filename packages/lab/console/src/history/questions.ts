import type { AllActions, KeyHistory, KeyStep, LineEvent, TimeMove } from '@hsmlab/audit/replay'
import type { Action, Figures, responsibilities } from '@hsmlab/learn'
import type { AsyncResult, HistoryMethods, ParamsOf } from '@hsmlab/operator-api'
import type { AuditPage, AuditQuery, AuditReading } from './audit-log.ts'
import type { EncryptedResource } from './encrypted.ts'
import type { HistoryView } from './history-view.ts'
import type { KeyPage, KeyQuery } from './key-list.ts'
import type { Marks } from './marks.ts'

/** A time in microseconds of Unix time. The default is now. */
type At = Readonly<{ atMicros?: number }>

/** A request from the page to the history worker. */
export type Question =
  /** Read the new records and a batch of older records. */
  | Readonly<{ kind: 'update' }>
  /** Clusters, HSMs and users at a moment. */
  | (Readonly<{ kind: 'history' }> & At)
  | (Readonly<{ kind: 'keys' }> & At & KeyQuery)
  | Readonly<{ kind: 'keyLife'; handle: number }>
  /** The history of a key, from the HSM logs alone. */
  | (Readonly<{ kind: 'keyStory' }> & ParamsOf<HistoryMethods['keyStory']>)
  /** All actions, from the HSM logs alone. */
  | (Readonly<{ kind: 'allActions' }> & ParamsOf<HistoryMethods['actions']>)
  /** The labels that these keys were created with. */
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
  keyStory: Awaited<AsyncResult<KeyHistory>>
  /** Keys without a label are omitted. */
  labels: ReadonlyArray<readonly [handle: number, label: string]>
  readAudit: AuditReading
  /** `undefined` until records have been read. */
  audit: AuditPage | undefined
  allActions: AllActions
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
