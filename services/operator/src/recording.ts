import * as E from 'fp-ts/lib/Either.js'
import {
  type CallResult,
  type ProgramCallRecorder,
  type Recording,
  recordingPage,
  wholeRecording,
} from '@hsmlab/operator-api'

/** Merges the call recordings of all services. Fails while any of them is unreachable. */
export const joinedRecorder = (recorders: () => ReadonlyArray<ProgramCallRecorder>): ProgramCallRecorder => {
  const ofAll = async <A>(ask: (recorder: ProgramCallRecorder) => CallResult<A>): CallResult<ReadonlyArray<A>> =>
    E.sequenceArray(await Promise.all(recorders().map(ask)))
  const joined = (recordings: ReadonlyArray<Recording>): Recording => ({
    calls: recordings.flatMap(({ calls }) => calls).sort((one, other) => one.atMicros - other.atMicros),
    dropped: recordings.reduce((sum, { dropped }) => sum + dropped, 0),
  })
  /** Cached when the first page is requested, so that later pages are consistent with it. */
  let read: Recording | undefined
  return {
    startRecording: async () => {
      read = undefined
      return E.map(() => ({}))(await ofAll((each) => each.startRecording()))
    },
    stopRecording: async () => E.map(() => ({}))(await ofAll((each) => each.stopRecording())),
    recordedCalls: async ({ from = 0 }) => {
      if (from === 0 || read === undefined || from >= read.calls.length) {
        const recordings = await ofAll((each) => wholeRecording(each.recordedCalls))
        if (E.isLeft(recordings)) return recordings
        read = joined(recordings.right)
      }
      return E.right(recordingPage(read, from))
    },
  }
}
