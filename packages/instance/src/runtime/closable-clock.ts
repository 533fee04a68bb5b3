import type { Clock } from '@hsmlab/ports'

/** The clock of one set of services. After `close` none of its timers fires, so work that was left behind cannot affect the next set. */
export const closableClock = (clock: Clock): Readonly<{ clock: Clock; close: () => void }> => {
  const cancels = new Set<() => void>()
  let isClosed = false
  const after: Clock['after'] = (delayMillis, run) => {
    if (isClosed) return () => undefined
    const cancel = clock.after(delayMillis, () => {
      cancels.delete(cancel)
      run()
    })
    cancels.add(cancel)
    return () => void (cancels.delete(cancel) && cancel())
  }
  const close = (): void => {
    isClosed = true
    for (const cancel of cancels) cancel()
    cancels.clear()
  }
  return { clock: { ...clock, after }, close }
}
