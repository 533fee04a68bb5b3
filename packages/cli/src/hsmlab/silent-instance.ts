import * as E from 'fp-ts/lib/Either.js'
import { findInstance, isOfContainers, withControl } from '@hsmlab/adapter-node/local'

/** Most commands have ended by then, and cost no further request. */
const USUAL = { askMillis: 2000, answerMillis: 3000 }
/** People run `status` to learn what is broken, so it warns sooner. */
const OF_STATUS = { askMillis: 500, answerMillis: 2000 }

/**
 * Warns if the instance does not answer a trivial request while a command waits. The command keeps waiting, because a busy instance looks
 * the same as a suspended one. Returns the function that ends the watch.
 */
export const watchSilence = (command: string, dataDirectory: string, warn: (text: string) => void): (() => void) => {
  const { askMillis, answerMillis } = command === 'status' ? OF_STATUS : USUAL
  const over = new AbortController()
  const ask = async (): Promise<unknown> => {
    const found = await findInstance(dataDirectory)
    if (E.isLeft(found) || found.right === undefined) return undefined
    const silence = isOfContainers(dataDirectory)
      ? 'The operator does not answer. Its container may be paused'
      : `The instance (process ${found.right.pid}) does not answer. It may be suspended, as after Ctrl-Z`
    const text = `${silence}, or overloaded. Still waiting; press Ctrl-C to give up.`
    return withControl(dataDirectory, async ({ call, close }) => {
      if (over.signal.aborted) close()
      over.signal.addEventListener('abort', close)
      const late = setTimeout(() => warn(text), answerMillis)
      return call('chaosList', {}).finally(() => clearTimeout(late))
    })
  }
  const timer = setTimeout(() => void ask(), askMillis).unref()
  return () => {
    clearTimeout(timer)
    over.abort()
  }
}
