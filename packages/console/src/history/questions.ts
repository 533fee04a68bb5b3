import type { Action, Figures, responsibilities } from '@hsmlab/learn'
import type { AsyncResult, KeyStep, KeyHistory, LineEvent } from '@hsmlab/inspect/replay'
import type { HistoryMethods, ParamsOf } from '@hsmlab/protocol/local'
import type { AuditPage, AuditQuery, AuditReading } from './audit-log.ts'
import type { Encrypted } from './encrypted.ts'
import type { KeyPage, KeyQuery } from './key-list.ts'
import type { HistoryView } from './history-view.ts'
import type { Marks } from './marks.ts'

/** A moment in microseconds of Unix time. Missing: now. */
type At = Readonly<{ atMicros?: number }>

/** What the page asks the worker that keeps the logs. */
export type Question =
  /** Read the new records, and some of the past. */
  | Readonly<{ kind: 'update' }>
  /** Clusters, HSMs and users at a moment. */
  | (Readonly<{ kind: 'history' }> & At)
  | (Readonly<{ kind: 'keys' }> & At & KeyQuery)
  | Readonly<{ kind: 'keyLife'; handle: number }>
  /** From the logs of the HSMs alone. */
  | (Readonly<{ kind: 'keyStory' }> & ParamsOf<HistoryMethods['keyStory']>)
  /** The labels that these keys were made with. */
  | Readonly<{ kind: 'labels'; handles: ReadonlyArray<number> }>
  /** Read new audit records, and some older ones if the last page wanted them. */
  | Readonly<{ kind: 'readAudit' }>
  | (Readonly<{ kind: 'audit' }> & AuditQuery)
  /** Marks for a bar over this time. */
  | Readonly<{ kind: 'marks'; fromMicros: number; toMicros: number }>
  /** The last events before a moment, the newest first. `username`: those of one user. */
  | Readonly<{ kind: 'events'; atMicros: number; count: number; username?: string }>
  /** The time of the next event, or of the one before. */
  | Readonly<{ kind: 'neighbour'; atMicros: number; isForward: boolean }>
  /** What is encrypted under each KMS key, at a moment of the Region's time. */
  | Readonly<{ kind: 'encrypted'; regionMicros: number | undefined }>
  /** What the logs tell of exercises. */
  | Readonly<{ kind: 'actions' }>
  | (Readonly<{ kind: 'responsibilities' }> & Omit<Figures, 'history'>)

/** `isNew`: other questions have other answers now. `read` of `total` records of HSMs are known. */
export type Update = Readonly<{ isNew: boolean; read: number; total: number; firstMicros?: number }>

export type Answers = Readonly<{
  update: Update
  /** `undefined`: the past was not read so far back yet. */
  history: HistoryView | undefined
  /** `undefined`: as above. */
  keys: KeyPage | undefined
  keyLife: ReadonlyArray<KeyStep>
  keyStory: Awaited<AsyncResult<KeyHistory>>
  /** Without keys that have none. */
  labels: ReadonlyArray<readonly [handle: number, label: string]>
  readAudit: AuditReading
  audit: AuditPage
  encrypted: ReadonlyMap<string, ReadonlyArray<Encrypted>>
  marks: Marks
  events: ReadonlyArray<LineEvent>
  neighbour: number | undefined
  /** `undefined`: they are the same as before. */
  actions: ReadonlyArray<Action> | undefined
  responsibilities: ReturnType<typeof responsibilities>
}>

export type Asked = Readonly<{ id: number; question: Question }>
export type Answered = Readonly<{ id: number; answer: unknown }>
/** The first message: the console's token, or a channel to the simulated cluster of the playground. */
export type Begin = Readonly<{ token: string }> | Readonly<{ gate: MessagePort }>
