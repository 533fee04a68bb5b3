import { eventLoopTurn } from './event-loop-turn.ts'

type Hearer = (cause: unknown) => void

const listeners = new Set<Hearer>()
const notifyAll = (cause: unknown): void => listeners.forEach((listener) => listener(cause))

/**
 * Calls `listener` for every unhandled promise rejection, which would otherwise crash the process. The returned function unsubscribes, and
 * resolves after all earlier rejections have been reported.
 */
export const hearStrayRejections = (listener: Hearer): (() => Promise<void>) => {
  if (listeners.size === 0) process.on('unhandledRejection', notifyAll)
  listeners.add(listener)
  return async () => {
    await eventLoopTurn()
    listeners.delete(listener)
    if (listeners.size === 0) process.off('unhandledRejection', notifyAll)
  }
}
