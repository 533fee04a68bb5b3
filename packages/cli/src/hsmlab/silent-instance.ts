import * as E from 'fp-ts/lib/Either.js'
import { findInstance, withControl } from '@hsmlab/adapter-node/local'

/** Most commands have ended by then, and cost no further request. */
const ASK_MILLIS = 2000
const ANSWER_MILLIS = 3000

/**
 * Warns if the instance does not answer a trivial request while a command waits. The command keeps waiting, because a busy instance looks
 * the same as a suspended one. Returns the function that ends the watch.
 */
export const watchSilence = (dataDirectory: string, warn: (text: string) => void): (() => void) => {
  const over = new AbortController()
  const ask = async (): Promise<unknown> => {
    const found = await findInstance(dataDirectory)
    if (E.isLeft(found) || found.right === undefined) return undefined
    const text = `The instance (process ${found.right.pid}) does not answer. It may be suspended, as after Ctrl-Z, or overloaded. Still waiting; press Ctrl-C to give up.`
    return withControl(dataDirectory, async ({ call, close }) => {
      if (over.signal.aborted) close()
      over.signal.addEventListener('abort', close)
      const late = setTimeout(() => warn(text), ANSWER_MILLIS)
      return call('chaosList', {}).finally(() => clearTimeout(late))
    })
  }
  const timer = setTimeout(() => void ask(), ASK_MILLIS).unref()
  return () => {
    clearTimeout(timer)
    over.abort()
  }
}
