/** Calls `poll` repeatedly. `poll` returns the milliseconds until the next call. Returns a function that stops polling. */
export const keepPolling = (poll: (isWatched: () => boolean) => Promise<number>): (() => void) => {
  let isWatched = true
  const loop = async (): Promise<void> => {
    while (isWatched) {
      const pause = await poll(() => isWatched)
      await new Promise((resolve) => setTimeout(resolve, pause))
    }
  }
  void loop()
  return () => {
    isWatched = false
  }
}
