import type { CallPlace, CallStep } from '@hsmlab/operator-api'
import { CKM, nameOf, type Rejection } from '@hsmlab/pkcs11'
import type { CallNotes, CallSubject, HsmAttempt } from './call-notes.ts'

/** A completed call. Times are monotonic milliseconds. */
export type EndedCall = Readonly<{
  id: string
  notes: CallNotes
  endedAt: number
  /** When the call arrived, in microseconds of Unix time. */
  atMicros: number
  refusal: Rejection | undefined
}>

/** A longer gap between two calls counts as idle time of the program, not as part of a call. */
const PROGRAM_MILLIS_MAX = 1

const WORK: Readonly<Record<string, string>> = {
  sign: 'Signs',
  verify: 'Checks the signature',
  encrypt: 'Encrypts the data',
  decrypt: 'Decrypts the data',
  random: 'Draws random bytes',
}

export const mechanismOf = ({ mechanism }: CallSubject): string | undefined =>
  mechanism === undefined ? undefined : nameOf(CKM, mechanism)

const workText = (subject: CallSubject | undefined): string => {
  const { operation = '' } = subject ?? {}
  const mechanism = subject && mechanismOf(subject)
  return `${WORK[operation] ?? `Does ${operation}`}${mechanism === undefined ? '' : ` with ${mechanism}`}`
}

const LOST: Readonly<Record<string, string>> = {
  silent: 'is silent, and gives no answer',
  channel: 'has started again, and lost the call',
  closed: 'left the cluster before it answered',
  deadline: 'gives no answer in time',
}

/** Returns the offset from the HSM's clock to ours. If the clocks differ, it assumes equal latency in both directions. */
const clockShift = (atHsm: NonNullable<HsmAttempt['atHsm']>, sentAt: number, receivedAt: number): number => {
  const isSameClock = atHsm.receivedAt >= sentAt && atHsm.sentAt <= receivedAt
  return isSameClock ? 0 : (sentAt + receivedAt) / 2 - (atHsm.receivedAt + atHsm.sentAt) / 2
}

type Add = (place: CallPlace, text: string, toMillis: number, failure?: string) => void

const addAttempt = (add: Add, attempt: HsmAttempt, subject: CallSubject | undefined, isFirst: boolean): void => {
  const { hsmId, availabilityZone, postedAt, sealingAt, sentAt, receivedAt, endedAt, atHsm, failure } = attempt
  add('proxy', `${isFirst ? 'Reads the call, and chooses' : 'Chooses'} ${hsmId}`, sealingAt ?? postedAt)
  if (sentAt !== undefined) add('proxy', 'Packs the request for this HSM', sentAt)
  if (endedAt === undefined) return
  if (failure !== undefined && failure in LOST) return add('hsm', `${hsmId} ${LOST[failure]}`, endedAt, failure)
  if (atHsm === undefined || sentAt === undefined || receivedAt === undefined) {
    return add('hsm', `${hsmId} gets the request, and answers`, endedAt, failure)
  }
  const shift = clockShift(atHsm, sentAt, receivedAt)
  add('link', `To ${availabilityZone}`, atHsm.receivedAt + shift)
  add('hsm', 'Decrypts the request', atHsm.openedAt + shift)
  add('hsm', 'Checks the session, and what the user may do', atHsm.workingAt + shift, failure)
  add('hsm', workText(subject), atHsm.workedAt + shift)
  add('hsm', 'Packs the answer', atHsm.sentAt + shift)
  add('link', `Back from ${availabilityZone}`, receivedAt)
  add('proxy', 'Unpacks the answer', endedAt)
}

/** Returns the steps of a call in chronological order. */
export const stepsOf = ({ notes, endedAt, refusal }: EndedCall): ReadonlyArray<CallStep> => {
  const { startedAt, subject, attempts = [], freeAt = -Infinity, nextAt = Infinity } = notes
  const steps: CallStep[] = []
  const beganAt = startedAt - freeAt <= PROGRAM_MILLIS_MAX ? freeAt : startedAt
  let at = beganAt
  const micros = (millis: number): number => Math.round((millis - beganAt) * 10_000) / 10
  const add: Add = (place, text, toMillis, failure) => {
    if (toMillis <= at) return
    steps.push({
      place,
      text,
      fromMicros: micros(at),
      toMicros: micros(toMillis),
      ...(failure !== undefined && { failure }),
    })
    at = toMillis
  }
  add('program', 'Makes the call', startedAt)
  for (const [i, attempt] of attempts.entries()) addAttempt(add, attempt, subject, i === 0)
  if (refusal === undefined) add('proxy', 'Gives the answer to the program', endedAt)
  else if (attempts.length > 0) add('proxy', 'Tells the program of the refusal', endedAt)
  else if (refusal.hsmReturn !== 0) add('hsm', 'The HSMs refuse the call', endedAt, refusal._tag)
  else if (notes.hasWaited === true) add('proxy', 'Works on the call, and refuses it', endedAt, refusal._tag)
  else add('proxy', 'Refuses the call. No HSM is asked', endedAt, refusal._tag)
  if (nextAt - endedAt <= PROGRAM_MILLIS_MAX) add('program', 'Takes the answer, and continues', nextAt)
  return steps
}
