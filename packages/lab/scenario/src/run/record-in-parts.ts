import * as E from 'fp-ts/lib/Either.js'
import type { AsyncResult, Fault, Recording } from '@hsmlab/operator-api'
import { stopsRecorder } from '../evaluate/recording-loss.ts'
import type { RunningInstance } from '../ports/instance.ts'

export type PartedRecording = Readonly<{
  prepareFor: (fault: Fault) => Promise<void>
  stop: () => AsyncResult<Recording>
}>

/**
 * A service that stops loses its recording, and returns without one. A program that retries every call would then have no evidence of a hit.
 * From the first such fault on, each fault therefore begins a new part.
 */
export const recordInParts = async (instance: Pick<RunningInstance, 'record'>): Promise<PartedRecording> => {
  const parts: Recording[] = []
  let stopPart = await instance.record()
  let isParted = false
  const keepPart = async (): AsyncResult<Recording> => {
    const part = await stopPart()
    if (E.isRight(part)) parts.push(part.right)
    return part
  }
  return {
    prepareFor: async (fault) => {
      isParted ||= stopsRecorder(fault)
      if (!isParted) return
      // A part fails while a service is down, which `recordingLoss` reports.
      void (await keepPart())
      stopPart = await instance.record()
    },
    stop: async () => {
      const last = await keepPart()
      if (parts.length === 0) return last
      const dropped = parts.reduce((sum, part) => sum + part.dropped, 0)
      return E.right({ calls: parts.flatMap(({ calls }) => calls), dropped })
    },
  }
}
