import { utf8Bytes } from '@hsmlab/base'
import type { LocalConnection } from '@hsmlab/operator-api'

/** A streaming response. Lines sent on `connection` are read from `body`, with backpressure. */
export type ReplyStream = Readonly<{
  connection: LocalConnection
  /** Sends a space, unless lines are waiting. */
  beat: () => void
  body: AsyncIterable<Uint8Array>
}>

/** `onGone` is called once, when the last line has been read or the reader has disconnected. */
export const replyStream = (onGone: () => void): ReplyStream => {
  const lines: { readonly bytes: Uint8Array; readonly sent: () => void }[] = []
  let isEnded = false
  let isGone = false
  let wake = (): void => undefined

  const leave = (): void => {
    if (isGone) return
    isGone = true
    for (const { sent } of lines.splice(0)) sent()
    wake()
    onGone()
  }

  const next = async (): Promise<IteratorResult<Uint8Array>> => {
    while (lines.length === 0 && !isEnded && !isGone) {
      await new Promise<void>((resolve) => {
        wake = resolve
      })
    }
    const line = lines.shift()
    if (line === undefined) {
      leave()
      return { done: true, value: undefined }
    }
    line.sent()
    return { done: false, value: line.bytes }
  }

  return {
    connection: {
      send: (line) =>
        new Promise((resolve) => {
          if (isGone || isEnded) return resolve()
          lines.push({ bytes: utf8Bytes(`${line}\n`), sent: resolve })
          wake()
        }),
      close: () => {
        isEnded = true
        wake()
      },
    },
    beat: () => {
      if (lines.length > 0 || isEnded) return
      lines.push({ bytes: utf8Bytes(' '), sent: () => undefined })
      wake()
    },
    // Not a generator: its `return` would wait for the next line.
    body: {
      [Symbol.asyncIterator]: () => ({
        next,
        return: async () => {
          leave()
          return { done: true, value: undefined }
        },
      }),
    },
  }
}
