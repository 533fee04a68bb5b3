import type { LogName } from '@hsmlab/protocol/local'
import type { Answer, Problem } from '../problem.ts'

/** Receives the payload of one record. The records arrive in order; returning false ends the reading. */
export type VisitPayload = (position: number, payload: Uint8Array) => boolean

/** The canonical state that the product holds in memory after `length` records. */
export type LiveState = Readonly<{ length: number; bytes: Uint8Array }>

/**
 * The log of the controller or of one HSM. `read` streams the payloads of the first `length` records, or of all. Each
 * record is checked before it is passed on: its hash chain, and its MAC where the key can be read.
 */
export type LogSource = Readonly<{
  log: LogName
  /** How many records it has, where that is known without reading them. */
  length?: number
  read: (length: number | undefined, visit: VisitPayload) => Answer<void>
  /** Set where its service is out of reach. `read` fails with it. */
  absent?: Problem
  /** `undefined` when the product or the HSM is not running. */
  live: (() => Answer<LiveState>) | undefined
}>

/** All logs of a product. `readFromFolder`: the services that do not answer, and whose logs the data folder has. */
export type Logs = Readonly<{
  isRunning: boolean
  sources: ReadonlyArray<LogSource>
  readFromFolder?: ReadonlyArray<string>
}>
