import { eventLoopTurn } from './event-loop-turn.ts'

type Hearer = (cause: unknown) => void

const listeners = new Set<Hearer>()
const notifyAll = (cause: unknown): void => listeners.forEach((listener) => listener(cause))

/**
 * Tells `listener` of every promise that is rejected where nobody handles it, which would end the process otherwise. The result
 * ends this; it resolves when all that was rejected until then has been told.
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
