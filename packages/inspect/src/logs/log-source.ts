import type { LogName, Problem } from '@hsmlab/protocol/local'
import type { AsyncResult } from '../problem.ts'

/** Receives the payload of one record. The records arrive in order; returning false ends the reading. */
export type VisitPayload = (position: number, payload: Uint8Array) => boolean

/** The canonical state that the product holds in memory after `length` records. */
export type LiveState = Readonly<{ length: number; bytes: Uint8Array }>

/**
 * One event log. `read` streams the payloads of the first `length` records. Without a length it reads up to the cut, so every reading gives
 * the same records while the log grows; `Infinity` reads beyond the cut. Each record's hash chain and MAC are checked before it is passed on.
 */
export type LogSource = Readonly<{
  log: LogName
  /** How many records it has at the cut, where that is known without reading them. */
  length?: number
  read: (length: number | undefined, visit: VisitPayload) => AsyncResult<void>
  /** Set where its service is out of reach. `read` fails with it. */
  absent?: Problem
  /** `undefined` when the product or the HSM is not running. */
  live: (() => AsyncResult<LiveState>) | undefined
}>

/** All logs of an instance, at one consistent cut. `readFromFolder`: the services that do not answer, and whose logs the data folder has. */
export type Logs = Readonly<{
  isRunning: boolean
  sources: ReadonlyArray<LogSource>
  readFromFolder?: ReadonlyArray<string>
}>
