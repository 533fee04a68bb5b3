import { concatBytes } from '@noble/hashes/utils.js'
import { utf8Bytes } from '@hsmlab/base'
import type { LocalConnection, LocalPeer } from '@hsmlab/operator-api'
import { type Clock, inTime } from '@hsmlab/ports'
import { HOLD_MILLIS } from './call-frames.ts'

/** Well below the bus's message size limit. */
const PART_BYTES_MAX = 256 * 1024
const NOTHING = new Uint8Array(0)

/** A running call, with the response data that its caller has not fetched yet. */
export type ServedCall = Readonly<{
  /** Returns the same bytes for the same index. Empty: there is no data yet, or the caller has requested a later part. */
  part: (index: number) => Promise<Uint8Array>
  end: () => void
}>

/** Starts the call for `request`, which is one line. The handler is paused while the caller reads too slowly. */
export const servedCall = (
  clock: Clock,
  serve: (connection: LocalConnection) => LocalPeer,
  request: Uint8Array,
): ServedCall => {
  let unsent: Uint8Array = NOTHING
  let last = { index: -1, bytes: NOTHING as Uint8Array }
  let isEnded = false
  let waiting: Array<() => void> = []
  const nextChange = (): Promise<void> => new Promise((resolve) => void waiting.push(resolve))
  const changed = (): void => {
    for (const wake of waiting) wake()
    waiting = []
  }

  const peer = serve({
    send: async (line) => {
      unsent = concatBytes(unsent, utf8Bytes(`${line}\n`))
      changed()
      while (!isEnded && unsent.length > PART_BYTES_MAX) await nextChange()
    },
    close: () => undefined,
  })
  peer.receive(request)

  return {
    part: async (index) => {
      if (index > last.index && unsent.length === 0) await inTime(clock, HOLD_MILLIS, nextChange())
      if (index === last.index + 1 && unsent.length > 0) {
        last = { index, bytes: unsent.subarray(0, PART_BYTES_MAX) }
        unsent = unsent.subarray(PART_BYTES_MAX)
        changed()
      }
      return index === last.index ? last.bytes : NOTHING
    },
    end: () => {
      isEnded = true
      changed()
      peer.ended()
    },
  }
}
