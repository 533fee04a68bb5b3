import * as E from 'fp-ts/lib/Either.js'
import { type FaultState, type FeedApi, isFailure, type ProgramCallRecorder, recordingPage } from '@hsmlab/operator-api'
import type { CallDetails, CallingProcess, CallWatch, HasClock, HasRandom, WatchedCall } from '@hsmlab/ports'
import { type Api, type CallFaults, callFaults } from './call-faults.ts'
import type { CallFeed } from './call-feed.ts'
import { type CallMemory, callMemory } from './call-memory.ts'
import { type CallNote, programOf } from './call-recorder.ts'
import { faultDelays } from './fault-delays.ts'
import { hiddenChanges } from './hidden-changes.ts'

/** What the watch tells the profile of `@hsmlab/profile`. */
interface CallCounter {
  /** Returns the function that ends the call. */
  readonly begin: (name: string, isStruck: boolean, details: CallDetails) => WatchedCall['end']
  readonly disconnected: (process: CallingProcess) => void
  readonly reset: () => void
}

export type WatchedCalls = Readonly<{
  /** The hook for the service that receives the calls. */
  watch: CallWatch
  noteHsmOfCall: CallFeed['noteHsmOfCall']
  pendingFaults: CallFaults['pending']
  /** The remaining members are for the operator. */
  set: (state: FaultState) => void
  recorder: ProgramCallRecorder & FeedApi
  /** Heals all faults for good, so that a service that stops does not wait for held or delayed calls. The profile treats this as a reset. */
  close: () => void
}>

const unrecorded = (): void => undefined

/** The faults, the recording and the profile of the calls of one API. Give it a clock without faults. */
export const watchCalls = (
  api: Api,
  env: HasClock & HasRandom,
  profiler?: Readonly<{ counter: () => CallCounter | undefined }>,
  { recorder, feed, counts, isStarting, hits }: CallMemory = callMemory(api, env.clock),
): WatchedCalls => {
  const delays = faultDelays(env.clock)
  const faults = callFaults(api, { random: env.random, clock: delays }, counts, hits?.noteStrike)
  const staleAccess = hiddenChanges(env.clock)
  let isClosed = false
  const lineOf = (name: string, details: CallDetails, isStruck: boolean, struck?: ReadonlyArray<string>) =>
    feed.isOn() && !isStarting() && details.isOwn !== true
      ? feed.begin(name, programOf(details), isStruck, struck)
      : undefined
  const beginUnnumbered: CallWatch['begin'] = (name, details = {}) => {
    const line = lineOf(name, details, false)
    const end: WatchedCall['end'] = (error) => {
      line?.end(error)
      if (error === undefined || !isFailure({ call: name, code: error.code })) return
      if (recorder.isOn() && !isStarting()) recorder.note(name, false, details, false).end(error)
      profiler?.counter()?.begin(name, false, details)(error)
    }
    return { before: undefined, after: undefined, line, end }
  }
  return {
    noteHsmOfCall: feed.noteHsmOfCall,
    pendingFaults: faults.pending,
    watch: {
      beginUnnumbered,
      isOn: () =>
        feed.isOn() || faults.isAny() || recorder.isOn() || hits?.isOn() === true || profiler?.counter() !== undefined,
      begin: (name, details = {}) => {
        const {
          before,
          after,
          staleness,
          faults: own,
        } = faults.strikes(name, true, (isHeld) => {
          note?.setHeld(isHeld)
          line?.setHeld(isHeld)
        })
        const struck = [...own]
        const addFault = (text: string): void => void (struck.includes(text) || struck.push(text))
        const isStruck = before !== undefined || after !== undefined || staleness !== undefined
        const note: CallNote | undefined =
          recorder.isOn() && !isStarting() ? recorder.note(name, isStruck, details) : undefined
        const line: ReturnType<typeof lineOf> = lineOf(name, details, isStruck, struck)
        const isProfiled = details.isReplayed !== true
        const count = isProfiled ? profiler?.counter()?.begin(name, isStruck, details) : undefined
        hits?.noteCall(name, details)
        const noteFacts: WatchedCall['note'] = (facts) => {
          note?.note?.(facts)
          if (facts.usesHsm) hits?.note('hsm')
          facts.faults?.forEach(addFault)
        }
        return {
          before,
          after,
          faults: struck,
          stale: staleAccess(staleness, (text) => {
            addFault(text)
            note?.setStruck()
            line?.setStruck()
          }),
          line,
          note: hits?.isOn() === true || (api === 'aws' && faults.isAny()) ? noteFacts : note?.note,
          end: (error) => {
            note?.end(error)
            line?.end(error)
            count?.(error)
          },
        }
      },
      disconnected: (caller) => profiler?.counter()?.disconnected(caller),
      beginIndirect: (name) => ({ ...faults.strikes(name, false, unrecorded), end: unrecorded }),
    },
    set: (state) => {
      if (!isClosed) faults.set(state)
    },
    close: () => {
      isClosed = true
      profiler?.counter()?.reset()
      faults.leaveCounts()
      faults.set({ faults: [], hsms: [] })
      delays.release()
    },
    recorder: {
      feedPage: feed.feedPage,
      startRecording: async () => {
        recorder.start()
        return E.right({})
      },
      stopRecording: async () => {
        recorder.stop()
        return E.right({})
      },
      recordedCalls: async ({ from }) => E.right(recordingPage(recorder.recording(), from)),
    },
  }
}
