import type { Clock } from './clock.ts'

/** The longest time for which a request is held while its response is unchanged. */
export const LONG_POLL_MILLIS = 1000
/** The maximum number of held requests. Further requests are answered immediately. */
const HELD_MAX = 1000

/** The requests that a server holds until their response changes. */
export interface LongPolls {
  /** Resolves when `isUnchanged` is false, or after `LONG_POLL_MILLIS`. */
  readonly holdWhile: (isUnchanged: () => boolean) => Promise<void>
  /** Call this whenever a response may have changed. */
  readonly check: () => void
  readonly close: () => void
}

export const longPolls = (clock: Clock): LongPolls => {
  const held = new Map<() => void, () => boolean>()
  let isClosed = false
  return {
    holdWhile: (isUnchanged) =>
      new Promise((resolve) => {
        if (isClosed || held.size >= HELD_MAX || !isUnchanged()) return resolve()
        const release = (): void => {
          held.delete(release)
          cancel()
          resolve()
        }
        const cancel = clock.after(LONG_POLL_MILLIS, release)
        held.set(release, isUnchanged)
      }),
    check: () => {
      for (const [release, isUnchanged] of held) if (!isUnchanged()) release()
    },
    close: () => {
      isClosed = true
      for (const release of held.keys()) release()
    },
  }
}
