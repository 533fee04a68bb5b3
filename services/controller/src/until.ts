import type { Clock, Unsubscribe } from '@hsmlab/ports'

/** Resolves when `holds` is true, or after `millis`. `onChange` announces the moments at which that may change. */
export const until = (
  clock: Clock,
  onChange: (listener: () => void) => Unsubscribe,
  millis: number,
  holds: () => boolean,
): Promise<void> =>
  new Promise((resolve) => {
    const end = (): void => {
      stopListening()
      cancel()
      resolve()
    }
    const check = (): void => {
      if (holds()) end()
    }
    const stopListening = onChange(check)
    const cancel = clock.after(millis, end)
    check()
  })
