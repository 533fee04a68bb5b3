import type { Clock, Subject } from '@hsmlab/ports'
import type { Rng } from '../random/rng.ts'
import type { Network, Zone } from './network.ts'

/** One process on the bus. A dead process gets no messages or replies. The tasks of a paused process are queued in order. */
export type Participant = {
  readonly name: string
  readonly zone: Zone
  alive: boolean
  isPaused: boolean
  readonly waiting: Array<() => void>
}

/** Runs `run` in the process: now, after its pause, or never if it is dead. */
export const happenIn = (participant: Participant, run: () => void): void => {
  if (!participant.alive) return
  if (participant.isPaused) participant.waiting.push(run)
  else run()
}

/** Pauses the process, as SIGSTOP does. Returns a function that resumes it. */
export const pause = (participant: Participant): (() => void) => {
  participant.isPaused = true
  return () => {
    participant.isPaused = false
    for (const run of participant.waiting.splice(0)) happenIn(participant, run)
  }
}

/** Records a delivery in the history. */
export type Delivery = Readonly<{ kind: string; from: string; to: string; subject: Subject; message: Uint8Array }>

export type Wire = Readonly<{
  clock: Clock
  network: Network
  rng: Rng
  delivered: (delivery: Delivery) => void
}>
