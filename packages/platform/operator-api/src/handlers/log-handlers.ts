import * as E from 'fp-ts/lib/Either.js'
import { toBase64, utf8Bytes } from '@hsmlab/base'
import type { CryptoEngine } from '@hsmlab/crypto'
import { STATE_EVENT_BYTES_MAX } from '../methods/control-methods.ts'
import type { ServiceApi } from '../wire/service-api.ts'
import type { LiveState, LogOwner } from './service-handles.ts'
import type { LogMethods } from '../methods/service-methods.ts'

/** Encoding this many characters of a state takes a few milliseconds. */
const STATE_SLICE_LENGTH = 100_000

/** The bytes of a state, in pieces that each fit into one event. */
const piecesOf = function* (state: LiveState['state']): Generator<Uint8Array> {
  const split = function* (text: string): Generator<Uint8Array> {
    const bytes = utf8Bytes(text)
    for (let at = 0; at < bytes.length; at += STATE_EVENT_BYTES_MAX)
      yield bytes.subarray(at, at + STATE_EVENT_BYTES_MAX)
  }
  let slice = ''
  for (const part of typeof state === 'string' ? [state] : state) {
    slice += part
    if (slice.length < STATE_SLICE_LENGTH) continue
    yield* split(slice)
    slice = ''
  }
  yield* split(slice)
}

/** Implements the log methods for a service in this process. `pause` lets other work run between the pieces of a state. */
export const logHandlers = (
  owner: LogOwner,
  { startHash }: Pick<CryptoEngine, 'startHash'>,
  pause?: () => Promise<void>,
): ServiceApi<LogMethods> => ({
  logs: async ({ cut = false }) => E.right({ logs: await owner.logs({ cut }) }),
  streamLog: async ({ log, from, to }, { emit }) => {
    const length = await owner.readLog(log, from, to, (first, records) =>
      emit({ from: first, records: records.map(toBase64) }),
    )
    return E.isLeft(length) ? length : E.right({ length: length.right })
  },
  liveState: async ({ log }, { emit }) => {
    const live = await owner.liveState(log)
    if (E.isLeft(live)) return live
    const hash = startHash('SHA-256')
    let isWanted = true
    for (const piece of piecesOf(live.right.state)) {
      hash.update(piece)
      isWanted &&= await emit({ bytes: toBase64(piece) })
      if (pause !== undefined) await pause()
    }
    return E.right({ length: live.right.length, digest: hash.digest().toHex() })
  },
})
