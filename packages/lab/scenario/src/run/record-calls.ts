import * as E from 'fp-ts/lib/Either.js'
import type { ControlClient } from '@hsmlab/adapter-node/local'
import { wholeRecording } from '@hsmlab/operator-api'
import type { RunningInstance } from '../ports/instance.ts'

/** Implements `RunningInstance.record`. Recording fails while a fault makes a service unreachable. */
export const recordCalls = async (control: Pick<ControlClient, 'call'>): ReturnType<RunningInstance['record']> => {
  const started = await control.call('startRecording', {})
  return async () => {
    // Stops also after a failed start, because the reachable services are recording.
    const stopped = await control.call('stopRecording', {})
    if (E.isLeft(started)) return started
    if (E.isLeft(stopped)) return stopped
    return wholeRecording((page) => control.call('recordedCalls', page))
  }
}
