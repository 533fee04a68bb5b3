import type { Logger } from './logger.ts'

type Facts = Readonly<Record<string, string | number>>

/** Counts dropped messages from untrusted senders. */
export interface DropCounter {
  readonly add: (facts?: Facts) => void
  readonly count: () => number
}

/** Logs only the 1st, 2nd, 4th, 8th … drop, so that an untrusted sender cannot flood the log. */
export const dropCounter = (logger: Logger, what: string, facts: Facts): DropCounter => {
  let count = 0
  let reported = 0
  return {
    add: (more) => {
      count += 1
      if (count < 2 * reported) return
      reported = count
      logger.log('warn', what, { ...facts, ...more, dropped: count })
    },
    count: () => count,
  }
}
