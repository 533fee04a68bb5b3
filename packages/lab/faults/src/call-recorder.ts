import { fingerprintOf, isCliCall, type ProgramCall, programName, type Recording } from '@hsmlab/operator-api'
import type { CallDetails, CallFacts, Clock, WatchedCall } from '@hsmlab/ports'
import type { Api } from './call-faults.ts'

/** A recording keeps this many calls, and then up to as many more that failed or were hit by a fault. */
export const RECORDED_MAX = 10_000
export const FAILED_MAX = 1_000
const REASON_LENGTH_MAX = 300
/** The longest bucket name, a slash, and the longest key. */
const OBJECT_LENGTH_MAX = 63 + 1 + 1024

type Open = { readonly calls: ProgramCall[]; readonly counts: Map<string, number>; dropped: number }

/** Updates the record of a call that is in progress. */
export type CallNote = Pick<WatchedCall, 'end' | 'note'> &
  Readonly<{ setHeld: (isHeld: boolean) => void; setStruck: () => void }>

export interface CallRecorder {
  /** Forgets the earlier recording. */
  readonly start: () => void
  readonly stop: () => void
  readonly isOn: () => boolean
  readonly recording: () => Recording
  /** Records the start of a call. */
  readonly note: (name: string, isStruck: boolean, details: CallDetails, isNumbered?: boolean) => CallNote
}

export const programOf = ({ program, process }: CallDetails): string => program ?? programName(process?.state().program)

const membersOf = ({ object, ciphertext, usesHsm }: CallFacts) => {
  const fingerprint = ciphertext && fingerprintOf(ciphertext)
  return {
    ...(object !== undefined && { object: object.slice(0, OBJECT_LENGTH_MAX) }),
    ...(fingerprint !== undefined && { ciphertext: fingerprint }),
    ...(usesHsm && { usesHsm }),
  }
}

export const callRecorder = (api: Api, clock: Clock): CallRecorder => {
  let open: Open = { calls: [], counts: new Map(), dropped: 0 }
  let isOn = false
  return {
    start: () => {
      open = { calls: [], counts: new Map(), dropped: 0 }
      isOn = true
    },
    stop: () => {
      isOn = false
    },
    isOn: () => isOn,
    recording: () => ({ calls: open.calls, dropped: open.dropped }),
    note: (name, isStruck, details, isNumbered = true) => {
      // A call that ends after the next start still belongs to this recording.
      const own = open
      const nth = isNumbered ? (own.counts.get(name) ?? 0) + 1 : 0
      if (isNumbered) own.counts.set(name, nth)
      let begun: ProgramCall = {
        api: isCliCall(name) ? 'cli' : api,
        name,
        nth,
        program: programOf(details),
        atMicros: clock.wallMicros(),
        ...(isStruck && { struck: true }),
        ...(details.hasSession?.() === true && { hasSession: true }),
        ...(details.isRetry?.() === true && { isRetry: true }),
      }
      let place = own.calls.length < RECORDED_MAX ? own.calls.push(begun) - 1 : undefined
      const setHeld = (isHeld: boolean): void => {
        if (own.calls.length < RECORDED_MAX + FAILED_MAX) place ??= own.calls.length
        if (place !== undefined) own.calls[place] = isHeld ? { ...begun, held: true } : begun
      }
      const end: CallNote['end'] = (error) => {
        const isWanted = (error !== undefined || begun.struck === true) && own.calls.length < RECORDED_MAX + FAILED_MAX
        if (place === undefined && !isWanted) {
          own.dropped += 1
          return
        }
        // KMS has one message for most failures of a key store.
        const cause = begun.usesHsm === true ? error?.reason?.cause : undefined
        const reason = (cause ?? error?.message)?.slice(0, REASON_LENGTH_MAX) ?? ''
        own.calls[place ?? own.calls.length] = {
          ...begun,
          result: error?.code ?? 'OK',
          micros: Math.max(0, clock.wallMicros() - begun.atMicros),
          ...(reason !== '' && { reason }),
          ...(error?.reasonCode !== undefined && { reasonCode: error.reasonCode }),
        }
      }
      const setStruck = (): void => {
        begun = { ...begun, struck: true }
      }
      const note = (facts: CallFacts): void => {
        const members = membersOf(facts)
        begun = { ...begun, ...members }
        if (place !== undefined) own.calls[place] = { ...begun, ...own.calls[place], ...members }
      }
      return { setHeld, setStruck, note, end }
    },
  }
}
