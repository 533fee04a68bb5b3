import type { Action } from './link.ts'

/** A message from the page to the simulation worker. */
export type ToSimulation =
  | Readonly<{ speed: number }>
  /** A channel for one call of the operator's methods. */
  | Readonly<{ call: MessagePort }>
  /** A port on which another thread sends its call channels. */
  | Readonly<{ gate: MessagePort }>

export type FromSimulation =
  /** The cluster's current time, in microseconds of Unix time. */
  | Readonly<{ nowMicros: number }>
  /** A user action that must be added to the link. */
  | Readonly<{ action: Action }>
  /** An error message for the user. */
  | Readonly<{ problem: string }>
