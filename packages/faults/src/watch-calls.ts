import * as E from 'fp-ts/lib/Either.js'
import type { CallWatch, HasClock, HasRandom } from '@hsmlab/ports'
import { type FaultState, type ProgramCallRecorder, recordingPage } from '@hsmlab/protocol/local'
import { type Api, callFaults } from './call-faults.ts'
import { callRecorder } from './call-recorder.ts'

export type WatchedCalls = Readonly<{
  /** The hook for the service that receives the calls. */
  watch: CallWatch
  /** The remaining members are for the operator. */
  set: (state: FaultState) => void
  recorder: ProgramCallRecorder
}>

const unrecorded = (): void => undefined

/** The faults and the recording of the calls of one API. Give it a clock without faults. */
export const watchCalls = (api: Api, env: HasClock & HasRandom): WatchedCalls => {
  const faults = callFaults(api, env)
  const recorder = callRecorder(api, env.clock)
  return {
    watch: {
      isOn: () => faults.isAny() || recorder.isOn(),
      begin: (name) => {
        const { before, after } = faults.strikes(name, true)
        const isStruck = before !== undefined || after !== undefined
        return { before, after, end: recorder.isOn() ? recorder.note(name, isStruck) : unrecorded }
      },
      beginIndirect: (name) => ({ ...faults.strikes(name, false), end: unrecorded }),
    },
    set: faults.set,
    recorder: {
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
